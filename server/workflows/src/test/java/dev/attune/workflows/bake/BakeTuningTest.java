package dev.attune.workflows.bake;

import static dev.attune.workflows.bake.BakeFixture.ADA;
import static dev.attune.workflows.bake.BakeFixture.BO;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Bake times beside a tuning policy. A pool of 1 fails every request. */
@Tag("full")
final class BakeTuningTest {
    private BakeFixture leader;

    @BeforeEach
    void collectHistory(@TempDir Path directory) throws IOException {
        leader = new BakeFixture(directory);
        leader.set(ADA, "pool", "8");
        leader.pass(600);
    }

    @AfterEach
    void close() {
        leader.close();
    }

    private List<String> listEventStates() {
        return leader.events.stream().map(each -> each.labels().get("state")).toList();
    }

    @Test
    void harmfulStep_isTakenBack_andTheWriteStays() {
        leader.protect();
        long write = leader.set(ADA, "other", "2");
        leader.pass(80);
        long step = leader.tune("pool", "1");
        leader.pass(300);

        assertThat(leader.readKeys("orders")).containsEntry("pool", "8").containsEntry("other", "2");
        assertThat(listEventStates()).containsExactly("undone", "recovered");
        assertThat(leader.events.get(0).summary())
                .startsWith("prod/orders is worse since write " + step + " by policy tune (pool): ");
        assertThat(leader.readResults(write)).singleElement().asString().startsWith("orders no-harm-seen");
    }

    @Test
    void withoutTheAutomaticUndo_bothAreNamed_andTheStepIsBlamed() {
        long write = leader.set(ADA, "other", "2");
        leader.pass(80);
        leader.tune("pool", "1");
        leader.pass(90);

        assertThat(leader.listProblems())
                .singleElement()
                .asString()
                .contains("Other recent changes: write " + write)
                .endsWith("run: attune tune revert prod/orders/tune 7");
    }

    @ParameterizedTest
    @CsvSource({"true, 300", "false, 90"})
    void harmfulWriteBesideAHarmlessStep_isStillUndone(boolean revertsSteps, int seconds) {
        leader.protect();
        leader.revertsSteps = revertsSteps;
        leader.set(ADA, "status", "500");
        leader.tune("pool", "9");
        leader.pass(seconds);

        assertThat(leader.readKeys("orders")).containsEntry("status", "200");
    }

    @Test
    void stepLongBeforeTheHarm_isNoSuspect() {
        leader.protect();
        leader.set(BO, "other", "2");
        leader.pass(130);
        leader.tune("pool", "9");
        leader.pass(60);
        leader.set(ADA, "status", "500");
        leader.pass(90);

        assertThat(leader.readKeys("orders")).containsEntry("status", "200").containsEntry("pool", "9");
    }

    @Test
    void policyThatEndsTheHarmOfAWrite_isNamedInItsResult() {
        long write = leader.set(ADA, "other", "2");
        leader.databaseDown = true;
        leader.pass(20);
        leader.tune("recommend", "false");
        leader.databaseDown = false;
        leader.pass(300);

        assertThat(leader.readResults(write))
                .singleElement()
                .asString()
                .endsWith("; after it, policy tune changed recommend");
    }

    @Test
    void stepWithoutAWrite_hasNoBakeTime() {
        leader.tune("pool", "1");
        leader.pass(200);

        assertThat(leader.events).isEmpty();
    }
}
