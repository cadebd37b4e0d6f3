package dev.attune.e2e.shop;

import dev.attune.e2e.shop.ShopLoad.Demand;
import dev.attune.e2e.shop.ShopLoad.Period;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Measures the policy that {@code attune tune suggest} writes, and then fixed pool sizes under the same kinds of load. */
record PoolScenario(ShopDeployment shop, BenchmarkTable table, int phaseSteps) {
    private static final int START_SIZE = 4;
    private static final List<Integer> FIXED_SIZES = List.of(20, 14, 8, START_SIZE);
    private static final Duration FIXED_SETTLING = Duration.ofSeconds(8);
    private static final Duration FIXED_MEASURING = Duration.ofSeconds(15);

    /** The default {@code maxWait} of the preset. */
    private static final double WAIT_SECONDS_MAX = 0.05;

    private static final Demand FIRST = new Demand("first load", 6, 0.8);
    private static final Demand DOUBLED = new Demand("doubled load", 12, 0.8);
    private static final List<Demand> PHASES =
            List.of(FIRST, DOUBLED, new Demand("low load", 3, 0.8), new Demand("slow queries", 4, 2));

    void run() throws Exception {
        shop.start(ShopDeployment.POOL_SIZE + ": " + START_SIZE + "\n");
        shop.load().begin(FIRST);
        shop.runFor(6);
        shop.await("a policy is suggested", () -> shop.cli()
                .ok("", "tune", "suggest", ShopDeployment.APPLICATION, "--save", "--mode=auto")
                .contains("pool.policy"));
        table.add("pool: lines of the suggested policy", (double)
                shop.cli().ok("", "get", "prod/shop/pool.policy").lines().count());
        List<Period> tuned = new ArrayList<>();
        long steadyChanges = 0;
        for (Demand each : PHASES) {
            tuned.add(shop.load().begin(each));
            steadyChanges += runPhase(each);
        }
        shop.load().begin(FIRST);
        table.add(
                "pool: changes on steady load, in "
                        + shop.steps(phaseSteps / 3 * PHASES.size()).toSeconds() + " s",
                (double) steadyChanges);
        table.note(shop.cli().ok("", "tune", "timeline", ShopDeployment.APPLICATION, ShopDeployment.POOL_SIZE));
        shop.cli().ok("", "tune", "kill-switch", "set", "prod", "-m", "fixed sizes");
        compareWithFixedSizes(tuned);
    }

    /** Returns the number of changes in the last third of the phase. */
    private long runPhase(Demand demand) throws Exception {
        Duration adapting = shop.steps(phaseSteps - phaseSteps / 3);
        long start = System.nanoTime();
        if (demand.equals(FIRST))
            table.add("pool: seconds from suggest until the goal is met", measureUntilMet(adapting));
        if (demand.equals(DOUBLED)) {
            double missedAfter =
                    ShopDeployment.measureSeconds(adapting.dividedBy(2), () -> readWaitSeconds() > WAIT_SECONDS_MAX);
            if (Double.isInfinite(missedAfter)) table.note("the goal stayed met when the load doubled");
            else
                table.add(
                        "pool: seconds from doubled load until the goal is met",
                        missedAfter + measureUntilMet(adapting.minusNanos(System.nanoTime() - start)));
        }
        TimeUnit.NANOSECONDS.sleep(start + adapting.toNanos() - System.nanoTime());
        long before = readRelease();
        shop.runFor(phaseSteps / 3);
        table.add("pool: size after " + demand.name(), shop.poolSize());
        return readRelease() - before;
    }

    private double measureUntilMet(Duration limit) throws Exception {
        return ShopDeployment.measureSeconds(limit, () -> readWaitSeconds() <= WAIT_SECONDS_MAX);
    }

    /** Prometheus measures the goal independently of Attune. */
    private double readWaitSeconds() throws Exception {
        String rate = "sum(rate(hikaricp_connections_acquire_seconds_%s" + shop.range() + "))";
        return shop.query(rate.formatted("sum") + " / " + rate.formatted("count"));
    }

    private long readRelease() throws Exception {
        return shop.json("get", ShopDeployment.FILE).required("release").asLong();
    }

    private void compareWithFixedSizes(List<Period> tuned) throws Exception {
        Map<Integer, List<Period>> fixed = new TreeMap<>();
        for (int size : FIXED_SIZES) fixed.put(size, measureFixed(size));
        Thread.sleep(FIXED_SETTLING.toMillis());
        double best = IntStream.range(0, PHASES.size())
                .mapToDouble(phase -> fixed.values().stream()
                        .mapToDouble(each -> goodRate(each, phase))
                        .max()
                        .orElseThrow())
                .sum();
        String row = "pool: good responses in % of the best fixed size of each phase, ";
        fixed.forEach((size, periods) -> table.add(row + "fixed at " + size, 100 * goodRate(periods) / best));
        table.add(row + "tuned", 100 * goodRate(tuned) / best);
    }

    private List<Period> measureFixed(int size) throws Exception {
        shop.cli().ok("", "set", ShopDeployment.FILE, ShopDeployment.POOL_SIZE, Integer.toString(size));
        shop.await(
                "no pool has more than " + size + " connections",
                () -> shop.query("max(hikaricp_connections)") <= size);
        List<Period> periods = new ArrayList<>();
        for (Demand each : PHASES) {
            shop.load().begin(each);
            Thread.sleep(FIXED_SETTLING.toMillis());
            periods.add(shop.load().begin(each));
            Thread.sleep(FIXED_MEASURING.toMillis());
        }
        shop.load().begin(FIRST);
        return periods;
    }

    private static double goodRate(List<Period> periods) {
        return IntStream.range(0, PHASES.size())
                .mapToDouble(phase -> goodRate(periods, phase))
                .sum();
    }

    private static double goodRate(List<Period> periods, int phase) {
        return PHASES.get(phase).rate() * periods.get(phase).goodShare();
    }
}
