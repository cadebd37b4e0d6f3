package dev.attune.workflows.bake;

import static dev.attune.workflows.bake.BakeFixture.ADA;
import static dev.attune.workflows.bake.BakeFixture.BO;
import static dev.attune.workflows.bake.BakeFixture.ORDERS;
import static dev.attune.workflows.bake.BakeFixture.WHY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.api.apply.DesiredFile;
import dev.attune.api.apply.DriftRequest;
import dev.attune.api.apply.DriftResponse;
import dev.attune.api.apply.DriftState;
import dev.attune.api.apply.SourceChangeRequest;
import dev.attune.api.overview.HarmList;
import dev.attune.config.change.Change;
import dev.attune.config.record.Records;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.instances.bake.HarmReport;
import dev.attune.services.write.stops.EditProtection;
import dev.attune.workflows.apply.SourceRef;
import dev.attune.workflows.history.RepeatService;
import dev.attune.workflows.history.WriteSelector;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What follows from the effect of an automatic undo, in a protected environment. */
final class BakeUndoCheckTest {
    private static final SourceRef SOURCE = new SourceRef("prod", "git");
    private static final String CLEARED = "was probably not the cause";

    private final BakeFixture leader;

    BakeUndoCheckTest(@TempDir Path directory) throws IOException {
        leader = new BakeFixture(directory);
        leader.protect();
        leader.pass(200);
    }

    @AfterEach
    void close() {
        leader.close();
    }

    private List<Coordinate> listStoppedFiles() {
        return List.copyOf(
                new EditProtection(leader.store, "prod", ReadLevel.LINEARIZABLE, ADA.rights()).listStoppedFiles());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void harmThatOutlastsTheUndo_clearsTheWrite_andNamesTheOtherChanges(boolean changesLeader) {
        long older = leader.set(BO, "third", "1");
        leader.pass(100);
        long write = leader.set(ADA, "other", "2");
        leader.databaseDown = true;
        leader.pass(90);
        assertThat(listStoppedFiles()).containsExactly(ORDERS);
        if (changesLeader) leader.changeLeader();
        leader.pass(140);

        String command = "attune repeat prod --write " + write;
        assertThat(leader.listProblems())
                .singleElement()
                .asString()
                .contains(
                        "Write " + write + " " + CLEARED,
                        "Other recent changes: write " + older + " by bo (third).",
                        "attune rollback prod --write " + older)
                .endsWith("To bring write " + write + " back, run: " + command);
        assertThat(leader.events.getLast().message()).contains(CLEARED).endsWith(command);
        assertThat(leader.readResults(write))
                .singleElement()
                .asString()
                .startsWith("orders not-judged: it " + CLEARED)
                .endsWith(command);
        assertThat(new HarmService(leader.store)
                        .list(ADA, "prod", "")
                        .findings()
                        .getFirst()
                        .writes())
                .singleElement()
                .matches(HarmList.Suspect::cleared);
        assertThat(listStoppedFiles()).isEmpty();

        leader.pass(300);
        assertThat(leader.readKeys("orders")).containsEntry("other", "1").containsEntry("third", "1");
        Change change = leader.repeat.submit(
                ADA, "prod", new WriteSelector.AtRevision(write), new RepeatService.Options("", false));
        leader.changes.release(ADA, "prod", change.id());
        assertThat(leader.readKeys("orders")).containsEntry("other", "2");
    }

    @ParameterizedTest
    @CsvSource({"75, false", "140, true", "400, true"})
    void recovery_confirmsTheUndoOnlyIfItCameWithIt(int outageSeconds, boolean isCleared) {
        leader.set(ADA, "other", "2");
        leader.databaseDown = true;
        leader.pass(outageSeconds);
        leader.databaseDown = false;
        leader.pass(90);

        assertThat(leader.events.getLast().summary())
                .isEqualTo(
                        isCleared
                                ? "prod/orders has recovered, but too late for the undo to be the reason."
                                : "prod/orders has recovered.");
        assertThat(leader.events.getLast().message().contains(CLEARED)).isEqualTo(isCleared);
        assertThat(listStoppedFiles().isEmpty()).isEqualTo(isCleared);
    }

    @Test
    void clearedWriteOfASource_failsNoPipeline_andIsNotRepeated() {
        submit("status=200\nother=1\n");
        String content = "status=200\nother=2\n";
        submit(content);
        leader.databaseDown = true;
        leader.pass(90);
        assertThat(compare(content).files().getFirst().kind()).isEqualTo(DriftState.REFUSED);

        leader.pass(140);
        assertThat(compare(content).files().getFirst().kind()).isEqualTo(DriftState.SAME);
        assertThat(compare(content).kept()).containsValue(List.of("other"));
        submit(content + "third=1\n");
        assertThat(leader.readKeys("orders")).containsEntry("other", "1").containsEntry("third", "1");
    }

    private static List<DesiredFile> toFiles(String content) {
        String encoded = Base64.getEncoder().encodeToString(content.getBytes(StandardCharsets.UTF_8));
        return List.of(new DesiredFile("orders/default/a.properties", "a.properties", encoded, null, null));
    }

    private void submit(String content) {
        leader.apply.submit(ADA, SOURCE, new SourceChangeRequest(null, "", true, false, toFiles(content)));
    }

    private DriftResponse compare(String content) {
        return leader.apply.compare(ADA, SOURCE, new DriftRequest(null, toFiles(content)));
    }

    @Test
    void sharedWriteThatHarmedAnotherApplication_staysStopped() {
        Coordinate shared = new Coordinate("prod", "infra", "default", "db.properties");
        leader.files.publish(ADA, shared, Bytes.utf8("url=a\n"), WHY);
        leader.settings.update(ADA, shared, _ -> new FileSettings(true, "", List.of(), ""));
        for (String each : List.of("billing", "mail")) {
            leader.files.publish(
                    ADA,
                    new Coordinate("prod", each, "default", "a.properties"),
                    Bytes.utf8("attune.import=infra/db.properties"),
                    WHY);
            leader.reporting.add(each);
            leader.connected.add(each);
        }
        leader.pass(200);
        long write = leader.files.set(ADA, shared, "status", "500", WHY).revision();
        leader.failing.add("mail");
        leader.pass(230);

        assertThat(leader.readResults(write))
                .satisfiesExactly(
                        billing -> assertThat(billing).startsWith("billing worse"),
                        mail -> assertThat(mail).contains(CLEARED));
        assertThat(listStoppedFiles()).containsExactly(shared);
    }

    @Test
    void undoThatDoesNotHelp_isFollowedByThatOfTheWriteJustBefore() {
        long harmful = leader.set(BO, "status", "500");
        long innocent = leader.set(ADA, "other", "2");
        leader.pass(300);

        assertThat(leader.readKeys("orders")).containsEntry("status", "200");
        assertThat(leader.events.getLast().message())
                .startsWith("It was worse since write " + harmful)
                .contains("Write " + innocent + " " + CLEARED, "To bring write " + innocent + " back");
    }

    @Test
    void olderWrite_isNotUndoneInPlaceOfANewerOneThatMustStay() {
        long older = leader.set(BO, "other", "2");
        leader.pass(20);
        leader.files.publish(ADA, ORDERS, Bytes.utf8("status=500\nother=2\npassword={secret}abc\n"), WHY);
        leader.pass(400);

        assertThat(leader.readWrite(older).undone()).isNull();
        assertThat(leader.listProblems()).singleElement().asString().contains("because the write changed a secret");
    }

    @Test
    void reportOfRelease8_isRead() {
        String stored = """
                {"environment":"prod","application":"orders","state":"WORSE","foundMillis":1,"remark":"","chart":[],"announced":true,
                 "harm":{"kind":"FAILS","subject":"","instances":[],"before":0,"after":1,"count":9,"sure":true},
                 "suspects":[{"write":5,"timeMillis":1,"author":"ada","keys":[],"moreKeys":0,"undoCommand":"undo","undoable":true,
                   "undoneBy":"","mayBeIntended":false}]}""";

        assertThat(Records.read(Bytes.utf8(stored), HarmReport.class).advise()).isEqualTo("To undo it, run: undo");
    }
}
