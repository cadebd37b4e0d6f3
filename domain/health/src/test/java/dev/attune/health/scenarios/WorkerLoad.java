package dev.attune.health.scenarios;

import java.util.Arrays;
import java.util.Map;
import java.util.SplittableRandom;

/** The work of a service that serves no HTTP requests, second by second. Times are seconds from the write. */
final class WorkerLoad {
    private static final int ATTEMPTS = 10;
    private static final int NEVER = Integer.MAX_VALUE;

    enum Library {
        /** A partition has one consumer, and a failing message blocks it. */
        KAFKA,
        /** The consumers share a queue, to which a failing message returns at once. */
        RABBIT,
        GRPC,
        SCHEDULED
    }

    /** What happens besides the write. */
    enum Event {
        NOTHING,
        BURSTS,
        REBALANCE,
        OLD_POISON,
        OLD_POISON_AND_REBALANCE,
        OLD_POISON_AND_EMPTY_QUEUE,
        STRAY_FAILURES,
        EMPTY_QUEUE,
        NIGHTLY_JOB,
        SHORT_OUTAGE
    }

    /** Receives what the instances' timers record. */
    interface Timers {
        void record(int instance, String timer, Map<String, String> labels, double count, double seconds);
    }

    final Library library;
    final Event event;
    final int instances;

    private final SplittableRandom random;
    private final double rate;
    private final int[] owners;
    private final double[] backlogs;
    private final int[] attemptsLeft;
    private final int eventFrom;
    private final int eventTo;
    private final double retryRate;
    private final double strayShare;
    private int poisonFrom;
    private double brokenShare = 1;
    private boolean retries = true;
    private double level = 1;
    private boolean isBusy;

    WorkerLoad(Library library, Event event, SplittableRandom random) {
        this.library = library;
        this.event = event;
        this.random = random;
        instances = random.nextInt(2, 7);
        rate = library == Library.SCHEDULED ? drawScale(0.2, 1) : drawScale(0.5, 50);
        owners = new int[library == Library.KAFKA ? random.nextInt(2, 9) : instances];
        Arrays.setAll(owners, partition -> partition % instances);
        backlogs = new double[owners.length];
        attemptsLeft = new int[owners.length];
        eventFrom = random.nextInt(-30, 240);
        eventTo = eventFrom
                + switch (event) {
                    case EMPTY_QUEUE, OLD_POISON_AND_EMPTY_QUEUE -> random.nextInt(60, 600);
                    case SHORT_OUTAGE -> random.nextInt(2, 20);
                    default -> random.nextInt(5, 45);
                };
        poisonFrom = event.name().startsWith("OLD_POISON") ? -(int) drawScale(30, 600) : NEVER;
        retryRate = library == Library.RABBIT ? drawScale(20, 2_000) : drawScale(0.5, 2);
        // With more, retries would block a partition for so long that its lag never shrinks.
        double strayShareMax = library == Library.KAFKA ? retryRate / ATTEMPTS / rate / 3 : 1;
        strayShare = event == Event.STRAY_FAILURES ? Math.min(strayShareMax, drawScale(0.001, 0.02)) : 0;
    }

    /** Lets no pause begin after the write, so that a harmful one meets work. */
    WorkerLoad keepBusy() {
        isBusy = true;
        return this;
    }

    /** Sends one message that fails for ever. */
    WorkerLoad poisonAt(int time) {
        poisonFrom = time;
        return this;
    }

    /** Lets a harmful value fail only a share of the messages, which are retried or else dropped. */
    WorkerLoad failOnly(double share, boolean areRetried) {
        brokenShare = share;
        retries = areRetried;
        return this;
    }

    /** Returns the first instance that owns a partition. */
    int findConsumer() {
        return Arrays.stream(owners).min().orElseThrow();
    }

    /** @param isBroken whether each instance has a value that fails its work */
    void run(int time, boolean[] isBroken, Timers timers) {
        boolean isDuring = time >= eventFrom && time < eventTo && !(isBusy && event != Event.SHORT_OUTAGE);
        boolean rebalances = event == Event.REBALANCE || event == Event.OLD_POISON_AND_REBALANCE;
        boolean isEmpty = isDuring && (event == Event.EMPTY_QUEUE || event == Event.OLD_POISON_AND_EMPTY_QUEUE);
        if (event == Event.BURSTS && random.nextInt(30) == 0) level = drawScale(isBusy ? 0.5 : 0.01, 10);
        if (rebalances && time == eventTo && !isBusy) Arrays.setAll(owners, each -> (owners[each] + 1) % instances);
        for (int partition = 0; partition < owners.length; partition++) {
            if (!isEmpty) backlogs[partition] += drawCount(rate * level);
            if (rebalances && isDuring) continue;
            int owner = owners[partition];
            consume(partition, time, isBroken[owner] || (isDuring && event == Event.SHORT_OUTAGE), timers);
        }
        if (event == Event.NIGHTLY_JOB && time == eventFrom)
            for (int i = 0; i < instances; i++)
                timers.record(
                        i, "tasks_scheduled_execution_seconds", labelJob("archive", random.nextBoolean()), 1, 900);
    }

    private void consume(int partition, int time, boolean fails, Timers timers) {
        int owner = owners[partition];
        boolean hasPoison = time >= poisonFrom;
        double arrived = backlogs[partition];
        if (library == Library.KAFKA && ((hasPoison && partition == 1) || attemptsLeft[partition] > 0)) {
            int attempts = drawCount(retryRate);
            attemptsLeft[partition] = Math.max(0, attemptsLeft[partition] - attempts);
            record(owner, false, attempts, timers);
            return;
        }
        if (library == Library.RABBIT && hasPoison) record(owner, false, drawCount(retryRate / instances), timers);
        double failed = fails ? drawBroken(arrived) : Math.min(arrived, drawCount(strayShare * arrived));
        // The first broken message blocks those after it.
        if (library == Library.KAFKA && fails && retries && brokenShare < 1)
            failed = Math.max(0, arrived - Math.floor(random.nextExponential() / -StrictMath.log(1 - brokenShare)));
        backlogs[partition] = 0;
        record(owner, true, arrived - failed, timers);
        if (!retries) record(owner, false, failed, timers);
        if (failed == 0 || !retries) return;
        switch (library) {
            case KAFKA -> {
                attemptsLeft[partition] = ATTEMPTS - 1;
                backlogs[partition] = failed - 1;
                record(owner, false, 1, timers);
            }
            case RABBIT -> record(owner, false, fails ? failed + drawCount(retryRate) : 3 * failed, timers);
            case GRPC, SCHEDULED -> record(owner, false, failed, timers);
        }
    }

    private double drawBroken(double arrived) {
        return brokenShare == 1
                ? arrived
                : random.doubles((long) arrived)
                        .filter(each -> each < brokenShare)
                        .count();
    }

    private void record(int instance, boolean succeeds, double count, Timers timers) {
        String result = succeeds ? "success" : "failure";
        double seconds = count * 0.02 * (1 + random.nextExponential());
        switch (library) {
            case KAFKA ->
                timers.record(
                        instance,
                        "spring_kafka_listener_seconds",
                        Map.of("name", "invoices-0", "result", result),
                        count,
                        seconds);
            case RABBIT ->
                timers.record(
                        instance,
                        "spring_rabbitmq_listener_seconds",
                        Map.of("queue", "invoices", "result", result),
                        count,
                        seconds);
            case GRPC ->
                timers.record(
                        instance,
                        "grpc_server_seconds",
                        Map.of(
                                "rpc_service",
                                "Billing",
                                "rpc_method",
                                "Charge",
                                "grpc_status_code",
                                succeeds ? "OK" : "UNKNOWN"),
                        count,
                        seconds);
            case SCHEDULED ->
                timers.record(
                        instance, "tasks_scheduled_execution_seconds", labelJob("poll", succeeds), count, seconds);
        }
    }

    private static Map<String, String> labelJob(String method, boolean succeeds) {
        return Map.of(
                "code_namespace", "shop.Outbox", "code_function", method, "outcome", succeeds ? "SUCCESS" : "ERROR");
    }

    /** Draws from a Poisson distribution, or from its approximation for a large mean. */
    private int drawCount(double mean) {
        if (mean > 30) return (int) Math.max(0, Math.round(mean + Math.sqrt(mean) * random.nextGaussian()));
        int count = 0;
        for (double at = random.nextExponential(); at < mean; at += random.nextExponential()) count++;
        return count;
    }

    private double drawScale(double low, double high) {
        return low * StrictMath.pow(high / low, random.nextDouble());
    }

    @Override
    public String toString() {
        return library + ", " + event + " at " + eventFrom + " s, " + instances + " instances, " + owners.length
                + " partitions, " + Math.round(60 * rate) + " a minute, " + Math.round(60 * retryRate) + " retries";
    }
}
