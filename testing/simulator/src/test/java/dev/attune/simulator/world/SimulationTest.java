package dev.attune.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.simulator.fault.FaultKind;
import dev.attune.simulator.run.SeedRunner;
import dev.attune.simulator.run.SeedSummary;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("G1–G11, W1–W11: a cluster under every fault keeps its promises")
@Tag("full")
final class SimulationTest {
    private static final int SEEDS = 1_000;
    private static final int QUICK_SEEDS = 40;

    @Test
    @OnlyInLongRun
    void a_thousand_seeds_break_no_invariant_and_reach_every_marked_state() throws InterruptedException {
        SeedSummary summary = new SeedSummary();
        new SeedRunner(Simulation::run, 2, 3).run(Long.getLong("attune.seed", 1), SEEDS, summary);
        assertThat(summary.failures().stream().map(each -> each.seed() + ": " + each.failure()))
                .as("failed seeds")
                .isEmpty();
        assertThat(summary.undecided()).as("seeds whose order was not decided").isLessThan(SEEDS / 100);
        assertThat(summary.unreached()).as("states never reached").isEmpty();
        assertThat(summary.faults())
                .containsOnlyKeys(FaultKind.values())
                .hasSizeGreaterThanOrEqualTo(30)
                .allSatisfy((kind, count) -> assertThat(count).as(kind.name()).isPositive());
    }

    @Test
    void the_first_seeds_break_no_invariant() throws InterruptedException {
        SeedSummary summary = new SeedSummary();
        new SeedRunner(Simulation::run, 2, 3).run(1, QUICK_SEEDS, summary);
        assertThat(summary.failures().stream().map(each -> each.seed() + ": " + each.failure()))
                .isEmpty();
        assertThat(summary.answered()).as("calls that got a response").isPositive();
    }

    @Test
    void a_watch_on_a_server_that_was_never_admitted_moves_to_a_member() {
        assertThat(Simulation.run(1_055_638_312L).failure()).isNull();
    }

    @Test
    void one_seed_run_twice_does_the_same() {
        for (long seed : List.of(3L, 77L, 4_711L)) {
            SeedResult first = Simulation.run(seed);
            SeedResult second = Simulation.run(seed);
            assertThat(second.traceHash()).as("trace of seed %d", seed).isEqualTo(first.traceHash());
            assertThat(second.figures().events()).isEqualTo(first.figures().events());
        }
    }
}
