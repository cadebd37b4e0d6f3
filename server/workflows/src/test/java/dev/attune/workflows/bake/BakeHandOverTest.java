package dev.attune.workflows.bake;

import static dev.attune.workflows.bake.BakeFixture.ADA;
import static dev.attune.workflows.bake.BakeFixture.BO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.settings.BakeSettings;
import dev.attune.services.base.keyspace.ReadLevel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Bake times around a change of leader. */
@Tag("full")
final class BakeHandOverTest {
    private BakeFixture leader;

    @BeforeEach
    void collectHistory(@TempDir Path directory) throws IOException {
        leader = new BakeFixture(directory);
        leader.pass(600);
    }

    @AfterEach
    void close() {
        leader.close();
    }

    private List<String> listEventStates() {
        return leader.events.stream().map(each -> each.labels().get("state")).toList();
    }

    /** @param harmSeconds from the write to its harm */
    @ParameterizedTest
    @CsvSource({"5, 0", "30, 0", "60, 0", "30, 100", "200, 190", "295, 280", "300, 290"})
    void harmfulWrite_isUndoneByTheNextLeader(int changeSeconds, int harmSeconds) {
        leader.setBake(new BakeSettings(300, true));
        long write = leader.set(ADA, "other", "2");
        for (int second = 0; second < 420; second += 5) {
            if (second == changeSeconds) leader.changeLeader();
            leader.databaseDown = second >= harmSeconds
                    && "2".equals(leader.readKeys("orders").get("other"));
            leader.pass(5);
        }

        assertThat(leader.readWrite(write).undone()).isNotNull();
        assertThat(leader.readResults(write)).singleElement().asString().startsWith("orders worse");
        assertThat(listEventStates()).startsWith("undone");
    }

    @Test
    void rollingRestart_losesNoHarmfulWrite() {
        long write = leader.set(ADA, "status", "500");
        for (int node = 0; node < 3; node++) {
            leader.pass(40);
            leader.changeLeader();
        }
        leader.pass(90);

        assertThat(leader.readResults(write)).singleElement().asString().startsWith("orders worse: 100%");
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 150, 300})
    void harmlessWrite_isJudgedOnAtLeastThreeMinutesOfTheNextLeader(int seconds) {
        long write = leader.set(ADA, "other", "2");
        leader.pass(seconds);
        leader.changeLeader();
        leader.pass(170);
        assertThat(leader.readResults(write)).containsExactly("orders baking");

        leader.pass(150);

        assertThat(leader.readResults(write)).singleElement().asString().startsWith("orders no-harm-seen");
        assertThat(leader.events).isEmpty();
    }

    @Test
    void judgedWrite_keepsItsResult_andIsNoSuspect() {
        long write = leader.set(ADA, "other", "2");
        leader.pass(320);
        List<String> result = leader.readResults(write);
        leader.changeLeader();
        leader.databaseDown = true;
        leader.pass(400);

        assertThat(leader.readResults(write)).isEqualTo(result);
        assertThat(leader.events).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5, 60})
    void protectedEnvironment_judgesTheFirstWritesOfALeader(int seconds) {
        leader.protect();
        leader.pass(60);
        leader.changeLeader();
        leader.pass(seconds);
        long write = leader.set(ADA, "status", "500");
        leader.pass(150);

        assertThat(leader.readResults(write)).singleElement().asString().startsWith("orders worse: 100%");
        // Before the first report, the write could be the repair of an outage.
        assertThat(leader.readWrite(write).undone() != null).isEqualTo(seconds == 60);
    }

    @Test
    void writeThatTheLeaderNeverSaw_isFoundByTheNext() {
        leader.protect();
        leader.pass(60);
        long write = leader.set(ADA, "status", "500");
        leader.changeLeader();
        leader.pass(150);

        assertThat(leader.readResults(write)).singleElement().asString().startsWith("orders worse: 100%");
    }

    @Test
    void withoutAStoredReference_anEarlyWriteIsNotJudged_andSaysWhy() {
        leader.changeLeader();
        leader.pass(30);
        long write = leader.set(ADA, "status", "500");
        leader.pass(330);

        assertThat(leader.readResults(write))
                .containsExactly("orders not-judged: too little history before the write, as after a change of leader");
    }

    @Test
    void earlyWrite_isNotComparedWithItsOwnHarm_whenALaterOneRenewsTheReference() {
        leader.changeLeader();
        leader.pass(30);
        long slow = leader.set(ADA, "seconds", "1");
        leader.pass(200);
        leader.set(BO, "other", "2");
        leader.pass(130);

        assertThat(leader.readResults(slow)).singleElement().asString().contains("not-judged: too little history");
    }

    @Test
    void deploymentBeforeTheChange_stillPreventsTheUndo() {
        leader.protect();
        leader.deployment = Optional.of("version 2 is deployed");
        long write = leader.set(ADA, "status", "500");
        leader.pass(20);
        leader.deployment = Optional.empty();
        leader.changeLeader();
        leader.pass(90);

        assertThat(leader.readWrite(write).undone()).isNull();
        assertThat(leader.listProblems()).singleElement().asString().contains("version 2 is deployed");
    }

    @Test
    void finding_isEndedByTheNextLeader() {
        long harmful = leader.set(ADA, "status", "500");
        leader.pass(90);
        leader.changeLeader();
        leader.pass(200);
        assertThat(leader.listProblems()).hasSize(1);
        leader.undo(BO, harmful);
        leader.pass(80);

        assertThat(listEventStates()).containsExactly("worse", "recovered");
    }

    @Test
    void undoThatHelped_isNoSuspectOfTheNextLeader() {
        undoAndRecover();
        leader.changeLeader();
        leader.databaseDown = true;
        leader.pass(200);

        assertThat(listEventStates()).containsExactly("worse", "recovered");
    }

    @Test
    void undoThatHelped_isNotTakenForTheUndoOfLaterHarm() {
        undoAndRecover();
        leader.set(ADA, "status", "401");
        leader.pass(90);
        leader.changeLeader();
        leader.pass(200);

        assertThat(listEventStates()).containsExactly("worse", "recovered", "worse");
    }

    private void undoAndRecover() {
        long harmful = leader.set(ADA, "status", "500");
        leader.pass(90);
        leader.undo(BO, harmful);
        leader.pass(90);
    }

    @Test
    void checkpoint_isRemovedByALeaderThatFindsItOutdated() {
        leader.set(ADA, "other", "2");
        leader.pass(3_700);
        assertThat(leader.store.range(BakeCheckpoint.ALL, ReadLevel.LINEARIZABLE))
                .hasSize(1);

        leader.changeLeader();
        leader.pass(5);

        assertThat(leader.store.range(BakeCheckpoint.ALL, ReadLevel.LINEARIZABLE))
                .isEmpty();
    }
}
