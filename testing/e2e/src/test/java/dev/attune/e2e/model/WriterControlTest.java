package dev.attune.e2e.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.api.rollouts.ProtectedWrites;
import dev.attune.http.Json;
import dev.attune.model.Bytes;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Checks that a writer can combine edits, and can cancel a write. */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WriterControlTest {
    private static final String SHOP = "/apps/shop/files/app.yaml";
    private static final String FIRST = "status: 200\npool: 5\nhosts: [a, b, c, d, e, f, g, h, i, j, k]\nx=y: 1\n";

    private final SequenceRunner runner;
    private final Path directory;
    private InMemoryNode node;

    WriterControlTest(@TempDir Path directory) throws Exception {
        this.directory = directory;
        runner = new SequenceRunner(directory);
        node = runner.createProtectingNode();
    }

    @AfterAll
    void close() {
        runner.close();
    }

    @BeforeEach
    void release() {
        node = runner.createProtectingNode();
        send("PUT", SHOP, FIRST);
        send("PUT", "/apps/mail/files/app.properties", "page=10");
        node.reportInstances();
    }

    @Test
    void setOfSeveralKeys_isOneRelease() {
        run("set prod/shop/app.yaml status=201 -m why pool=8 url=http://x?a=b hosts[+]=l hosts[+]=m")
                .requireSuccess();

        assertThat(node.readPointer(App.SHOP).stable()).isEqualTo(2);
        assertThat(read()).contains("status: 201", "pool: 8", "http://x?a=b", "k, l, m]");
    }

    @Test
    void setOfSeveralSecrets_encryptsEach() {
        run("set prod/shop/app.yaml --secret one=hunter2 two=hunter3").requireSuccess();

        assertThat(read()).contains("one:", "two:").doesNotContain("hunter");
    }

    @Test
    void unsetOfSeveralElements_removesThoseThatItNames() {
        run("unset prod/shop/app.yaml hosts[0] pool hosts[10] hosts[2] hosts[0]")
                .requireSuccess();

        assertThat(node.readPointer(App.SHOP).stable()).isEqualTo(2);
        assertThat(read()).contains("[b, d, e, f, g, h, i, j]").doesNotContain("pool");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "set prod/shop/app.yaml status 201 pool 8",
                "set prod/shop/app.yaml status 201 pool=8",
                "set prod/shop/app.yaml greeting=hello hunter2",
                "set prod/shop/app.yaml status=201 pool=8 hunter2",
                "set prod/shop/app.yaml pool=7 pool=8",
                "set prod/shop/app.yaml status=201 pool=8 -f -",
                "unset prod/shop/app.yaml pool missing"
            })
    void doubtfulOrFailingKeys_writeNothing(String command) {
        Response response = run(command);

        assertThat(response.succeeded()).isFalse();
        assertThat(response.text()).doesNotContain("hunter2");
        assertThat(read()).isEqualTo(FIRST);
    }

    @Test
    void existingKeyWithAnEqualsSign_takesItsValueAsTheNextArgument() {
        run("set prod/shop/app.yaml x=y 2").requireSuccess();

        assertThat(read()).contains("x=y: 2");
    }

    @Test
    void severalKeysInAProtectedEnvironment_getOneTest() {
        protect();
        send("POST", SHOP + "/keys", """
                {"edits": [{"key": "status", "value": "201"}, {"key": "pool", "remove": true}]}""");

        assertThat(read()).isEqualTo(FIRST);
        assertThat(readRollout(1).path("tests")).hasSize(1);
        send("POST", "/rollouts/1/promote", "");
        assertThat(read()).contains("status: 201").doesNotContain("pool");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "set prod/shop/app.yaml status=201",
                "release prod --set shop/app.yaml:status=201",
                "apply prod/shop FOLDER"
            })
    void ctrlCDuringTheTest_endsTheWrite_andAPipelineMaySendItAgain(String command) throws Exception {
        Path folder = Files.createTempDirectory(directory, "source");
        Files.writeString(folder.resolve("app.yaml"), FIRST.replace("200", "201"));
        protect();

        Response response = runAndInterrupt(command.replace("FOLDER", folder.toString()), "GET .*/rollouts/1");

        assertThat(response.text()).contains("The write was cancelled.");
        assertThat(readRollout(1).path("phase").asString()).isEqualTo("ROLLED_BACK");
        assertThat(readRollout(1).path("stop").toString()).isEqualTo("{\"cause\":\"cancel\",\"by\":\"ann\"}");
        assertThat(read()).isEqualTo(FIRST);
        assertThat(node.listStopped(App.SHOP)).isEmpty();

        send("PUT", "/settings", "{\"protect\": false}");
        run("apply prod/shop " + folder).requireSuccess();
        assertThat(read()).contains("status: 201");
    }

    @Test
    void ctrlCWhileTheWriteIsSent_cancelsItsTest() {
        protect();

        assertThat(runAndInterrupt("set prod/shop/app.yaml status=201", "PUT .*")
                        .text())
                .contains("The write was cancelled.");
        assertThat(readRollout(1).path("phase").asString()).isEqualTo("ROLLED_BACK");
    }

    @Test
    void ctrlCWhileTheWriteWaits_storesNothing() {
        protect();
        node.send("ben", "PUT", SHOP + "/keys/pool", "6").requireSuccess();

        assertThat(runAndInterrupt("set prod/shop/app.yaml status=201", "PUT .*")
                        .text())
                .contains("The write was cancelled.");

        send("POST", "/rollouts/1/promote", "");
        assertThat(read()).contains("status: 200", "pool: 6");
        assertThat(node.send("ann", "GET", "/rollouts/2", "").succeeded()).isFalse();
    }

    @Test
    void ctrlCAfterTheRelease_saysThatItIsTooLate() {
        assertThat(runAndInterrupt("set prod/shop/app.yaml status=201", "PUT .*")
                        .text())
                .containsPattern("too late to cancel.*attune rollback prod --write \\d+");
        assertThat(read()).contains("status: 201");
    }

    @Test
    void cancelWhileAllInstancesGetTheWrite_isRefused() {
        protect();
        send("PUT", SHOP + "/keys/status", "201");
        node.stopSettling();
        send("POST", "/rollouts/1/promote", "");

        assertThat(node.send("ann", "POST", "/rollouts/1/cancel", "").text()).contains("too late to cancel");
        node.settle();
        assertThat(readRollout(1).path("phase").asString()).isEqualTo("COMMITTED");
    }

    /** Presses Ctrl-C during the first request whose method and path match. */
    private Response runAndInterrupt(String command, String during) {
        node.protection.reportsWaits = true;
        Response response = NodeTransport.runCommand(directory, command.split(" ", -1), context -> (request, body) -> {
            if ((request.method() + " " + request.uri().getPath()).matches(during))
                context.cancellation().request();
            return new NodeTransport(node, "ann").send(request, body);
        });
        assertThat(response.succeeded()).isFalse();
        return response;
    }

    @Test
    void waitingEditOfAnotherKey_isMergedAtItsTurn() {
        String edited = FIRST.replace("200", "201");
        waitBehindPool(edited);

        node.publish(App.SHOP, edited, 1);
        send("POST", "/rollouts/2/promote", "");

        assertThat(read()).isEqualTo(edited.replace("pool: 5", "pool: 6"));
    }

    @Test
    void waitingEditOfTheSameKey_conflicts_andLeavesTheQueue() {
        String edited = FIRST.replace("pool: 5", "pool: 7");
        waitBehindPool(edited);

        assertThatThrownBy(() -> node.publish(App.SHOP, edited, 1)).hasMessageContaining("base release: 1");
        assertThat(read()).contains("pool: 6");
        node.send("ben", "PUT", SHOP + "/keys/status", "202").requireSuccess();
    }

    @Test
    void editThatWasOutdatedOnArrival_conflictsWithoutWaiting() {
        send("PUT", SHOP + "/keys/status", "202");
        protect();
        node.send("ben", "PUT", SHOP + "/keys/pool", "6").requireSuccess();

        assertThatThrownBy(() -> node.publish(App.SHOP, FIRST + "more: 1\n", 1))
                .hasMessageContaining("base release: 1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void waitingPut_replacesEarlierWrites_butNoEmergencyThatOvertakesIt(boolean overtaken) {
        protect();
        node.send("ben", "PUT", SHOP + "/keys/pool", "6").requireSuccess();
        String edited = FIRST + "more: 1\n";
        assertThat(node.send("ann", "PUT", SHOP, edited).text()).contains(ProtectedWrites.WAITS);
        if (overtaken)
            node.send("cai", "PUT", SHOP + "/keys/status?emergency=true&message=repair", "503")
                    .requireSuccess();
        send("POST", "/rollouts/1/promote", "");

        Response put = node.send("ann", "PUT", SHOP, edited);

        if (overtaken) {
            assertThat(put.text()).contains("a later write by cai");
            assertThat(read()).contains("status: 503", "pool: 6");
        } else {
            send("POST", "/rollouts/2/promote", "");
            assertThat(read()).isEqualTo(edited);
        }
    }

    /** Lets an edit of the first release wait until another write has passed its test. */
    private void waitBehindPool(String content) {
        protect();
        node.send("ben", "PUT", SHOP + "/keys/pool", "6").requireSuccess();
        assertThatThrownBy(() -> node.publish(App.SHOP, content, 1)).hasMessageContaining(ProtectedWrites.WAITS);
        send("POST", "/rollouts/1/promote", "");
    }

    private void protect() {
        send("PUT", "/settings", "{\"protect\": true}");
    }

    private JsonNode readRollout(int number) {
        return Json.tree(Bytes.utf8(send("GET", "/rollouts/" + number, "")));
    }

    private Response run(String command) {
        return NodeTransport.runCommand(node, directory, "ann", command);
    }

    private String read() {
        return node.readText(App.SHOP, node.readPointer(App.SHOP).stable());
    }

    private String send(String method, String path, String body) {
        Response response = node.send("ann", method, path, body);
        response.requireSuccess();
        return response.text();
    }
}
