package dev.attune.e2e.shop;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.attune.harness.node.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;

/** Measures guarded releases with one canary, and a flag that is turned off when one instance fails. */
final class ReleaseScenario {
    private static final String CONTENT = "recommendations.enabled: true\nshop.fault: %s\nbatch.workers: %s\n";
    private static final String FLAG_POLICY =
            """
    kind: TuningPolicy
    metadata: {name: flag, app: shop}
    spec: {preset: flag-off, mode: auto, key: recommendations.enabled}
    """;
    private static final String DEFAULT = "default";
    private static final Duration LIMIT = Duration.ofMinutes(10);

    private final ShopDeployment shop;
    private final BenchmarkTable table;
    private int releases;
    private int harmless;
    private int harmlessStopped;

    ReleaseScenario(ShopDeployment shop, BenchmarkTable table) {
        this.shop = shop;
        this.table = table;
    }

    /** A harmless release follows each rollback at once, while the metrics still show the harm. */
    void run(boolean killLeader) throws Exception {
        shop.start(CONTENT.formatted("none", 0));
        shop.load().begin(new ShopLoad.Demand("steady", 5, 0.4));
        shop.runFor(2);
        releaseHarmless();

        for (String fault : List.of("errors", "slower", "hanging", "crash")) releaseHarmful(fault, DEFAULT, killLeader);
        if (!killLeader)
            releaseHarmful(
                    "errors",
                    "errors=promql:sum(rate(http_server_requests_seconds_count{pod=~\"$canary\",status=\"500\"}"
                            + shop.range() + ")) or vector(0);limit=0.2",
                    false);
        table.add(
                "releases: harmless ones not committed, of " + harmless + (killLeader ? ", after a failover" : ""),
                harmlessStopped);
        measureFlag();
    }

    private void releaseHarmful(String fault, String guard, boolean killLeader) throws Exception {
        // Gives the leader some undisturbed history, as it has between real releases.
        shop.runFor(6);
        String number = start(fault, guard);
        long start = System.nanoTime();
        ServerProcess leader = shop.cluster().leader();
        if (killLeader) {
            shop.runFor(1);
            leader.kill();
            shop.cluster().leader();
            leader.start();
        }
        boolean stopped = awaitDecision(number, fault).startsWith("ROLL");
        double seconds = stopped ? (System.nanoTime() - start) / 1e9 : Double.POSITIVE_INFINITY;
        String row = "releases: seconds until the rollback, ";
        table.add(
                row + fault + (guard.equals(DEFAULT) ? "" : ", by PromQL") + (killLeader ? ", leader killed" : ""),
                seconds);
        table.add(row + "all harmful ones", seconds);
        finish(number, !stopped);
        releaseHarmless();
    }

    private void releaseHarmless() throws Exception {
        String number = start("none", DEFAULT);
        harmless++;
        if (!awaitDecision(number, "harmless").equals("COMMITTED")) harmlessStopped++;
        finish(number, false);
    }

    private String start(String fault, String guard) throws Exception {
        Files.writeString(shop.cli().home().resolve("next.yaml"), CONTENT.formatted(fault, ++releases));
        shop.await("the leader has metrics", () -> shop.cli()
                .run("", "signals", "list", ShopDeployment.APPLICATION)
                .out()
                .contains("http_server_requests"));
        return shop.json(
                        "release",
                        "prod",
                        "--put=shop/application.yaml=next.yaml",
                        "--strategy=progressive",
                        "--stage=1:" + shop.steps(6).toSeconds(),
                        "--guard",
                        guard)
                .required("number")
                .asText();
    }

    /** Returns the phase once the rollout has ended or is rolling back. Aborts a rollout that stays undecided. */
    private String awaitDecision(String number, String what) throws Exception {
        double seconds = ShopDeployment.measureSeconds(LIMIT, () -> {
            JsonNode now = read(number);
            return now.path("ended").asBoolean() || now.path("phase").asText().startsWith("ROLL");
        });
        JsonNode rollout = read(number);
        table.note(what + ": " + rollout.path("phase").asText() + " "
                + rollout.findValuesAsText("reason").stream().distinct().toList());
        if (Double.isInfinite(seconds)) shop.cli().ok("", "rollout", "abort", "prod", number);
        return rollout.path("phase").asText();
    }

    private void finish(String number, boolean repair) throws Exception {
        shop.await("the rollout has ended", () -> read(number).path("ended").asBoolean());
        if (repair) shop.cli().ok(CONTENT.formatted("none", ++releases), "put", ShopDeployment.FILE);
        shop.startMissingInstances();
        shop.cluster().awaitReady();
    }

    private JsonNode read(String number) {
        // A read fails while the nodes elect a leader.
        return Awaitility.await()
                .pollInSameThread()
                .atMost(LIMIT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(
                        () -> shop.cluster()
                                .leader()
                                .rest(shop.cluster().token())
                                .json("GET", "/api/v1/envs/prod/rollouts/" + number, ""),
                        rollout -> rollout.has("phase"));
    }

    private void measureFlag() throws Exception {
        shop.cli().ok(FLAG_POLICY, "put", "prod/shop/flag.policy");
        shop.runFor(3);
        assertThat(shop.load().allShow("recommendations=true"))
                .as("the flag is on before the errors")
                .isTrue();
        shop.load().breakRecommender(true);
        table.add(
                "flag: seconds from errors on one instance until it is off on all",
                ShopDeployment.measureSeconds(LIMIT, () -> shop.load().allShow("recommendations=false")));
    }
}
