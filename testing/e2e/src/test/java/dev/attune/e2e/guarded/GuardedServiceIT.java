package dev.attune.e2e.guarded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.node.ServerCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs guarded rollouts over JVMs of the sample service under real requests. The faults here are unmistakable; {@code
 * TuningBenchmark} measures the verdicts on smaller ones.
 */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@OnlyInLongRun
final class GuardedServiceIT {
    private static final String GUARDS = """
            guards:
              - {name: errors, counts: ['http_server_requests_seconds{uri="/delivery", outcome="SERVER_ERROR"}', 'http_server_requests_seconds{uri="/delivery"}'], margin: 50%, critical: true}
              - {name: new-errors, newErrorTemplate: true}
            """;
    private static final int INSTANCES = 4;

    /** A stage that only a verdict ends. With a single canary, a new error would have to occur in two different minutes. */
    private static final CanaryStage UNTIL_ROLLED_BACK = new CanaryStage(2, 3_600);

    private static final double RATE = 10;
    private static final long SEED = 20261123;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    @DisplayName(
            "guard-takes-back: a release that fails requests, and one with a new error, twice, go back by themselves; a harmless one stays")
    void badReleases_goBackByThemselves_andAHarmlessOneStays() throws Exception {
        try (ServerCluster cluster = ServerCluster.prepare(1, directory).withArguments("--metric-step-ms", "1000");
                OrdersFleet fleet = new OrdersFleet("orders")) {
            cluster.start();
            RolloutCalls centre = new RolloutCalls(cluster.rest());
            centre.put(fleet.application(), Fault.FLAWLESS.text(0));
            OrdersProcess.Place place = new OrdersProcess.Place(
                    OrdersProcess.BUILT, directory, cluster.endpoints().get(0), cluster.token(), 96);
            for (int i = 0; i < INSTANCES; i++) fleet.add(place, "--attune.signals.interval=1s");
            try (DeliveryLoadProcess load =
                    DeliveryLoadProcess.start(List.of(fleet), RATE, SEED, directory.resolve("load.log"))) {
                GuardedTrials trials = new GuardedTrials(centre, load, UNTIL_ROLLED_BACK, GUARDS);

                GuardedTrial harmless =
                        new GuardedTrials(centre, load, new CanaryStage(2, 6), GUARDS).run(fleet, Fault.FLAWLESS);
                assertThat(harmless.end()).as("%s", harmless).isEqualTo("COMMITTED");
                for (int i = 0; i < 2; i++) {
                    GuardedTrial broken = trials.run(fleet, Fault.NEW_ERROR);
                    assertThat(broken.end()).as("%s", broken).isEqualTo("ROLLED_BACK");
                    assertThat(broken.guard()).as("%s", broken).isEqualTo("new-errors");
                }
                // Failed requests also log a new error, so this release is checked by the error rate alone.
                // It runs last: a busy instance reports its failures late, and they would count against the next
                // release.
                String errorRate = GUARDS.lines()
                        .filter(line -> !line.contains("new-errors"))
                        .collect(Collectors.joining("\n"));
                GuardedTrial failing =
                        new GuardedTrials(centre, load, UNTIL_ROLLED_BACK, errorRate).run(fleet, Fault.BROKEN);
                assertThat(failing.end()).as("%s", failing).isEqualTo("ROLLED_BACK");
                assertThat(failing.guard()).as("%s", failing).isEqualTo("errors");
                assertThat(load.counts(fleet.application()).answered()).isPositive();
            }
        }
    }
}
