package dev.attune.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.ProcessResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The {@code attune} script, over a JVM that only says which characters it would read its arguments as. */
@EnabledOnOs(OS.LINUX)
@Tag("full")
final class LauncherTest {
    @TempDir
    Path folder = Path.of("");

    @BeforeEach
    void unpack() throws Exception {
        ProcessLauncher.of("cp", "-r", "../../dist/src/launcher/.", folder.toString())
                .runOrFail();
        Path java = Files.createDirectories(folder.resolve("jdk/bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\nexec locale charmap\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        Files.writeString(folder.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
    }

    private static ProcessLauncher launcher(Path home, String command) {
        return ProcessLauncher.of("/bin/bash", home.resolve("bin/attune").toString(), command)
                .cleanEnvironment()
                .environment("PATH", "/usr/bin:/bin");
    }

    private String characters(Map<String, String> locale) throws IOException, InterruptedException {
        return launcher(folder, "list")
                .environment(locale)
                .environment("JAVA_HOME", folder.resolve("jdk").toString())
                .environment("ATTUNE_NO_CDS", "1")
                .runOrFail()
                .strip();
    }

    @Test
    void distributionThatWasMoved_getsAnArchiveOfItsOwn(@TempDir Path other) throws Exception {
        Path cache = other.resolve("cache");
        startWithArchive(folder, cache);
        startWithArchive(folder, cache);

        startWithArchive(Files.move(folder, other.resolve("moved")), cache);

        try (Stream<Path> archives = Files.list(cache)) {
            assertThat(archives).hasSize(2);
        }
    }

    private static void startWithArchive(Path home, Path cache) throws IOException, InterruptedException {
        launcher(home, "list")
                .environment("JAVA_HOME", home.resolve("jdk").toString())
                .environment("ATTUNE_CACHE", cache.toString())
                .runOrFail();
    }

    @Test
    void anyLocaleWithoutCharactersOfItsOwn_readsArgumentsAsUtf8() throws Exception {
        assertThat(characters(Map.of())).isEqualTo("UTF-8");
        assertThat(characters(Map.of("LANG", "C"))).isEqualTo("UTF-8");
        assertThat(characters(Map.of("LC_ALL", "POSIX"))).isEqualTo("UTF-8");
        assertThat(characters(Map.of("LANG", "xx_YY.UTF-8"))).isEqualTo("UTF-8");
        assertThat(characters(Map.of("LANG", "C.UTF-8", "LC_CTYPE", "none"))).isEqualTo("UTF-8");
    }

    /** Runs the launcher with this PATH and no JAVA_HOME, over a JVM that prints its arguments and writes an archive. */
    private String startWithPath(String path, Map<String, String> variables, String command) throws Exception {
        writeScript(folder.resolve("jdk/bin/java"), """
                case $1 in
                  -XshowSettings:*) echo "    java.home = ${0%/bin/java}" >&2 ;;
                  -XX:ArchiveClassesAtExit=*) echo classes > "${1#*=}" ;;
                  -XX:+PrintFlagsFinal) echo "   size_t MaxHeapSize   = $((${2#*=} * 40000000))" ;;
                  *) echo "$@" ;;
                esac""");
        ProcessResult result = launcher(folder, command)
                .environment(Map.of("PATH", path, "ATTUNE_CACHE", folder + "/cache"))
                .environment(variables)
                .run();
        assertThat(result.code()).as(result.text()).isZero();
        return result.text();
    }

    private static void writeScript(Path file, String body) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\n" + body + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private String pathWithJdk() {
        return folder + "/jdk/bin:/usr/bin:/bin";
    }

    @Test
    void javaShim_onASystemWithoutTimeoutAndFlock_startsWithAnArchive() throws Exception {
        Path tools = folder.resolve("tools");
        writeScript(tools.resolve("java"), "exec " + folder + "/jdk/bin/java \"$@\"");
        for (String tool :
                "dirname readlink sed cat cksum cut ls mkdir mktemp mv rm uname getconf env locale".split(" "))
            writeScript(tools.resolve(tool), "PATH=/usr/bin:/bin exec " + tool + " \"$@\"");

        assertThat(startWithPath(tools.toString(), Map.of(), "list"))
                .contains("-XX:SharedArchiveFile=", "dev.attune.cli.AttuneCli list");
    }

    @Test
    void cacheThatCannotBeWritten_isDoneWithout() throws Exception {
        startWithPath(pathWithJdk(), Map.of(), "list");
        try (Stream<Path> caches = Files.list(folder.resolve("cache"))) {
            Path cache = caches.findFirst().orElseThrow();
            Files.delete(cache.resolve("client.jsa"));
            // Permissions would not stop root.
            Files.deleteIfExists(cache.resolve(".lock"));
            Files.createDirectory(cache.resolve(".lock"));
        }

        assertThat(startWithPath(pathWithJdk(), Map.of(), "list"))
                .doesNotContain("-XX:SharedArchiveFile=", ".lock")
                .contains("dev.attune.cli.AttuneCli list");
    }

    @Test
    void cliThatRunsOutOfMemory_hasItsOwnExitCode() throws Exception {
        // The JVM takes the first main class on its command line.
        String options = "-cp " + System.getProperty("java.class.path") + " " + HeapFiller.class.getName();
        ProcessResult result = launcher(folder, "list")
                .environment("JAVA_HOME", System.getProperty("java.home"))
                .environment(Map.of("ATTUNE_NO_CDS", "1", "ATTUNE_JAVA_OPTS", options))
                .run();

        assertThat(result.code()).as(result.text()).isEqualTo(137);
        assertThat(result.text()).contains("OutOfMemoryError");
        assertThat(result.out()).isEmpty();
    }

    @Test
    void usr2_isForwardedToTheJvmOnlyOnLinux() throws Exception {
        // The launcher installs its traps after it has started the JVM. WINCH is harmless until then.
        // Bash drops one of two signals that are pending together, so each is delivered before the next is sent.
        writeScript(folder.resolve("jdk/bin/java"), """
                trap 'ready=1' WINCH
                trap 'echo forwarded' USR2
                send() { kill -$1 $PPID; while grep -q '^ShdPnd:.*[1-9a-f]' /proc/$PPID/status; do sleep 0.1; done; sleep 0.2; }
                await() { ready=; until [ -n "$ready" ]; do send WINCH; done; }
                await; await; send USR2; await; await""");
        for (String system : List.of("linux-gnu", "darwin23"))
            assertThat(launcher(folder, "exec")
                            .environment(Map.of("JAVA_HOME", folder + "/jdk", "ATTUNE_NO_CDS", "1", "OSTYPE", system))
                            .run()
                            .text()
                            .strip())
                    .isEqualTo(system.startsWith("linux") ? "forwarded" : "attune: SIGUSR2 is forwarded only on Linux");
    }

    static final class HeapFiller {
        private HeapFiller() {}

        public static void main(String[] arguments) {
            System.out.println(new byte[1 << 30].length);
        }
    }

    @Test
    void heap_isASizeOrAShareOfMemory() throws Exception {
        assertThat(startWithPath(pathWithJdk(), Map.of(), "server")).contains("-Xmx512m");
        assertThat(startWithPath(pathWithJdk(), Map.of("ATTUNE_HEAP", "50%"), "server"))
                .contains("-XX:MaxRAMPercentage=50")
                .doesNotContain("-Xmx");
    }

    @Test
    void classPathOfTheCli_hasItsLibrariesButNotThoseOfANode() throws Exception {
        List<String> own = Stream.of(System.getProperty("java.class.path").split(":"))
                .filter(each -> each.endsWith(".jar"))
                .map(each -> each.substring(each.lastIndexOf('/')))
                .toList();
        for (String jar : own) Files.writeString(folder.resolve("lib" + jar), "");
        Files.writeString(folder.resolve("lib/netty-common-1.jar"), "");

        assertThat(startWithPath(pathWithJdk(), Map.of(), "list")).contains(own).doesNotContain("netty-common");
    }

    @Test
    void smallHeap_getsASmallYoungGeneration() throws Exception {
        assertThat(startWithPath(pathWithJdk(), Map.of("ATTUNE_HEAP", "128M"), "server"))
                .contains("-Xmn12m");
        assertThat(startWithPath(pathWithJdk(), Map.of("ATTUNE_HEAP", "2g"), "server"))
                .doesNotContain("-Xmn");
    }

    @Test
    void everyHeapButASmallOne_getsAConcurrentCollector() throws Exception {
        for (String heap : List.of("128m", "255M", "2%"))
            assertThat(startWithPath(pathWithJdk(), Map.of("ATTUNE_HEAP", heap), "server"))
                    .contains("UseSerialGC");
        for (String heap : List.of("256m", "512M", "1G", "75%"))
            assertThat(startWithPath(pathWithJdk(), Map.of("ATTUNE_HEAP", heap), "server"))
                    .contains("UseG1GC")
                    .doesNotContain("UseSerialGC");
    }

    @Test
    void pauseGoalInAVariableOfTheJvm_isNotOverridden() throws Exception {
        assertThat(startWithPath(pathWithJdk(), Map.of("ATTUNE_HEAP", "2g"), "server"))
                .contains("MaxGCPauseMillis");
        assertThat(startWithPath(
                        pathWithJdk(),
                        Map.of("ATTUNE_HEAP", "2g", "JAVA_TOOL_OPTIONS", "-XX:MaxGCPauseMillis=20"),
                        "server"))
                .contains("GCTimeRatio")
                .doesNotContain("MaxGCPauseMillis");
    }

    @Test
    void oneFreeRatio_replacesBoth() throws Exception {
        for (String heap : List.of("128m", "2g"))
            assertThat(startWithPath(
                            pathWithJdk(),
                            Map.of("ATTUNE_HEAP", heap, "ATTUNE_JAVA_OPTS", "-XX:MaxHeapFreeRatio=40"),
                            "server"))
                    .contains("MaxHeapFreeRatio=40")
                    .doesNotContain("MinHeapFreeRatio");
    }

    @Test
    void collectorInAVariableOfTheJvm_isTheOnlyOne() throws Exception {
        for (String variable : List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"))
            for (String command : List.of("server", "list", "simulate"))
                assertThat(startWithPath(pathWithJdk(), Map.of(variable, "-Xss1m -XX:+UseZGC"), command))
                        .doesNotContain("UseSerialGC", "UseG1GC", "UseParallelGC");
    }

    @Test
    void collectorInAFileOfOptions_isTheOnlyOne() throws Exception {
        Path arguments = Files.writeString(
                folder.resolve("my arguments"), "# It's not -XX:+UseZGC\r\n\"-XX:+UseParallelGC\" # -XX:+UseZGC\r\n");
        Path flags = Files.writeString(folder.resolve("flags"), "+UseParallelGC");
        Path options = Files.writeString(folder.resolve("options"), "-Xss1m -XX:Flags=" + flags);
        Path nested = Files.writeString(folder.resolve("nested"), "-XX:VMOptionsFile=" + options);

        for (var variable : List.of(
                Map.of("JDK_JAVA_OPTIONS", "'@" + arguments + "'"),
                Map.of("ATTUNE_JAVA_OPTS", "-Dname=o'hara @" + nested)))
            for (String command : List.of("server", "list"))
                assertThat(startWithPath(pathWithJdk(), variable, command))
                        .contains("UseParallelGC")
                        .doesNotContain("UseSerialGC", "UseG1GC", "UseZGC");
    }

    @Test
    void fileOfOptions_thatIsMissingOrNamesItself_isLeftToTheJvm() throws Exception {
        Path loop = Files.writeString(folder.resolve("loop"), "@" + folder.resolve("loop"));

        assertThat(startWithPath(pathWithJdk(), Map.of("ATTUNE_JAVA_OPTS", "@missing @" + loop), "server"))
                .contains("UseG1GC", "@missing");
    }

    @Test
    void exec_reservesAllButSystemPropertiesForItsProgram() throws Exception {
        writeScript(folder.resolve("jdk/bin/java"), "exec printenv JAVA_TOOL_OPTIONS ATTUNE_PROGRAM_JAVA_TOOL_OPTIONS");
        String options =
                " -XX:+UseG1GC -Dstore='a -Xb' -javaagent:\"a -Db.jar\" -Dcom.sun.management.jmxremote.port=1 -Dc=*";

        assertThat(launcher(folder, "exec")
                        .environment(Map.of("JAVA_HOME", folder + "/jdk", "ATTUNE_NO_CDS", "1"))
                        .environment("JAVA_TOOL_OPTIONS", options)
                        .runOrFail()
                        .lines())
                .containsExactly("-Dstore='a -Xb' -Dc=*", options);
    }

    @Test
    void failedTraining_isRepeatedAfterADay() throws Exception {
        startWithPath(pathWithJdk(), Map.of(), "list");
        Path archive;
        try (Stream<Path> caches = Files.list(folder.resolve("cache"))) {
            archive = Files.writeString(caches.findFirst().orElseThrow().resolve("client.jsa"), "");
        }
        assertThat(startWithPath(pathWithJdk(), Map.of(), "list")).doesNotContain("SharedArchiveFile");

        Files.setLastModifiedTime(archive, FileTime.fromMillis(0));

        assertThat(startWithPath(pathWithJdk(), Map.of(), "list")).contains("SharedArchiveFile");
    }

    @Test
    void collectorInJavaOptions_replacesG1AndItsOptions() throws Exception {
        assertThat(startWithPath(pathWithJdk(), Map.of(), "server")).contains("UseG1GC", "MaxGCPauseMillis");
        assertThat(startWithPath(pathWithJdk(), Map.of("ATTUNE_JAVA_OPTS", "-XX:+UseSerialGC"), "server"))
                .contains("UseSerialGC")
                .doesNotContain("UseG1GC", "MaxGCPauseMillis");
    }
}
