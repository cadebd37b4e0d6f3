package dev.attune.workflows.bake;

import static dev.attune.workflows.bake.BakeFixture.ADA;
import static dev.attune.workflows.bake.BakeFixture.BO;
import static dev.attune.workflows.bake.BakeFixture.ORDERS;
import static dev.attune.workflows.bake.BakeFixture.WHY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.change.Change;
import dev.attune.config.change.ChangeEdit;
import dev.attune.config.release.Exemption;
import dev.attune.config.settings.WriteStrategy;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.delivery.changes.ChangeService;
import dev.attune.services.write.publish.WriteOptions;
import dev.attune.services.write.stops.EditProtection;
import dev.attune.workflows.history.RepeatService;
import dev.attune.workflows.history.WriteSelector;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The bake time of writes whose effect is intended, and the advice after an automatic undo. */
@Tag("full")
final class BakeIntentTest {
    private static final WriteOptions INTENDED = WHY.withExemptions(Set.of(Exemption.INTENDED));

    private BakeFixture leader;

    @BeforeEach
    void collectHistory(@TempDir Path directory) throws IOException {
        leader = new BakeFixture(directory);
        leader.protect();
        leader.pass(600);
    }

    @AfterEach
    void close() {
        leader.close();
    }

    @ParameterizedTest
    @CsvSource({"status, 503", "status, 403", "status, 302", "seconds, 2", "ready, false"})
    void intendedEffect_staysWithoutAnAlarm_alsoUnderTheNextLeader(String key, String value) {
        long write = leader.files.set(ADA, ORDERS, key, value, INTENDED).revision();
        leader.pass(30);
        leader.changeLeader();
        leader.pass(600);

        assertThat(leader.readKeys("orders")).containsEntry(key, value);
        assertThat(leader.readWrite(write).origin().intended()).isTrue();
        assertThat(leader.events).isEmpty();
    }

    @Test
    void otherFailures_undoAnIntendedWrite_andNothingAdvisesForcingIt() {
        long write = leader.files.set(ADA, ORDERS, "status", "500", INTENDED).revision();
        leader.pass(90);

        assertThat(leader.readKeys("orders")).containsEntry("status", "200");
        assertThat(leader.listProblems()).singleElement().asString().doesNotContain("intended");
        assertThat(leader.readResults(write)).singleElement().asString().doesNotContain("intended");
    }

    @ParameterizedTest
    @ValueSource(strings = {"503", "302"})
    void undoneWrite_namesItsRepetition_whichStaysAndKeepsLaterWrites(String status) {
        long write = leader.files
                .set(ADA, ORDERS, "status", status, WHY.withStrategy(WriteStrategy.CHECKED))
                .revision();
        leader.pass(90);
        String command = "attune repeat prod --write " + write + " --intended";
        assertThat(leader.listProblems()).singleElement().asString().endsWith(command);
        assertThat(leader.readResults(write)).singleElement().asString().endsWith(command);
        assertThat(leader.events).singleElement().asString().contains(command);
        leader.set(BO, "other", "2");

        repeat(write);
        leader.pass(600);

        assertThat(leader.readKeys("orders")).containsEntry("status", status).containsEntry("other", "2");
        assertThat(leader.listProblems()).isEmpty();
        assertThat(leader.events)
                .noneMatch(each -> "not-recovered".equals(each.labels().get("state")));
    }

    @Test
    void jobThatAlwaysNamesTheStrategy_isUndoneAgain() {
        for (int run = 0; run < 2; run++) {
            leader.files.set(ADA, ORDERS, "status", "503", WHY.withStrategy(WriteStrategy.CHECKED));
            leader.pass(600);
            assertThat(leader.readKeys("orders")).containsEntry("status", "200");
        }
    }

    @Test
    void undoOfSeveralApplications_stopsOnlyTheEditsOfTheHarmedOne() {
        Coordinate mail = new Coordinate("prod", "mail", "default", "a.properties");
        leader.files.publish(ADA, mail, Bytes.utf8("page=1\n"), WHY);
        Change change = leader.changes.create(
                ADA, "prod", "", List.of(edit(ORDERS, "status=302\nother=1\n"), edit(mail, "page=2\n")));
        leader.changes.submit(ADA, "prod", change.id());
        leader.changes.release(ADA, "prod", change.id());
        leader.pass(90);

        assertThat(leader.readKeys("mail")).containsEntry("page", "1");
        assertThat(new EditProtection(leader.store, "prod", ReadLevel.LINEARIZABLE, ADA.rights()).listStoppedFiles())
                .containsExactly(ORDERS);
    }

    private static ChangeService.Text edit(Coordinate file, String content) {
        return new ChangeService.Text(
                new ChangeEdit(file.application(), file.cluster(), file.file(), false, 1), Bytes.utf8(content));
    }

    private void repeat(long write) {
        Change change = leader.repeat.submit(
                ADA, "prod", new WriteSelector.AtRevision(write), new RepeatService.Options("", true));
        leader.changes.release(ADA, "prod", change.id());
    }
}
