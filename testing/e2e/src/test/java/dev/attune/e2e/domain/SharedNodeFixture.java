package dev.attune.e2e.domain;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.api.changes.ChangeInfo;
import dev.attune.api.changes.ChangeList;
import dev.attune.cli.ExitCode;
import dev.attune.cli.output.CliJson;
import dev.attune.e2e.cluster.InProcessCli;
import dev.attune.harness.process.ProcessResult;
import dev.attune.services.node.facade.ForeignProtocol;
import dev.attune.signals.series.Steps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** One node for all tests of a class. Each test uses its own environment. Command lines are split at spaces. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("full")
abstract class SharedNodeFixture {
    Path directory = Path.of("");

    @SuppressWarnings("NullAway.Init")
    OneNode node;

    @BeforeAll
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path temporary) throws Exception {
        directory = temporary;
        node = OneNode.start(directory, "node", "k1 " + Centre.key(1), steps(), protocols());
    }

    Steps steps() {
        return Steps.DEFAULT;
    }

    /** Returns the compatibility APIs to serve. */
    ForeignProtocol[] protocols() {
        return new ForeignProtocol[0];
    }

    @AfterAll
    void stop() {
        node.close();
    }

    String ok(String line) {
        return exits(0, line);
    }

    static String ok(InProcessCli cli, String line) {
        return cli.ok("", line.split(" ", -1));
    }

    String exits(int code, String line) {
        ProcessResult result = node.cli().run("", line.split(" ", -1));
        assertThat(result.code()).as("%s: %s", line, result.text()).isEqualTo(code);
        return result.text();
    }

    /** Runs a command line of {@code apply} with {@code --watch} until its first round has ended, and returns what it has printed. */
    String watchOneRound(String line) throws Exception {
        var result = new FutureTask<>(() -> exits(ExitCode.INTERRUPTED.number(), line + " --watch --every 1h"));
        Thread watcher = new Thread(result);
        watcher.start();
        try {
            await().atMost(Duration.ofMinutes(2)).until(() -> result.isDone() || isBetweenRounds(watcher));
        } finally {
            watcher.interrupt();
        }
        return result.get();
    }

    private static boolean isBetweenRounds(Thread watcher) {
        StackTraceElement[] stack = watcher.getStackTrace();
        return IntStream.range(1, stack.length)
                .anyMatch(i -> stack[i].getClassName().endsWith(".SyncLoop")
                        && stack[i - 1].getClassName().equals(Semaphore.class.getName()));
    }

    void put(String file, String content) {
        node.ok(content, "put", file);
    }

    /** Stores a file that hides the keys of another, as an overlay with fewer keys does. */
    void putHidingKeys(String file, String content) {
        node.ok(content, "put", file, "--accept-warning", "hides-keys");
    }

    /** Stores a credential unencrypted. */
    void putPlaintext(String file, String content) {
        node.ok(content, "put", file, "--plaintext");
    }

    /** Returns the IDs of the changes in a state, newest first. */
    List<String> changes(String environment, String state) {
        return CliJson.read(
                        CliJson.parse(
                                ok("change list " + environment + " -o json").getBytes(UTF_8)),
                        ChangeList.class)
                .changes()
                .stream()
                .filter(each -> each.state().equals(state))
                .map(ChangeInfo::id)
                .toList();
    }

    void write(String path, String content) throws IOException {
        Path file = directory.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
    }

    void remove(String path) throws IOException {
        Files.delete(directory.resolve(path));
    }
}
