package dev.attune.cli.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.attune.cli.AttuneCli;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs commands against a stub that gives a complete response, and then a partial one. */
class PartialResponsesTest {
    private static final String UNREACHABLE = "\"unreachable\": [{\"node\": \"n2\", \"instances\": 3}]";

    private static final String EMPTY_LISTS = Stream.of(
                    "environments", "applications", "files", "importers", "keys", "hits", "rollouts", "records")
            .map(name -> '"' + name + "\": []")
            .collect(Collectors.joining(", "));

    @TempDir
    Path home;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "instances prod/orders",
                "file impact prod/orders/a.yaml",
                "application unused prod/orders",
                "rollout show prod 1 -o json"
            })
    void missingNode_isNamedOnce(String command) throws IOException {
        assertThat(run(command, "")).doesNotContain("unreachable");
        assertThat(run(command, UNREACHABLE)).containsOnlyOnce("warning: node n2 is unreachable");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "file search size",
                "file search size -o json",
                "rollout list prod",
                "rollout show prod 1 -o json"
            })
    void truncatedList_saysSo(String command) throws IOException {
        assertThat(run(command, "")).doesNotContain("incomplete");
        assertThat(run(command, "\"truncated\": true")).containsOnlyOnce("warning: The list is incomplete");
    }

    @Test
    void auditSearch_continuesAfterEmptyPages_andSaysWhatRetentionHasRemoved() throws IOException {
        assertThat(run("audit list --who ann", "\"before\": 70", "")).doesNotContain("--before", "warning");
        assertThat(run(
                        "audit list --who ann",
                        "\"before\": 70",
                        "\"before\": 30",
                        "\"retainedSince\": \"2025-06-15T00:00:00Z\""))
                .contains("warning: Records before 2025-06");
    }

    /** Returns the standard error. */
    private String run(String command, String... pages) throws IOException {
        AtomicInteger requests = new AtomicInteger();
        HttpServer stub = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        stub.createContext("/", exchange -> {
            String fields = pages[Math.min(requests.getAndIncrement(), pages.length - 1)];
            // The list of unused keys only counts the instances.
            String instances = ", \"instances\": " + (command.contains("unused") ? "0" : "[]");
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody()
                    .write(("{" + EMPTY_LISTS + instances + (fields.isEmpty() ? "" : ", " + fields) + "}")
                            .getBytes(UTF_8));
            exchange.close();
        });
        stub.start();
        try {
            var err = new ByteArrayOutputStream();
            var terminal = new Terminal(
                    InputStream.nullInputStream(),
                    new PrintStream(OutputStream.nullOutputStream(), true, UTF_8),
                    new PrintStream(err, true, UTF_8),
                    false);
            Map<String, String> variables = Map.of(
                    "HOME",
                    home.toString(),
                    "ATTUNE_TOKEN",
                    "any",
                    "ATTUNE_ENDPOINTS",
                    "127.0.0.1:" + stub.getAddress().getPort());
            assertThat(AttuneCli.run(command.split(" ", -1), terminal, variables, home))
                    .as(err.toString(UTF_8))
                    .isZero();
            return err.toString(UTF_8);
        } finally {
            stub.stop(0);
        }
    }
}
