package dev.attune.workflows.bake;

import static dev.attune.workflows.bake.BakeFixture.ADA;
import static dev.attune.workflows.bake.BakeFixture.BO;
import static dev.attune.workflows.bake.BakeFixture.ORDERS;
import static dev.attune.workflows.bake.BakeFixture.WHY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The bake time of repairs and of switches, in a protected environment. */
final class BakeIncidentTest {
    private final BakeFixture leader;

    BakeIncidentTest(@TempDir Path directory) throws IOException {
        leader = new BakeFixture(directory);
        leader.protect();
        leader.pass(600);
    }

    @AfterEach
    void close() {
        leader.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void repairInAGrowingIncident_isNeitherUndoneNorBlamed(boolean changesLeader) {
        leader.databaseSeconds = 1;
        leader.pass(60);
        long repair = leader.set(ADA, "other", "2");
        leader.pass(20);
        if (changesLeader) leader.changeLeader();
        leader.pass(40);
        leader.databaseDown = true;
        leader.pass(400);

        assertThat(leader.events).isEmpty();
        assertThat(leader.readWrite(repair).undone()).isNull();
        assertThat(leader.readResults(repair)).singleElement().asString().startsWith("orders not-judged");
    }

    @Test
    void repairThatWorks_seesNoHarm_andTheNextHarmfulWriteIsUndone() {
        leader.databaseDown = true;
        leader.pass(60);
        long repair = leader.set(ADA, "other", "2");
        leader.databaseDown = false;
        leader.pass(320);
        long harmful = leader.set(BO, "status", "500");
        leader.pass(90);

        assertThat(leader.readResults(repair))
                .singleElement()
                .asString()
                .startsWith("orders no-harm-seen")
                .endsWith("the application was failing before the write");
        assertThat(leader.readWrite(harmful).undone()).isNotNull();
    }

    @Test
    void writeThatMakesAnIncidentClearlyWorse_isUndone() {
        leader.databaseSeconds = 1;
        leader.pass(60);
        long write = leader.set(ADA, "status", "500");
        leader.pass(150);

        assertThat(leader.readWrite(write).undone()).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"other", "third"})
    void repair_keepsItsKey_andPreventsNoUndoOfTheOthers(String key) {
        long harmful = leader.files
                .publish(ADA, ORDERS, Bytes.utf8("status=500\nother=2\n"), WHY)
                .revision();
        leader.pass(40);
        leader.set(BO, key, "3");
        leader.pass(200);

        assertThat(leader.readKeys("orders")).containsEntry("status", "200").containsEntry(key, "3");
        assertThat(leader.events)
                .extracting(each -> each.labels().get("writes"))
                .containsOnly("" + harmful);
        assertThat(leader.listProblems()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"503, false", "403, false", "500, true", "504, true"})
    void flagThatWasSwitchedOff_isReported_andUndoneOnlyForOtherFailures(String status, boolean isUndone) {
        leader.set(ADA, "closed", status);
        setFlag("on");
        leader.pass(600);
        long write = setFlag("off");
        leader.pass(400);

        assertThat(leader.readResults(write)).singleElement().asString().startsWith("orders worse");
        assertThat(leader.readWrite(write).undone() != null).isEqualTo(isUndone);
        assertThat(leader.listProblems())
                .hasSize(isUndone ? 0 : 1)
                .allMatch(each -> each.contains("because the write turns a switch off"));
    }

    private long setFlag(String variant) {
        String flags = """
                {"flags": {"open": {"state": "ENABLED", "variants": {"on": true, "off": false}, "defaultVariant": "%s"}}}""".formatted(variant);
        return leader.files
                .publish(ADA, new Coordinate("prod", "orders", "default", "flags.json"), Bytes.utf8(flags), WHY)
                .revision();
    }

    @ParameterizedTest
    @CsvSource({"open, 503, false", "open, 500, true", "other, 503, true"})
    void keyThatWasSetToFalse_isExcusedOnlyIfItIsListed(String listed, String status, boolean isUndone) {
        leader.protect(List.of(listed));
        leader.set(ADA, "closed", status);
        leader.pass(600);
        long write = leader.set(ADA, "open", "false");
        leader.pass(400);

        assertThat(leader.readWrite(write).undone() != null).isEqualTo(isUndone);
    }

    @Test
    void slowness_isUndone() {
        long write = leader.set(ADA, "seconds", "1");
        leader.pass(150);

        assertThat(leader.readWrite(write).undone()).isNotNull();
    }
}
