package dev.attune.e2e.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.attune.api.files.ReleaseList;
import dev.attune.api.overview.HistoryPage;
import dev.attune.api.rollouts.RolloutResponse;
import dev.attune.api.rollouts.StageAssessment;
import dev.attune.api.rollouts.WriteCourse;
import dev.attune.api.rollouts.WriteStop;
import dev.attune.http.Json;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Operation;
import dev.attune.model.rollout.Judgement;
import dev.attune.rollout.record.RolloutKeys;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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

/** Checks the fields that record what happened to a write, in its rollout and in the history. */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WriteRecordTest {
    private static final String PROD = InMemoryNode.ENVIRONMENT;
    private static final String SHOP = "/apps/shop/files/app.yaml";
    private static final String MAIL = "/apps/mail/files/app.properties";

    private final Path directory;
    private final SequenceRunner runner;
    private InMemoryNode node;

    WriteRecordTest(@TempDir Path directory) throws Exception {
        this.directory = directory;
        runner = new SequenceRunner(directory);
        node = runner.createProtectingNode();
    }

    @AfterAll
    void close() {
        runner.close();
    }

    @BeforeEach
    void protect() {
        node = runner.createProtectingNode();
        send("PUT", SHOP, "status: 200");
        send("PUT", MAIL, "page=10");
        node.reportInstances();
        send("PUT", "/settings", "{\"protect\": true}");
    }

    @Test
    void twoFailedTests_areRecordedWithTheirCanariesAndCauses() {
        send("PUT", SHOP, "status: 503");
        assertThat(listOutcomes()).containsExactly("1 running");
        assertThat(read().tests().get(0).canaries()).singleElement().asString().startsWith("shop/");

        fail("errors", "shop", false);
        assertThat(listOutcomes()).containsExactly("1 failed");
        assertThat(readRollout().info().progress().withdrawn()).isTrue();
        assertThat(readRollout().info().progress().cause()).isEqualTo("test-failed");
        assertThat(read().stop()).isNull();

        recover();
        assertThat(listOutcomes()).containsExactly("1 failed", "2 running");
        assertThat(readRollout().info().progress().withdrawn()).isNull();

        fail("errors", "shop", true);
        String command = "attune repeat prod --write " + readRollout().write() + " --intended";
        assertThat(listOutcomes()).containsExactly("1 failed", "2 failed");
        assertThat(read().tests()).allSatisfy(each -> assertThat(each.harmed()).containsExactly("shop"));
        assertThat(read().stop()).isEqualTo(new WriteStop("guard", null, List.of("shop"), command, true));
        assertThat(readRollout().info().progress().reason()).endsWith(command);
    }

    @Test
    void passedTest_differsFromOneThatProvesNothing() {
        send("PUT", SHOP, "status: 503");
        judge(Judgement.IDLE, "no work");
        recover();
        judge(Judgement.NOT_JUDGED, "shop: no requests");
        assertThat(listOutcomes()).containsExactly("1 idle", "1 not-judged");

        protect();
        send("PUT", SHOP, "status: 201");
        judge(Judgement.PASSED, "no guard found a problem");
        assertThat(listOutcomes()).containsExactly("1 passed");
        assertThat(read().stop()).isNull();
    }

    @Test
    void abort_namesWhoStoppedTheWrite_whateverTheirMessageSays() {
        send("PUT", SHOP, "status: 503");
        node.send("ben", "POST", "/rollouts/1/abort?message=the+first+test+failed", "")
                .requireSuccess();

        assertThat(listOutcomes()).containsExactly("1 stopped");
        assertThat(read().stop()).isEqualTo(new WriteStop("person", "ben", null, null, null));
    }

    @Test
    void emergencyWrite_namesItsAuthorInTheWriteThatItReplaces() {
        send("PUT", SHOP, "status: 503");
        node.send("ben", "PUT", SHOP + "?emergency=true&message=outage", "status: 204")
                .requireSuccess();

        assertThat(listOutcomes()).containsExactly("1 stopped");
        assertThat(read().stop()).isEqualTo(new WriteStop("person", "ben", null, null, null));
    }

    @Test
    void applicationWhoseNameIsInTheReason_isNotHarmed() {
        String change = "/changes/"
                + Json.tree(Bytes.utf8(send("POST", "/changes", """
                {"edits": [{"application": "shop", "file": "app.yaml", "base": 1, "text": "status: 503"},
                           {"application": "mail", "file": "app.properties", "base": 1, "text": "page=20"}]}""")))
                        .path("id")
                        .asString();
        send("POST", change + "/submit", "");
        send("POST", change + "/release", "");
        fail("errors", "shop", false);
        recover();
        fail("errors in calls of voicemail/" + Instance.MAIL_1, "shop", false);

        assertThat(read().stop().harmed()).containsExactly("shop");
        assertThat(node.listStopped(App.SHOP)).hasSize(1);
        assertThat(node.listStopped(App.MAIL)).isEmpty();
    }

    @Test
    void verdictOfRelease8_keepsItsAdvice() {
        send("PUT", SHOP, "status: 503");
        node.rollouts.judge(
                PROD,
                1,
                Judgement.FAILED,
                "errors. If the effect is intended, run: attune repeat prod --rollout 1 --intended");
        node.settle();

        assertThat(readRollout().info().progress().reason())
                .isEqualTo("errors. If the effect is intended, run: attune repeat prod --write "
                        + readRollout().write() + " --intended");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "set prod/shop/app.yaml status 503",
                "set prod/shop/app.yaml status 503 --strategy immediate",
                "unset prod/shop/app.yaml status",
                "put prod/shop/app.yaml -f source/shop/default/app.yaml",
                "file delete prod/shop/app.yaml",
                "canary set prod/shop/app.yaml beta --label name=shop-beta -f source/shop/default/app.yaml",
                "release prod --set shop/app.yaml:status=503 --strategy immediate",
                "rollback prod/mail/app.properties -y",
                "apply prod source"
            })
    void everyCommandThatWrites_printsTheNumberOfItsWrite(String command) throws IOException {
        Files.writeString(
                Files.createDirectories(directory.resolve("source/shop/default"))
                        .resolve("app.yaml"),
                "status: 503\n");
        send("PUT", MAIL + "?strategy=immediate", "page=20");
        Response response = run(command);

        assertThat(response.succeeded()).as(response.text()).isTrue();
        assertThat(response.text().lines().filter(each -> each.startsWith("stored as")))
                .containsExactly("stored as write "
                        + get("/history", HistoryPage.class).writes().get(0).revision());
    }

    @Test
    void commandThatChangesNothing_printsNoNumber() throws IOException {
        Files.writeString(
                Files.createDirectories(directory.resolve("source/shop/default"))
                        .resolve("app.yaml"),
                "status: 503\n");

        for (String command : List.of("set prod/shop/app.yaml status 200", "apply prod source --dry-run")) {
            Response response = run(command);
            assertThat(response.succeeded()).as(response.text()).isTrue();
            assertThat(response.text()).doesNotContain("stored as");
        }
    }

    @Test
    void commandsThatReferToAWrite_acceptItsNumber() {
        send("PUT", SHOP, "status: 503");
        String write = " prod --write " + readRollout().write();

        assertThat(run("rollout show" + write).text()).contains("rollout 1", "test 1 on shop/", ": running");
        assertThat(run("rollout abort" + write).succeeded()).isTrue();
        assertThat(run("rollout watch" + write).text()).contains(" stopped");
        assertThat(run("history" + write).text()).contains("stopped by ann").doesNotContain("mail/");

        send("PUT", SHOP, "status: 201");
        write = " prod --write " + get("/rollouts/2", RolloutResponse.class).write();
        assertThat(run("rollout advance" + write).succeeded()).isTrue();
        assertThat(run("history" + write).text()).contains("released", ": not judged");
        assertThat(run("rollback" + write + " -y").succeeded()).isTrue();
        assertThat(run("history" + write).text()).contains("undone by ann");
    }

    @Test
    void numberOfNoWrite_neverSelectsAnother() {
        send("PUT", SHOP, "status: 503");

        assertThat(run("rollout abort prod --write " + (readRollout().write() + 1))
                        .text())
                .contains("has no write");
        assertThat(run("rollout abort prod").text()).contains("exactly one of");
        assertThat(listOutcomes()).containsExactly("1 running");
    }

    @ParameterizedTest
    @CsvSource({
        "'',canary",
        "?intended=true,intended",
        "?strategy=immediate,immediate",
        "?emergency=true&message=outage,emergency"
    })
    void write_recordsItsChecks(String query, String checks) {
        send("PUT", SHOP + query, "status: 503");

        assertThat(get("/history", HistoryPage.class).writes().get(0).origin().checks())
                .isEqualTo(checks);
    }

    @Test
    void stagedRollout_recordsItsChecks_andItsFirstStageAsTheTest() {
        run("release prod --set shop/app.yaml:status=503 --strategy staged --stage 1:600 --stage 2:600")
                .requireSuccess();
        run("rollout advance prod 1").requireSuccess();

        assertThat(get("/history", HistoryPage.class).writes().get(0).origin().checks())
                .isEqualTo("stages");
        assertThat(listOutcomes()).containsExactly("1 not-judged");
    }

    @Test
    void stagedRollout_whoseTestHasNoMetrics_isStopped() {
        run("release prod --set shop/app.yaml:status=503 --strategy staged --stage 1:600 --stage 2:600")
                .requireSuccess();
        node.rollouts.judge("prod", 1, Judgement.UNTESTED, "Prometheus is unreachable");
        node.settle();

        assertThat(run("rollout show prod 1").text()).contains("it could not be tested: Prometheus is unreachable");
        assertThat(run("get prod/shop/app.yaml").text()).doesNotContain("503");
    }

    @Test
    void ticketInAMessage_isNoChange() {
        String message = "Raise pool (change CHG0012345)";
        node.call("ann", "PUT", URI.create("/api/v1/envs/test" + SHOP), "status: 200".getBytes(StandardCharsets.UTF_8));
        runWithMessage("set test/shop/app.yaml status 201", message);
        assertThat(run("promote test/shop prod --intended").succeeded()).isTrue();

        assertThat(get("/history", HistoryPage.class).writes().get(0).message()).contains(message);
    }

    @Test
    void ticketInAMessage_doesNotHideAnEditFromTheSource() throws IOException {
        Files.writeString(
                Files.createDirectories(directory.resolve("adopted/shop/default"))
                        .resolve("app.yaml"),
                "status: 200");
        assertThat(run("apply prod adopted").succeeded()).isTrue();
        runWithMessage("set prod/shop/app.yaml status 201 --intended", "Raise pool (change CHG0012345)");

        assertThat(run("apply prod adopted --dry-run").text()).contains("Keeps the manual edit of status");
    }

    @Test
    void stoppedCreation_staysStopped_afterRetentionHasRemovedItsRollout() {
        String file = "/apps/shop/files/new.yaml";
        send("POST", "/rollouts", """
                {"strategy": "progressive", "stages": [{"count": 1, "seconds": 600}],
                 "files": [{"application": "shop", "file": "new.yaml", "text": "size: 666"}]}""");
        run("rollout abort prod 1").requireSuccess();
        node.settle();
        send("PUT", file + "?strategy=immediate", "size: 1");
        ReleaseList retained = get(file + "/releases", ReleaseList.class);

        node.store.run(
                new Operation.Txn(List.of(), List.of(Operation.Delete.of(RolloutKeys.record(PROD, 1))), List.of()));

        assertThat(retained.releases()).extracting(ReleaseList.Entry::outcome).containsExactly("released", "aborted");
        assertThat(get(file + "/releases", ReleaseList.class).releases())
                .extracting(ReleaseList.Entry::outcome, ReleaseList.Entry::result)
                .containsExactly(
                        tuple("released", null),
                        tuple("aborted", retained.releases().getLast().result()));
    }

    private void runWithMessage(String command, String message) {
        List<String> arguments = new ArrayList<>(List.of(command.split(" ", -1)));
        arguments.addAll(List.of("-m", message));
        NodeTransport.runCommand(node, directory, "ann", arguments.toArray(String[]::new))
                .requireSuccess();
    }

    private Response run(String command) {
        return NodeTransport.runCommand(node, directory, "ann", command);
    }

    private void fail(String why, String application, boolean mayBeIntended) {
        node.rollouts.judge(PROD, 1, Judgement.DOUBT, why, new StageAssessment.Blame(application, mayBeIntended));
        node.settle();
    }

    private void recover() {
        judge(Judgement.WELL, ": " + node.rollouts.record(PROD, 1).targets() + " connected");
    }

    private void judge(Judgement judgement, String reason) {
        node.rollouts.judge(PROD, 1, judgement, reason, null);
        node.settle();
    }

    private List<String> listOutcomes() {
        return read().tests().stream()
                .map(each -> each.number() + " " + each.outcome())
                .toList();
    }

    /** Returns the course of the write of the first rollout, on which the rollout and the history must agree. */
    private WriteCourse read() {
        RolloutResponse rollout = readRollout();
        assertThat(get("/history", HistoryPage.class).writes())
                .filteredOn(each -> each.revision() == rollout.write())
                .extracting(HistoryPage.Write::course)
                .containsExactly(rollout.course());
        return rollout.course();
    }

    private RolloutResponse readRollout() {
        return get("/rollouts/1", RolloutResponse.class);
    }

    private <T extends Record> T get(String path, Class<T> type) {
        return Json.readLeniently(Json.tree(Bytes.utf8(send("GET", path, ""))), type);
    }

    private String send(String method, String path, String body) {
        Response response = node.send("ann", method, path, body);
        response.requireSuccess();
        return response.text();
    }
}
