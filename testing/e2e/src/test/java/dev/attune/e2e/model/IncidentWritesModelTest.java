package dev.attune.e2e.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.api.rollouts.ProtectedWrites;
import dev.attune.model.rollout.Judgement;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.autopilot.TrafficSurvey;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The writes of a protected environment while the leader finds an application in an incident. */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class IncidentWritesModelTest {
    private static final ProtectedFile SHOP = ProtectedFile.SHOP;
    private static final ProtectedFile SECOND = ProtectedFile.SOURCE;
    private static final ProtectedFile MAIL = ProtectedFile.MAIL;
    // Both applications import it.
    private static final String SHARED = "/apps/platform/files/shared.yaml";

    private final SequenceRunner runner;
    private InMemoryNode node;

    IncidentWritesModelTest(@TempDir Path directory) throws Exception {
        runner = new SequenceRunner(directory);
        node = runner.createProtectingNode();
    }

    @AfterAll
    void close() throws Exception {
        runner.close();
    }

    @BeforeEach
    void protect() {
        node = runner.createProtectingNode();
        node.send("ann", "PUT", SHARED, "timeout: 0").requireSuccess();
        node.send("ann", "PUT", SHARED + "/settings", "{\"public\": true}").requireSuccess();
        node.send("ann", "PUT", SHOP.toPath(), "attune.import: platform/shared.yaml\na: 0\nb: 0")
                .requireSuccess();
        node.send("ann", "PUT", SECOND.toPath(), "a: 0").requireSuccess();
        node.send("ann", "PUT", MAIL.toPath(), "attune.import=platform/shared.yaml\na=0")
                .requireSuccess();
        node.reportInstances();
        node.send("ann", "PUT", "/settings", "{\"protect\": true}").requireSuccess();
    }

    @Test
    void repair_reachesAllInstancesAtOnce_andOtherApplicationsKeepTheirStage() {
        fail("shop", false);

        set("bob", SHOP, "a", 1).requireSuccess();
        set("bob", MAIL, "a", 1).requireSuccess();

        assertThat(readValues(SHOP, "a")).containsOnly("1");
        assertThat(readValues(MAIL, "a")).containsOnlyOnce("1").contains("0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "?strategy=checked"})
    void repairOfTheKeyOnTheCanary_endsThatWrite_andSaysSo(String options) {
        set("ann", SHOP, "a", 1).requireSuccess();
        fail("shop", false);

        node.send("bob", "PUT", SHOP.toPath() + "/keys/a" + options, "2").requireSuccess();

        assertThat(readValues(SHOP, "a")).containsOnly("2");
        assertThat(readRollout(1).phase()).isEqualTo(Phase.ROLLED_BACK);
        assertThat(readRollout(1).reason()).isEqualTo("an urgent write by bob replaced it");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void repairOfAnotherKeyOrFile_outlastsTheStage_whichGetsItsOwnOutcome(boolean passes) {
        set("ann", SHOP, "a", 1).requireSuccess();
        fail("shop", false);

        set("bob", SHOP, "b", 2).requireSuccess();
        set("bob", SECOND, "a", 3).requireSuccess();

        assertThat(readValues(SHOP, "b")).containsOnly("2");
        assertThat(readValues(SECOND, "a")).containsOnly("3");
        assertThat(readValues(SHOP, "a")).containsOnlyOnce("1");
        endStage(1, passes ? Judgement.PASSED : Judgement.FAILED);
        assertThat(readValues(SHOP, "a")).containsOnly(passes ? "1" : "0");
        assertThat(readValues(SHOP, "b")).containsOnly("2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void repair_getsPastAWriteThatWaitsForItsSecondTest(String key) {
        set("ann", SHOP, "a", 1).requireSuccess();
        node.rollouts.judge(InMemoryNode.ENVIRONMENT, 1, Judgement.DOUBT, "errors");
        node.settle();
        assertThat(readRollout(1).isWithdrawn()).isTrue();
        fail("shop", false);

        set("bob", SHOP, key, 2).requireSuccess();

        assertThat(readValues(SHOP, key)).containsOnly("2");
        assertThat(readValues(SHOP, "a")).doesNotContain("1");
        assertThat(readRollout(1).phase()).isEqualTo(key.equals("a") ? Phase.ROLLED_BACK : Phase.STAGE);
    }

    @Test
    void writeThatWasWaiting_keepsItsStage_unlessTheRepairHasSetItsKey() {
        set("ann", SECOND, "a", 1).requireSuccess();
        requireWaiting(set("bob", SHOP, "a", 1));
        requireWaiting(set("bob", SHOP, "b", 1));
        fail("shop", false);

        requireWaiting(set("bob", SHOP, "b", 1));
        set("cy", SHOP, "a", 2).requireSuccess();
        endStage(1, Judgement.PASSED);

        assertThat(set("bob", SHOP, "a", 1).text()).contains("a later write by cy");
        set("bob", SHOP, "b", 1).requireSuccess();
        assertThat(readValues(SHOP, "a")).containsOnly("2");
        assertThat(readValues(SHOP, "b")).containsOnlyOnce("1").contains("0");
    }

    @Test
    void repetitionOfAStoppedEdit_keepsItsStage_andAnotherValueDoesNot() {
        set("ann", SHOP, "a", 1).requireSuccess();
        endStage(1, Judgement.FAILED);
        fail("shop", false);

        set("bob", SHOP, "a", 1).requireSuccess();
        assertThat(readValues(SHOP, "a")).containsOnlyOnce("1").contains("0");

        set("bob", SHOP, "a", 2).requireSuccess();
        assertThat(readValues(SHOP, "a")).containsOnly("2");
    }

    @Test
    void repetitionOfTheValueOnTheCanary_waits() {
        set("ann", SHOP, "a", 1).requireSuccess();
        fail("shop", false);

        requireWaiting(set("bob", SHOP, "a", 1));
    }

    @Test
    void writeOfAPublicFile_isARepairOnlyIfAllItsUsersFail() {
        fail("shop", false);
        node.send("bob", "PUT", SHARED + "/keys/timeout", "1").requireSuccess();
        assertThat(readRollout(1).phase()).isEqualTo(Phase.STAGE);

        fail("mail", false);
        node.send("bob", "PUT", SHARED + "/keys/timeout", "2").requireSuccess();
        assertThat(readRollout(1).phase()).isEqualTo(Phase.ROLLED_BACK);
        assertThat(node.send("bob", "GET", SHARED, "").text()).contains("timeout: 2");
    }

    @Test
    void harmToOneInstance_isAnIncidentUnlessItMayHaveBeenACanary() {
        set("ann", SHOP, "a", 1).requireSuccess();
        fail("shop", true);
        fail("mail", true);

        set("bob", MAIL, "a", 1).requireSuccess();
        assertThat(readValues(MAIL, "a")).containsOnly("1");
        endStage(1, Judgement.FAILED);
        set("bob", SHOP, "b", 1).requireSuccess();
        assertThat(readValues(SHOP, "b")).containsOnlyOnce("1").contains("0");
        requireWaiting(set("bob", SECOND, "a", 1));
    }

    private void fail(String application, boolean isOnOneInstance) {
        node.protection.incidents.put(application, new TrafficSurvey.Failure("all fail", isOnOneInstance));
    }

    /** Retries once without a pause, as clients do. */
    private Response set(String author, ProtectedFile file, String key, int value) {
        String path = file.toPath() + "/keys/" + key;
        Response first = node.send(author, "PUT", path, Integer.toString(value));
        return first.text().startsWith(ProtectedWrites.WAITS)
                ? node.send(author, "PUT", path, Integer.toString(value))
                : first;
    }

    private List<String> readValues(ProtectedFile file, String key) {
        return file.readServed(node).stream()
                .map(each -> each.getOrDefault(key, ""))
                .toList();
    }

    private RolloutRecord readRollout(long number) {
        return node.rollouts.record(InMemoryNode.ENVIRONMENT, number);
    }

    private static void requireWaiting(Response response) {
        assertThat(response.text()).startsWith(ProtectedWrites.WAITS);
    }

    private void endStage(long rollout, Judgement judgement) {
        node.rollouts.judge(InMemoryNode.ENVIRONMENT, rollout, judgement, "the test's verdict");
        node.settle();
    }
}
