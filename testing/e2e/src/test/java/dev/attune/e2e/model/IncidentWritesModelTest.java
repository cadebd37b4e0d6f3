package dev.attune.e2e.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.api.rollouts.ProtectedWrites;
import dev.attune.http.Json;
import dev.attune.model.rollout.Judgement;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.instances.traffic.TrafficSurvey;
import dev.attune.workflows.history.HistoryQuery;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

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
    private final Path directory;
    private InMemoryNode node;

    IncidentWritesModelTest(@TempDir Path directory) throws Exception {
        this.directory = directory;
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
    void repair_getsAShortTest_andOtherApplicationsKeepTheirs() {
        fail("shop");

        set("bob", SHOP, "a", 1).requireSuccess();
        set("bob", MAIL, "a", 1).requireSuccess();
        pass(Duration.ofSeconds(27));
        requireOnCanary(SHOP, "a", 1);

        pass(Duration.ofSeconds(3));
        assertThat(readValues(SHOP, "a")).containsOnly("1");
        requireOnCanary(MAIL, "a", 1);
    }

    @ParameterizedTest
    @CsvSource({"PASSED, passed", "WAITING, not-judged", "DOUBT, failed"})
    void recordOfARepair_saysWhetherItsTestJudgedIt(Judgement judgement, String outcome) {
        fail("shop");
        set("bob", SHOP, "a", 1).requireSuccess();

        node.rollouts.judge(InMemoryNode.ENVIRONMENT, 1, judgement, "shop: the test's verdict", null);
        node.settle();
        pass(Duration.ofSeconds(30));

        HistoryQuery query = new HistoryQuery(InMemoryNode.ENVIRONMENT, "", "", "", 0, Long.MAX_VALUE, 1);
        JsonNode write = Json.tree(Json.write(
                node.history.list(InMemoryNode.OPERATOR, query).writes().getFirst()));
        assertThat(write.findPath("checks").asString()).isEqualTo("incident");
        assertThat(write.findPath("tests").findValuesAsString("outcome")).containsExactly(outcome);
    }

    @ParameterizedTest
    @ValueSource(strings = {"set prod/shop/%s a 1", "release prod --set shop/%s:a=1"})
    void output_namesTheIncident_andTheOptionsThatSkipTheTest(String command) {
        fail("shop");
        node.beforeEachRequest(operation -> {
            if (operation.equals("getRollout")) pass(Duration.ofSeconds(30));
        });

        assertThat(NodeTransport.runCommand(node, directory, "bob", command.formatted(SHOP.fileName))
                        .text())
                .contains("incident: shop is already failing: all fail", "use --intended or --emergency")
                .doesNotContain("warning: incident");
    }

    @Test
    void repairThatIsWorse_isStopped_withoutAStoppedEdit() {
        fail("shop");
        set("bob", SHOP, "a", 1).requireSuccess();

        endStage(1, Judgement.DOUBT);
        assertThat(readValues(SHOP, "a")).containsOnly("0");
        assertThat(readRollout(1).phase()).isEqualTo(Phase.ROLLED_BACK);

        set("bob", SHOP, "a", 1).requireSuccess();
        assertThat(readRollout(2).isShortTest()).isTrue();
    }

    @Test
    void repairThatAPersonAborts_isAStoppedEdit() {
        fail("shop");
        set("bob", SHOP, "a", 1).requireSuccess();
        node.send("ann", "POST", "/rollouts/1/abort", "").requireSuccess();

        set("bob", SHOP, "a", 1).requireSuccess();
        assertThat(readRollout(2).isShortTest()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"'', PASSED, 2", "?strategy=checked, PASSED, 2", "'', DOUBT, 0"})
    void repairOfTheKeyOnTheCanary_endsThatWrite_andSaysSo(String options, Judgement judgement, String value) {
        set("ann", SHOP, "a", 1).requireSuccess();
        fail("shop");

        node.send("bob", "PUT", SHOP.toPath() + "/keys/a" + options, "2").requireSuccess();

        requireOnCanary(SHOP, "a", 2);
        assertThat(readRollout(1).phase()).isEqualTo(Phase.ROLLED_BACK);
        assertThat(readRollout(1).reason()).isEqualTo("an urgent write by bob replaced it");
        endStage(2, judgement);
        assertThat(readValues(SHOP, "a")).containsOnly(value);
    }

    @Test
    void testOfAnotherKeyOfTheFile_givesWay_withoutAStoppedEdit() {
        set("ann", SHOP, "a", 1).requireSuccess();
        fail("shop");

        set("bob", SHOP, "b", 2).requireSuccess();

        requireOnCanary(SHOP, "b", 2);
        assertThat(readValues(SHOP, "a")).containsOnly("0");
        assertThat(readRollout(1).reason()).isEqualTo("it gave way to a write by bob");
        endStage(2, Judgement.PASSED);
        set("ann", SHOP, "a", 1).requireSuccess();
        assertThat(readRollout(3).isShortTest()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void repairOfAnotherFile_isTestedBesideTheStage_whichGetsItsOwnOutcome(boolean passes) {
        set("ann", SHOP, "a", 1).requireSuccess();
        fail("shop");

        set("bob", SECOND, "a", 3).requireSuccess();
        requireOnCanary(SECOND, "a", 3);
        endStage(2, Judgement.PASSED);
        requireOnCanary(SHOP, "a", 1);

        endStage(1, passes ? Judgement.PASSED : Judgement.FAILED);
        assertThat(readValues(SHOP, "a")).containsOnly(passes ? "1" : "0");
        assertThat(readValues(SECOND, "a")).containsOnly("3");
    }

    @Test
    void secondRepairOfAFile_neitherEndsTheFirstNorWaitsForIt() {
        fail("shop");
        set("ann", SHOP, "a", 1).requireSuccess();

        set("bob", SHOP, "b", 2).requireSuccess();

        assertThat(readValues(SHOP, "b")).containsOnly("2");
        requireOnCanary(SHOP, "a", 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void repair_getsPastAWriteThatWaitsForItsSecondTest(String key) {
        set("ann", SHOP, "a", 1).requireSuccess();
        endStage(1, Judgement.DOUBT);
        assertThat(readRollout(1).isWithdrawn()).isTrue();
        fail("shop");

        set("bob", SHOP, key, 2).requireSuccess();
        endStage(2, Judgement.PASSED);

        assertThat(readValues(SHOP, key)).containsOnly("2");
        assertThat(readValues(SHOP, "a")).doesNotContain("1");
        assertThat(readRollout(1).phase()).isEqualTo(Phase.ROLLED_BACK);
    }

    @Test
    void writeThatWasWaiting_keepsItsStage_unlessTheRepairHasSetItsKey() {
        set("ann", SECOND, "a", 1).requireSuccess();
        requireWaiting(set("bob", SHOP, "a", 1));
        requireWaiting(set("bob", SHOP, "b", 1));
        fail("shop");

        requireWaiting(set("bob", SHOP, "b", 1));
        set("cy", SHOP, "a", 2).requireSuccess();
        endStage(2, Judgement.PASSED);
        endStage(1, Judgement.PASSED);

        assertThat(set("bob", SHOP, "a", 1).text()).contains("a later write by cy");
        set("bob", SHOP, "b", 1).requireSuccess();
        assertThat(readValues(SHOP, "a")).containsOnly("2");
        assertThat(readRollout(3).isShortTest()).isFalse();
    }

    @Test
    void repetitionOfAStoppedEdit_keepsItsStage_andAnotherValueDoesNot() {
        set("ann", SHOP, "a", 1).requireSuccess();
        endStage(1, Judgement.FAILED);
        fail("shop");

        set("bob", SHOP, "a", 1).requireSuccess();
        assertThat(readRollout(2).isShortTest()).isFalse();
        set("bob", SHOP, "a", 2).requireSuccess();
        assertThat(readRollout(3).isShortTest()).isTrue();
    }

    @Test
    void repetitionOfTheValueOnTheCanary_waits() {
        set("ann", SHOP, "a", 1).requireSuccess();
        fail("shop");

        requireWaiting(set("bob", SHOP, "a", 1));
    }

    @Test
    void writeOfAPublicFile_isARepairOnlyIfAllItsUsersFail() {
        fail("shop");
        node.send("bob", "PUT", SHARED + "/keys/timeout", "1").requireSuccess();
        assertThat(readRollout(1).isShortTest()).isFalse();

        fail("mail");
        node.send("bob", "PUT", SHARED + "/keys/timeout", "2").requireSuccess();
        assertThat(readRollout(1).phase()).isEqualTo(Phase.ROLLED_BACK);
        pass(Duration.ofSeconds(30));
        assertThat(node.send("bob", "GET", SHARED, "").text()).contains("timeout: 2");
    }

    @Test
    void repairOfInstancesThatHang_goesOutAtOnce() {
        fail("shop");
        node.protection.hangs = true;

        set("bob", SHOP, "a", 1).requireSuccess();

        assertThat(readValues(SHOP, "a")).containsOnly("1");
    }

    private void pass(Duration time) {
        node.millis.addAndGet(time.toMillis());
        node.settle();
    }

    private void requireOnCanary(ProtectedFile file, String key, int value) {
        assertThat(readValues(file, key))
                .containsOnlyOnce(Integer.toString(value))
                .containsOnly("0", Integer.toString(value));
    }

    private void fail(String application) {
        node.protection.incidents.put(application, new TrafficSurvey.Failure("all fail"));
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
