package dev.attune.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.cli.process.ShellCommand;
import dev.attune.client.config.InMemoryConfig;
import dev.attune.model.Bytes;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.Digests;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.KeyStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The agent on a real directory, with real shell commands. */
@SuppressWarnings("NullAway.Init")
final class FileAgentTest {
    @TempDir
    Path root;

    private final InMemoryConfig source =
            new InMemoryConfig(InstanceSpec.of("i1", "prod", "web"), new ConfigUpdate(1, true, List.of(), List.of()));
    private ManagedDirectory directory;
    private long revision = 1;

    @BeforeEach
    void open() throws IOException {
        directory = new ManagedDirectory(root.resolve("conf"), FileOwnership.parse("0640", ""));
    }

    @AfterEach
    void close() throws IOException {
        source.close();
        directory.close();
    }

    @Test
    void files_areAddedAndRemoved_andOtherFilesStay() throws IOException {
        Files.writeString(root.resolve("conf/mime.types"), "mine");
        start("test -f mime.types", "echo $ATTUNE_CHANGED_FILES >> ../reloads");

        release(Map.of("a.conf", "1", "b.conf", "1"));
        release(Map.of("a.conf", "2"));

        assertThat(root.resolve("conf").toFile().list()).containsExactlyInAnyOrder(".attune", "a.conf", "mime.types");
        assertThat(root.resolve("conf/a.conf")).hasContent("2");
        assertThat(root.resolve("reloads")).hasContent("a.conf b.conf\na.conf b.conf");
        assertThat(root.resolve("conf/.attune").toFile().list())
                .filteredOn(name -> name.startsWith("version-"))
                .hasSize(1);
    }

    @Test
    void failedReload_restoresAFileThatExistedBeforeTheAgent() throws IOException {
        Files.writeString(root.resolve("conf/a.conf"), "by hand");
        start(null, "grep -q hand a.conf");

        release(Map.of("a.conf", "broken", "b.conf", "new"));

        assertThat(root.resolve("conf/a.conf")).hasContent("by hand");
        assertThat(root.resolve("conf").toFile().list()).doesNotContain("b.conf");
        assertThat(source.config().keyStatuses()).extracting(KeyStatus::effect).containsOnly(KeyStatus.Effect.FAILED);
    }

    @Test
    void failedCheck_isAVetoThatDoesNotQuoteTheFile() {
        start("cat a.conf; exit 1", null);

        release(Map.of("a.conf", "pw hunter22;"));

        assertThat(root.resolve("conf/a.conf")).doesNotExist();
        assertThat(source.config().rejectedUpdate().orElseThrow().reason())
                .isEqualTo("the check command exited with code 1: pw ***;");
    }

    @Test
    void filesInFolders_areCheckedAndSwitchedBesideUnmanagedFiles() throws IOException {
        Path folder = Files.createDirectories(root.resolve("conf/conf.d"));
        Files.writeString(folder.resolve("own.conf"), "mine");
        start("echo $(cat conf.d/*.conf) >> '" + root.resolve("checks") + "'", null);

        release(Map.of("conf.d/a.conf", "1", "x/y/b.conf", "1"));
        assertThat(folder.resolve("a.conf")).hasContent("1");
        release(Map.of("x/y/b.conf", "2"));

        assertThat(folder.toFile().list()).containsExactly("own.conf");
        assertThat(root.resolve("conf/x/y/b.conf")).hasContent("2");
        assertThat(root.resolve("checks")).hasContent("1mine\nmine");
    }

    @Test
    void folderThatIsALink_isNeverWrittenThrough() throws IOException {
        Path outside = Files.createDirectory(root.resolve("outside"));
        Files.createSymbolicLink(root.resolve("conf/conf.d"), outside);
        start(null, null);

        release(Map.of("conf.d/a.conf", "1"));

        assertThat(outside).isEmptyDirectory();
        assertThat(source.config().rejectedUpdate().orElseThrow().reason()).contains("symbolic link");
    }

    @Test
    void maskedSecret_isNeverWritten() {
        start(null, null);

        release(Map.of("a.conf", "password ••••••;"));

        assertThat(root.resolve("conf/a.conf")).doesNotExist();
    }

    @Test
    void locallyModifiedFile_isRepaired() throws IOException {
        FileAgent agent = start(null, null);
        release(Map.of("a.conf", "1", "b.conf", "1"));
        Files.writeString(root.resolve("conf/a.conf"), "2");
        Files.delete(root.resolve("conf/b.conf"));

        agent.repair();

        assertThat(root.resolve("conf/a.conf")).hasContent("1");
        assertThat(root.resolve("conf/b.conf")).hasContent("1");
    }

    private FileAgent start(@Nullable String check, @Nullable String reload) {
        var agent = new FileAgent(
                directory,
                new FileAgent.Commands(command("check", check), command("reload", reload), command("health", null)),
                line -> {});
        source.config().participate(agent);
        return agent;
    }

    private static ShellCommand command(String role, @Nullable String script) {
        return new ShellCommand(role, script, Duration.ofMinutes(1), line -> {});
    }

    private void release(Map<String, String> contents) {
        revision++;
        List<FileContent> files = new ArrayList<>();
        contents.forEach((name, content) -> files.add(new FileContent(
                name, "default", revision, revision, Digests.sha256(Bytes.utf8(content)), Bytes.utf8(content), null)));
        source.offer(new ConfigUpdate(revision, true, files, List.of()));
    }
}
