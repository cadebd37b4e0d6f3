package dev.attune.e2e.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.api.overview.HistoryPage;
import dev.attune.http.Json;
import dev.attune.model.Bytes;
import dev.attune.model.rollout.Judgement;
import java.io.IOException;
import java.nio.file.Files;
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

/** Tests and undoes the writes of canary rules in a protected environment with four instances. The value 500 of the key {@code a} is harmful. */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ProtectedRulesTest {
    private static final String PROD = InMemoryNode.ENVIRONMENT;
    private static final String FILE = "prod/shop/app.yaml";
    private static final String SET = "canary set " + FILE + " trial ";
    private static final String DROP = "canary drop " + FILE + " trial";
    private static final String RELEASE = "canary release " + FILE + " trial";
    private static final String NOBODY = " --label name=none";
    private static final String UNTESTED = " --intended";

    private final Path directory;
    private final SequenceRunner runner;
    private InMemoryNode node;

    ProtectedRulesTest(@TempDir Path directory) throws Exception {
        this.directory = directory;
        runner = new SequenceRunner(directory);
        node = runner.createProtectingNode();
    }

    @AfterAll
    void close() {
        runner.close();
    }

    @BeforeEach
    void protect() throws IOException {
        node = runner.createProtectingNode();
        for (int value : List.of(1, 2, 3, 500))
            Files.writeString(directory.resolve(value + ".yaml"), "a: " + value + "\nb: 1\n");
        ok("put " + FILE + " -f 1.yaml");
        node.send("ann", "PUT", "/apps/mail/files/app.properties", "a=1").requireSuccess();
        node.reportInstances();
        node.send("ann", "PUT", "/settings", "{\"protect\": true}").requireSuccess();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "create",
                "replace",
                "widen",
                "release",
                "drop",
                "narrow",
                "drop after another set",
                "drop of the rule in front"
            })
    void harmfulValue_reachesOneInstance_andLeavesTheRulesAsTheyWere(String way) {
        String command = prepare(way, "500");
        List<String> values = readServed("a");
        String rules = ok("canary list " + FILE);

        ok(command);
        assertThat(readServed("a")).containsOnlyOnce("500");
        judge(Judgement.FAILED);

        assertThat(readServed("a")).isEqualTo(values);
        assertThat(ok("canary list " + FILE)).isEqualTo(rules);
        assertThat(readLastWrite().result().outcome()).isEqualTo("rolled-back");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "create",
                "replace",
                "widen",
                "release",
                "drop",
                "narrow",
                "drop after another set",
                "drop of the rule in front"
            })
    void goodValue_reachesAllInstances_afterItsTest(String way) {
        ok(prepare(way, "3"));
        assertThat(readServed("a")).containsOnlyOnce("3");

        judge(Judgement.PASSED);

        assertThat(readServed("a")).containsOnly("3");
        assertThat(node.readPointer(App.SHOP).locks()).isEmpty();
    }

    /** Returns the command that would give all instances a value which none has had. */
    private String prepare(String way, String value) {
        String content = "-f " + value + ".yaml";
        if (way.equals("create")) return SET + content;
        if (way.equals("widen") || way.equals("release")) {
            ok(SET + content + NOBODY + UNTESTED);
            return way.equals("widen") ? SET + "--percent 100" : RELEASE;
        }
        ok(SET + "-f 2.yaml" + UNTESTED);
        if (way.equals("replace")) return SET + content;
        if (way.equals("drop of the rule in front")) ok("canary set " + FILE + " later " + content + UNTESTED);
        else ok("set " + FILE + " a " + value + UNTESTED);
        if (way.equals("drop after another set")) ok(SET + "-f 2.yaml" + UNTESTED);
        return way.equals("narrow") ? SET + "--percent 0" : DROP;
    }

    @ParameterizedTest
    @ValueSource(strings = {DROP, SET + "--percent 0"})
    void wayBackToTheEarlierValues_getsNoTest(String command) {
        ok(SET + "-f 2.yaml" + UNTESTED);
        ok("set " + FILE + " b 7" + UNTESTED);
        ok(SET + "-f 500.yaml" + UNTESTED);

        ok(command);

        assertThat(readServed("a")).containsOnly("1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"create", "replace", "widen", "release", "drop"})
    void writeOfAnotherKeyDuringTheTest_outlastsEitherOutcome(String way) throws IOException {
        for (Judgement outcome : List.of(Judgement.FAILED, Judgement.PASSED)) {
            protect();
            String command = prepare(way, "3");
            List<String> values = readServed("a");
            ok(command);

            ok("set " + FILE + " b 7" + UNTESTED);
            assertThat(readServed("a")).containsOnlyOnce("3");
            assertThat(readServed("b")).containsOnly("7");
            judge(outcome);

            assertThat(readServed("a")).isEqualTo(outcome == Judgement.PASSED ? List.of("3", "3", "3", "3") : values);
            assertThat(readServed("b")).containsOnly("7");
        }
    }

    @Test
    void undo_restoresEachEarlierRule_andKeepsTheWritesOfOtherKeys() {
        long created = write(SET + "-f 2.yaml --label name=" + Instance.SHOP_1);
        long widened = write(SET + "--percent 100");
        long replaced = write(SET + "-f 3.yaml");
        long dropped = write(DROP);
        write("set " + FILE + " b 7");

        undo(dropped, "3", "3", "3", "3");
        assertThat(run("rollback prod -y --write " + created).text())
                .contains("a later write has changed canary rule trial");
        undo(replaced, "2", "2", "2", "2");
        undo(widened, "2", "1", "1", "1");
        undo(created, "1", "1", "1", "1");

        assertThat(node.readPointer(App.SHOP).gray()).isEmpty();
    }

    private void undo(long write, String... expected) {
        ok("rollback prod -y --write " + write);
        assertThat(readServed("a")).containsExactly(expected);
        assertThat(readServed("b")).containsOnly("7");
        assertThat(ok("history prod --write " + write)).contains("undone by ann");
    }

    @ParameterizedTest
    @ValueSource(strings = {"set " + FILE + " a 500", "canary set " + FILE + " later -f 500.yaml"})
    void undoThatWouldUncoverAnUntestedValue_isRefused(String later) {
        long created = write(SET + "-f 2.yaml");
        write(later);

        assertThat(run("rollback prod -y --write " + created).text()).contains("would get the values of another write");
        assertThat(readServed("a")).containsOnly("2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "set " + FILE + " a 500",
                "set " + FILE + " a=500 b=2",
                "release prod --put shop/app.yaml=500.yaml --strategy staged"
            })
    void valueThatRulesHideFromAllInstances_isRefused(String command) {
        write(SET + "-f 2.yaml --label name=" + Instance.SHOP_1);
        write("canary set " + FILE + " rest -f 3.yaml --percent 100");

        assertThat(run(command).text()).contains("canary rule rest hides the change", "--intended");

        assertThat(ok("get " + FILE)).contains("a: 1");
    }

    @Test
    void valueThatAnInstanceGetsOrHas_isNotRefused() {
        write(SET + "-f 2.yaml --label name=" + Instance.SHOP_1);
        ok("set " + FILE + " a 3");
        judge(Judgement.PASSED);
        write(SET + "--percent 100");

        ok("set " + FILE + " a 2");
        judge(Judgement.PASSED);

        assertThat(ok("get " + FILE)).contains("a: 2");
    }

    @Test
    void onlyTheUndoOfTheLastWrite_passesApprovals() {
        write(SET + "-f 2.yaml");
        long replaced = write(SET + "-f 500.yaml");
        node.send("ann", "PUT", "/settings", "{\"protect\": true, \"approvals\": 1}")
                .requireSuccess();

        ok("rollback prod -y --write " + replaced);
        assertThat(readServed("a")).containsOnly("2");

        assertThat(run("rollback prod -y --write " + readLastWrite().revision()).text())
                .contains("requires a change request");
        assertThat(readServed("a")).containsOnly("2");
    }

    @Test
    void undoDuringTheTest_abortsIt_andTheWriteCanBeRepeated() {
        ok(SET + "-f 2.yaml");
        long write = readLastWrite().revision();
        assertThat(run(DROP).text()).contains("attune rollout abort");

        ok("rollback prod -y --write " + write);
        assertThat(readServed("a")).containsOnly("1");

        ok("repeat prod --write " + write + UNTESTED);
        assertThat(readServed("a")).containsOnly("2");
        assertThat(node.readPointer(App.SHOP).gray()).hasSize(1);
    }

    @Test
    void undoOfItsRollout_dropsTheRule() {
        ok(SET + "-f 2.yaml");
        judge(Judgement.PASSED);

        node.send("ann", "POST", "/undo?rollout=1", "").requireSuccess();

        assertThat(readServed("a")).containsOnly("1");
    }

    private long write(String command) {
        ok(command + UNTESTED);
        return readLastWrite().revision();
    }

    private void judge(Judgement judgement) {
        node.rollouts.judge(PROD, node.readPointer(App.SHOP).findRollout(), judgement, "the guards have decided");
        node.settle();
    }

    private List<String> readServed(String key) {
        return ProtectedFile.SHOP.readServed(node).stream()
                .map(each -> each.get(key))
                .toList();
    }

    private HistoryPage.Write readLastWrite() {
        return Json.readLeniently(
                        Json.tree(Bytes.utf8(
                                node.send("ann", "GET", "/history", "").text())),
                        HistoryPage.class)
                .writes()
                .get(0);
    }

    private String ok(String command) {
        Response response = run(command);
        assertThat(response.succeeded()).as("%s: %s", command, response.text()).isTrue();
        return response.text();
    }

    private Response run(String command) {
        return NodeTransport.runCommand(node, directory, "ann", command);
    }
}
