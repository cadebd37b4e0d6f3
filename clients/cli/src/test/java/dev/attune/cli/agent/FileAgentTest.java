package dev.attune.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.cli.process.ShellCommand;
import dev.attune.client.config.ConfigChange;
import dev.attune.client.config.ConfigSnapshot;
import dev.attune.client.config.InMemoryConfig;
import dev.attune.config.format.Document;
import dev.attune.model.Bytes;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Digests;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.FileLayer;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.KeyStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The agent on a real directory, with real shell commands, on a host that allows no mount namespace. */
@SuppressWarnings("NullAway.Init")
@Tag("full")
final class FileAgentTest {
    private static final InstanceSpec INSTANCE = InstanceSpec.of("i1", "prod", "web");
    private static final String RELOADED = "live delivered: reloaded the program";
    private static final String SECRET = "{sealed:1.k.web~abc}";
    private static final Map<String, String> REPLACED = Map.of(SECRET, "s3cret", "${db.yaml#host}", "db: 1");

    @TempDir
    Path root;

    private final InMemoryConfig source = new InMemoryConfig(INSTANCE, new ConfigUpdate(1, true, List.of(), List.of()));
    private final List<ManagedDirectory> directories = new ArrayList<>();
    private final Map<String, String> fileModes = new HashMap<>();
    private @Nullable String owner;
    private final Map<String, String> fileReloads = new HashMap<>();
    private Path conf;
    private @Nullable String jsonFile;
    private @Nullable String health;
    private @Nullable String listFiles;
    private List<String> excluded = List.of();
    private long revision = 1;

    @BeforeEach
    void createDirectory() throws IOException {
        conf = Files.createDirectory(root.resolve("conf"));
    }

    @AfterEach
    void close() throws IOException {
        source.close();
        for (ManagedDirectory each : directories) each.close();
    }

    @Test
    void files_areAddedAndRemoved_andOtherFilesStay() throws IOException {
        Files.writeString(conf.resolve("mime.types"), "mine");
        start("test -f mime.types", "echo $ATTUNE_CHANGED_FILES >> ../reloads");

        release(Map.of("a.conf", "1", "b.conf", "1"));
        release(Map.of("a.conf", "2"));

        assertThat(conf.toFile().list()).containsExactlyInAnyOrder(".attune", "a.conf", "mime.types");
        assertThat(conf.resolve("a.conf")).hasContent("2").matches(path -> !Files.isSymbolicLink(path));
        assertThat(root.resolve("reloads")).hasContent("a.conf b.conf\na.conf b.conf");
    }

    @Test
    void failedReload_restoresAFileThatExistedBeforeTheAgent() throws IOException {
        Files.writeString(conf.resolve("a.conf"), "by hand");
        start(null, "grep -q hand a.conf");

        release(Map.of("a.conf", "broken", "new/b.conf", "new"));

        assertThat(conf.resolve("a.conf")).hasContent("by hand");
        assertThat(conf.toFile().list()).containsExactlyInAnyOrder(".attune", "a.conf");
        assertThat(source.config().keyStatuses()).extracting(KeyStatus::effect).containsOnly(KeyStatus.Effect.FAILED);
    }

    @Test
    void failedCheck_isAVetoThatDoesNotQuoteASecret() throws IOException {
        start("cat a.conf; exit 1", null);

        release(Map.of("a.conf", "pw " + SECRET + ";"));

        assertThat(conf.resolve("a.conf")).doesNotExist();
        assertThat(rejection()).isEqualTo("the check command exited with code 1: pw ***;");
    }

    @Test
    void checkWithAbsolutePaths_runsAgainBeforeTheReload() throws IOException {
        start("! grep -r typo " + conf + " && cat $(cat main.conf)", "echo $ATTUNE_CHANGED_FILES >> ../reloads");
        release(Map.of("main.conf", "/dev/null"));

        release(Map.of("main.conf", conf + "/new.conf", "new.conf", "good"));
        release(Map.of("main.conf", conf + "/new.conf", "new.conf", "typo"));

        assertThat(conf.resolve("new.conf")).hasContent("good");
        assertThat(root.resolve("reloads")).hasContent("main.conf\nmain.conf new.conf");
        assertThat(source.config().keyStatuses()).anyMatch(status -> status.effect() == KeyStatus.Effect.FAILED);
    }

    @Test
    void brokenLiveFile_blocksNeitherAReleaseNorARepair() throws IOException {
        Files.writeString(conf.resolve("a.conf"), "typo");
        FileAgent agent = start("! grep typo " + conf + "/a.conf", null);
        release(Map.of("a.conf", "1", "b.conf", "1"));
        Files.writeString(conf.resolve("a.conf"), "typo");
        Files.delete(conf.resolve("b.conf"));

        assertThat(agent.maintain()).extracting(KeyStatus::key).containsExactly("a.conf", "b.conf");

        assertThat(conf.resolve("a.conf")).hasContent("1");
        assertThat(conf.resolve("b.conf")).hasContent("1");
        assertThat(agent.maintain()).isEmpty();
    }

    @Test
    void check_seesNewFilesBesideUnmanagedOnes_andThroughLinks() throws IOException {
        Files.writeString(Files.createDirectory(conf.resolve("available")).resolve("own"), "mine");
        Files.createSymbolicLink(
                Files.createDirectory(conf.resolve("enabled")).resolve("a"), conf.resolve("available/a"));
        start("cat available/own enabled/a; exit 1", null);

        release(Map.of("available/a", "new"));

        assertThat(rejection()).endsWith("minenew");
    }

    @Test
    void folderThatIsALink_isNeverWrittenThrough() throws IOException {
        Path outside = Files.createDirectory(root.resolve("outside"));
        Files.createSymbolicLink(conf.resolve("conf.d"), outside);
        start(null, null);

        release(Map.of("conf.d/a.conf", "1"));

        assertThat(outside).isEmptyDirectory();
        assertThat(rejection()).contains("symbolic link");
    }

    @Test
    void maskedSecret_isNeverWritten() throws IOException {
        start(null, null);

        release(Map.of("a.conf", "password " + SECRET + " ••••••;"));

        assertThat(conf.resolve("a.conf")).doesNotExist();
    }

    @Test
    void mode_isKeptOrGiven_andASecretIsPrivate() throws IOException {
        for (String name : List.of("kept.conf", "secret.conf", "plain", "leak")) create(name, "rw-r--r--");
        fileModes.put("*.sh", "0755");
        owner = Files.getOwner(conf).getName();
        start(null, null);

        release(Map.of(
                "kept.conf", "1",
                "new.conf", "1",
                "bin/run.sh", "1",
                "secret.conf", SECRET,
                "values.yaml", "user: a\npassword: '" + SECRET + "'\ncopy: ${password}",
                "plain.attune.mustache", "{{user}}",
                "leak.attune.mustache", "{{copy}}"));

        assertThat(List.of(mode("kept.conf"), mode("plain"), mode("new.conf"))).containsOnly("rw-r--r--");
        assertThat(List.of(mode("values.yaml"), mode("secret.conf"), mode("leak")))
                .containsOnly("rw-r-----");
        assertThat(mode("bin/run.sh")).isEqualTo("rwxr-xr-x");
        assertThat(conf.resolve("leak")).hasContent("s3cret");
        assertThat(conf.resolve(".attune/prod~web/original/kept.conf.bak")).hasContent("original");
    }

    @Test
    void newFile_withoutPublicNeighbors_isNotPublic() throws IOException {
        start(null, null);

        release(Map.of("a.conf", "1"));

        assertThat(mode("a.conf")).isEqualTo("rw-r-----");
    }

    @Test
    void rollback_bringsBackTheFileThatTheReleaseTookOver_whateverTheCheckSays() throws IOException {
        create("a.conf", "rw-r--r--");
        FileAgent agent = start("grep 1 a.conf", null);
        ConfigSnapshot before = source.config().snapshot();
        release(Map.of("a.conf", "1"));

        agent.revert(new ConfigChange(source.config().snapshot(), before));

        assertThat(conf.resolve("a.conf")).hasContent("original");
    }

    @Test
    void reloadCommands_runOnceEach_andOnlyForTheirFiles() throws IOException {
        fileReloads.put("*.map", "echo maps >> ../reloads");
        start(null, "echo all >> ../reloads");

        release(Map.of("a.conf", "1", "b.conf", "1", "c.map", "1"));
        release(Map.of("a.conf", "1", "b.conf", "1", "c.map", "2"));

        assertThat(root.resolve("reloads")).hasContent("all\nmaps\nmaps");
    }

    @Test
    void references_areResolved_andTheJsonFileHasMergedTypedKeys() throws IOException {
        jsonFile = "all.json";
        start(null, null);

        release(Map.of(
                "a.yaml", "db: ${db.yaml#host}\nhome: ${HOME}\nsize: 5\nzip: '7'\ntls: off\nhosts: [a]\nnone: []\n",
                "b.yaml", "size: 6\nhosts: [b, c]\npool: {url: '${db}/x'}\n"));

        assertThat(Document.read("a.yaml", Bytes.wrap(Files.readAllBytes(conf.resolve("a.yaml"))))
                        .keys())
                .containsEntry("db", "db: 1")
                .containsEntry("home", "${HOME}");
        assertThat(conf.resolve("all.json")).content().isEqualToIgnoringWhitespace("""
                        {"db": "db: 1", "home": "${HOME}", "size": 5, "zip": "7", "tls": "off",
                         "hosts": ["a"], "none": [], "pool": {"url": "db: 1/x"}}
                        """);
    }

    @Test
    void missingKey_rejectsTheRelease() throws IOException {
        start(null, null);
        release(Map.of("v.yaml", "port: 80", "a.conf.attune.mustache", "listen {{port}}"));

        release(Map.of("v.yaml", "prot: 80", "a.conf.attune.mustache", "listen {{port}}"));

        assertThat(rejection()).isEqualTo("a.conf.attune.mustache: line 1: no key port");
        assertThat(conf.resolve("a.conf")).hasContent("listen 80");
    }

    @Test
    void twoApplications_shareAFolder_butNotAFile() throws IOException {
        ManagedDirectory other = open("prod/other");
        DirectoryPlan plan = other.plan(Map.of("other.conf", new RenderedFile(Bytes.utf8("theirs"), false, "")));
        other.begin(plan);
        other.commit(plan);
        start(null, null);

        release(Map.of("a.conf", "1"));
        release(Map.of("a.conf", "1", "other.conf", "mine"));

        assertThat(conf.resolve("a.conf")).hasContent("1");
        assertThat(conf.resolve("other.conf")).hasContent("theirs");
        assertThat(rejection()).contains("belongs to prod/other");
    }

    @Test
    void crashDuringASwitch_isUndoneAtTheNextStart() throws IOException {
        create("a.conf", "rw-------");
        var file = new RenderedFile(Bytes.utf8("unchecked"), false, "");
        try (ManagedDirectory crashed = open("prod/web")) {
            crashed.begin(crashed.plan(Map.of("a.conf", file, "b.conf", file)));
        }

        open("prod/web");

        assertThat(conf.resolve("a.conf")).hasContent("original");
        assertThat(conf.resolve("b.conf")).doesNotExist();
    }

    @Test
    void retry_appliesAReleaseThatFailedOrWasRejected() throws IOException {
        start("cat a.conf && test -e " + root + "/valid", "test -e ../running || test ! -e a.conf");
        release(Map.of("a.conf", "one"));
        assertThat(source.config().rejectedUpdate()).isPresent();

        Files.createFile(root.resolve("valid"));
        source.config().retry();
        assertThat(source.config().rejectedUpdate()).isEmpty();
        assertThat(conf.resolve("a.conf")).doesNotExist();

        Files.createFile(root.resolve("running"));
        source.config().retry();
        assertThat(conf.resolve("a.conf")).hasContent("one");
        assertThat(source.config().keyStatuses()).extracting(KeyStatus::effect).containsOnly(KeyStatus.Effect.LIVE);
    }

    @Test
    void secretInAPublicFile_isRejectedUntilItsModeOrOwnerIsGiven() throws IOException {
        create("a.conf", "rw-r--r--");
        create("b.conf", "rw-r--r--");
        fileModes.put("b.conf", "0640");
        start(null, null);

        release(Map.of("b.conf", SECRET));
        release(Map.of("a.conf", SECRET, "b.conf", SECRET));

        assertThat(rejection()).contains("--file-owner 'a.conf=:GROUP'");
        assertThat(conf.resolve("a.conf")).hasContent("original");
        assertThat(conf.resolve("b.conf")).hasContent("s3cret");
    }

    @Test
    void programThatIsDown_getsTheFiles_andIsLiveOnlyWhenItIsBack() throws IOException {
        Path running = Files.createFile(root.resolve("running"));
        FileAgent agent = start("! grep typo a.yaml", "test -e ../running");
        release(Map.of("a.yaml", "n: 1"));
        Files.delete(running);

        release(Map.of("a.yaml", "n: 2"));
        assertThat(conf.resolve("a.yaml")).hasContent("n: 2");
        release(Map.of("a.yaml", "n: 3"));
        assertThat(status("n")).startsWith("restart_required the program is not running");
        assertThat(agent.maintain()).isEmpty();

        Files.createFile(running);
        agent.maintain().forEach(source.config()::reportFileStatus);
        assertThat(status("n")).isEqualTo(RELOADED);
    }

    @Test
    void releaseThatKillsAHealthyProgram_isUndone_butARepairStays() throws IOException {
        Files.createFile(root.resolve("running"));
        health = "test -e ../running";
        start(null, "! grep fatal a.conf || rm ../running");
        release(Map.of("a.conf", "one"));

        release(Map.of("a.conf", "fatal"));
        assertThat(conf.resolve("a.conf")).hasContent("one");
        assertThat(status("a.conf")).startsWith("failed");

        release(Map.of("a.conf", "repaired"));
        assertThat(conf.resolve("a.conf")).hasContent("repaired");
        assertThat(status("a.conf")).startsWith("restart_required");
    }

    @ParameterizedTest
    @CsvSource({"exit 1, failed", "rm ../running; exit 1, restart_required", "kill $$, restart_required"})
    void stoppingAgent_restoresTheFiles_andBlamesThemUnlessTheShutdownExplainsIt(String reload, String expected)
            throws IOException {
        Files.createFile(root.resolve("running"));
        health = "true";
        FileAgent agent = start(null, "if grep -q two a.conf; then " + reload + "; fi; test -e ../running");
        release(Map.of("a.conf", "one"));

        agent.markStopping();
        release(Map.of("a.conf", "two"));

        assertThat(conf.resolve("a.conf")).hasContent("one");
        assertThat(status("a.conf")).startsWith(expected);
    }

    @Test
    void pausedAgent_changesAndRejectsNothing_andCatchesUp() throws IOException {
        FileAgent agent = start("! grep typo a.conf", "true");
        release(Map.of("a.conf", "one"));
        Path pause = Files.createFile(conf.resolve(".attune/paused"));
        Files.writeString(conf.resolve("a.conf"), "by hand");

        assertThat(agent.maintain()).extracting(KeyStatus::effect).containsExactly(KeyStatus.Effect.OVERRIDDEN);
        release(Map.of("a.conf", "typo"));
        assertThat(source.config().rejectedUpdate()).isEmpty();
        assertThat(agent.findAbstention()).isPresent();
        release(Map.of("a.conf", "two"));
        assertThat(conf.resolve("a.conf")).hasContent("by hand");
        assertThat(status("a.conf")).isEqualTo("overridden the agent is paused on this host");

        Files.delete(pause);
        agent.maintain().forEach(source.config()::reportFileStatus);
        assertThat(conf.resolve("a.conf")).hasContent("two");
        assertThat(status("a.conf")).isEqualTo(RELOADED);
    }

    @Test
    void keyInTwoFiles_isOverriddenOnlyIfATemplateMergesThem() throws IOException {
        start(null, "true");
        release(Map.of("a.yml", "port: 1", "t.attune.mustache", "{{port}}"));
        release(Map.of("a.yml", "port: 1", "t.attune.mustache", "{{port}}", "b.yml", "port: 2"));
        assertThat(status("port")).startsWith("overridden");

        release(Map.of("c.yml", "rule: 1"));
        release(Map.of("c.yml", "rule: 1", "d.yml", "rule: 2"));
        assertThat(source.config().keyStatuses())
                .filteredOn(each -> each.key().equals("rule"))
                .extracting(KeyStatus::detail)
                .containsOnly("delivered: reloaded the program");
    }

    @Test
    void keyThatReachesNoFile_isNotRead() throws IOException {
        excluded = List.of("v.yaml");
        FileAgent agent = start(null, "true");
        String template = "{{url}} {{extra?}}";
        release(Map.of("v.yaml", "url: ${host}/x\nhost: a\nextra: 1", "a.attune.mustache", template));

        release(Map.of("v.yaml", "url: ${host}/x\nhost: b\nhots: c", "a.attune.mustache", template));

        assertThat(List.of(status("host"), status("extra"))).containsOnly(RELOADED);
        assertThat(status("hots")).startsWith("not_read");
        assertThat(agent.usedKeys()).contains("url", "host").doesNotContain("hots");
    }

    @Test
    void preset_confirmsOnlyTheFilesThatItsProgramReads() throws IOException {
        listFiles = "printf '%s\\n%s\\t%s\\n' $ATTUNE_DIR/a $ATTUNE_DIR/b.conf 'c overrides n' > $ATTUNE_REPORT";
        fileReloads.put("own.conf", "true");
        start(null, "true");
        release(Map.of("other.yaml", "gone: 1"));

        release(Map.of(
                "a.attune.mustache", "{{n}}", "v.yaml", "n: 1", "other.yaml", "m: 1", "b.conf", "1", "own.conf", "1"));

        assertThat(List.of(status("n"), status("own.conf"))).containsOnly(RELOADED);
        assertThat(List.of(status("m"), status("gone")))
                .containsOnly("unknown written, but the configuration of the program does not name this file");
        assertThat(status("b.conf")).isEqualTo("overridden c overrides n");
    }

    @Test
    void hostWhoseCurrentFilesFailTheCheck_abstains_andCatchesUpAfterItsRepair() throws IOException {
        Path certificate = Files.createFile(root.resolve("certificate"));
        FileAgent agent = start("mktemp -u; test -e " + certificate + " && grep -q good $ATTUNE_CHANGED_FILES", "true");
        release(Map.of("a.conf", "good"));
        release(Map.of("a.conf", "good", "new.conf", "typo"));
        assertThat(source.config().rejectedUpdate()).isPresent();

        Files.delete(certificate);
        release(Map.of("a.conf", "good too"));
        assertThat(source.config().rejectedUpdate()).isEmpty();
        assertThat(agent.findAbstention()).isPresent();
        assertThat(agent.maintain()).isEmpty();
        assertThat(conf.resolve("a.conf")).hasContent("good");
        assertThat(status("a.conf")).startsWith("overridden the current files of this host fail the check too");

        Files.createFile(certificate);
        agent.maintain().forEach(source.config()::reportFileStatus);
        assertThat(conf.resolve("a.conf")).hasContent("good too");
        assertThat(status("a.conf")).isEqualTo(RELOADED);
    }

    @Test
    void checkThatThrows_isQuotedWithoutItsStackTrace() throws IOException {
        start(
                "test -e a.conf || exit 0; printf 'a.js:4\\n  throw e;\\n  ^\\n\\nError: no size\\n    at f (a.js:4)\\n    at g (a.js:7)\\n\\nNode.js v18'; exit 1",
                null);
        release(Map.of("a.conf", "one"));
        assertThat(rejection()).isEqualTo("the check command exited with code 1: Error: no size");
    }

    @Test
    void dryRun_rendersTemplates_andWritesNothing() throws IOException {
        excluded = List.of("v.yaml");
        FileAgent agent = start(null, null);
        release(Map.of("a.attune.mustache", "{{port}}", "v.yaml", "port: 1"));

        assertThat(dryRun(agent, "{{prot}}", "port: 1")).contains("no key prot");
        assertThat(dryRun(agent, "{{port}}", "port: 2\nhost: h")).contains("port LIVE NONE", "host NOT_READ NOT_READ");
        assertThat(conf.resolve("a")).hasContent("1");
    }

    @Test
    void dryRun_runsTheCheckCommandOnlyIfAllowed() throws IOException {
        FileAgent agent = start("cat a >> " + root.resolve("seen") + "; ! grep typo a", null);
        release(Map.of("a.attune.mustache", "{{port}}", "v.yaml", "port: 1"));

        assertThat(dryRun(agent, "{{port}}", "port: typo")).contains("port UNKNOWN UNCHECKED");
        assertThat(root.resolve("seen")).content().doesNotContain("typo");

        agent.checkDryRuns();
        assertThat(dryRun(agent, "{{port}}", "port: typo")).isEqualTo("the check command exited with code 1: typo");
        assertThat(dryRun(agent, "{{port}}", "port: 2")).doesNotContain("exited");
        assertThat(conf.resolve("a")).hasContent("1");
    }

    /** Returns the rejection, or else the forecast. */
    private String dryRun(FileAgent agent, String template, String values) {
        List<FileContent> files = List.of(deliver("a.attune.mustache", template), deliver("v.yaml", values));
        try (var proposed = new InMemoryConfig(INSTANCE, new ConfigUpdate(revision, true, files, List.of()))) {
            var change = new ConfigChange(
                    source.config().snapshot(), proposed.config().snapshot());
            return agent.findDryRunGuard(change)
                    .orElseThrow()
                    .veto(change)
                    .orElseGet(() -> agent.forecast(change).stream()
                            .map(each ->
                                    each.status().key() + " " + each.status().effect() + " " + each.warning())
                            .toList()
                            .toString());
        }
    }

    private String status(String key) {
        return source.config().keyStatuses().stream()
                .filter(each -> each.key().equals(key))
                .map(each -> each.effect().label() + " " + each.detail())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void retries_backOff() {
        var schedule = new RetrySchedule(4);

        assertThat(IntStream.range(0, 16).filter(period -> schedule.isDue(7)).toArray())
                .containsExactly(1, 3, 7, 11, 15);
    }

    private ManagedDirectory open(String application) throws IOException {
        var rules = new OwnershipRules(null, fileModes, owner, Map.of());
        directories.add(new ManagedDirectory(conf, application, rules, line -> {}));
        return directories.get(directories.size() - 1);
    }

    private FileAgent start(@Nullable String check, @Nullable String reload) throws IOException {
        ManagedDirectory directory = open("prod/web");
        var agent = new FileAgent(
                new FileRenderer(INSTANCE, List.of(), excluded, jsonFile),
                directory,
                new ReleaseChecker(directory, command("check", check), List.of("false"), line -> {}),
                new ServiceReloader(
                        directory,
                        new FileRules<>("reload", reload, fileReloads, (option, script) -> command("reload", script)),
                        new ServiceReloader.Probes(
                                "the program",
                                command("status", null),
                                command("health", health),
                                command("status", null),
                                command("status", listFiles)),
                        Duration.ZERO),
                line -> {});
        source.config().participate(agent);
        return agent;
    }

    private static ShellCommand command(String role, @Nullable String script) {
        return new ShellCommand(role, script, Duration.ofSeconds(role.equals("health") ? 2 : 60), line -> {});
    }

    private void create(String name, String mode) throws IOException {
        Files.setPosixFilePermissions(
                Files.writeString(conf.resolve(name), "original"), PosixFilePermissions.fromString(mode));
    }

    private String mode(String name) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(conf.resolve(name)));
    }

    private String rejection() {
        return source.config().rejectedUpdate().orElseThrow().reason();
    }

    private void release(Map<String, String> contents) {
        revision++;
        List<FileContent> files = new ArrayList<>();
        contents.forEach((name, content) -> files.add(deliver(name, content)));
        source.offer(new ConfigUpdate(revision, true, files, List.of()));
    }

    /** Returns a file as a node sends it. */
    private FileContent deliver(String name, String content) {
        Map<String, String> keys = Document.read(name, Bytes.utf8(content)).keys();
        Map<String, String> replaced = new HashMap<>(REPLACED);
        replaced.keySet().removeIf(piece -> !content.contains(piece));
        var layer = new FileLayer(
                new Coordinate("prod", "web", "default", name), revision, Bytes.utf8(content), keys, replaced, false);
        Bytes text = Bytes.utf8(keys == null ? content.replace(SECRET, "s3cret") : content);
        return new FileContent(name, "default", revision, revision, Digests.sha256(text), text, keys, List.of(layer));
    }
}
