package dev.attune.e2e.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.http.Json;
import dev.attune.model.Bytes;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a writer can combine edits, and can cancel a write. */
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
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
        send("PUT", "/settings", "{\"protect\": true}");
        send(
                "POST",
                SHOP + "/keys",
                """
                {"edits": [{"key": "status", "value": "201"}, {"key": "pool", "remove": true}]}""");

        assertThat(read()).isEqualTo(FIRST);
        assertThat(Json.tree(Bytes.utf8(send("GET", "/rollouts/1", ""))).path("tests"))
                .hasSize(1);
        send("POST", "/rollouts/1/promote", "");
        assertThat(read()).contains("status: 201").doesNotContain("pool");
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
