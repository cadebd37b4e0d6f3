package dev.attune.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.harness.junit.Needs;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.ProcessResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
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
    void anyLocaleWithoutCharactersOfItsOwn_readsArgumentsAsUtf8() throws Exception {
        assertThat(characters(Map.of())).isEqualTo("UTF-8");
        assertThat(characters(Map.of("LANG", "C"))).isEqualTo("UTF-8");
        assertThat(characters(Map.of("LC_ALL", "POSIX"))).isEqualTo("UTF-8");
        assertThat(characters(Map.of("LANG", "xx_YY.UTF-8"))).isEqualTo("UTF-8");
        assertThat(characters(Map.of("LANG", "C.UTF-8", "LC_CTYPE", "none"))).isEqualTo("UTF-8");
    }

    /** Runs the launcher with this PATH and no JAVA_HOME, over a JVM that prints its arguments and writes a cache. */
    private String startWithPath(String path, Map<String, String> variables, String command) throws Exception {
        writeScript(folder.resolve("jdk/bin/java"), """
                case $* in *AOTMode=record*) echo "run $JAVA_TOOL_OPTIONS" >> "$0.trainings"; [ ! -p "$0.gate" ] || cat "$0.gate" ;; esac
                case $* in
                  -XshowSettings:*) echo "    java.home = ${0%/bin/java}" >&2 ;;
                  *AOTMode=create*) echo classes > cache ;;
                  -XX:+PrintFlagsFinal*) echo "   size_t MaxHeapSize   = $((${2#*=} * 40000000))" ;;
                  *) echo "$@" ;;
                esac""");
        ProcessResult result = launcher(folder, command)
                .environment(Map.of("PATH", path, "ATTUNE_CACHE", folder + "/cache", "ATTUNE_WAIT_FOR_CACHE", "1"))
                .environment(variables)
                .run();
        assertThat(result.code()).as(result.text()).isZero();
        return result.text();
    }

    /** Replaces the file atomically, because a training in the background cannot run a script that is being written. */
    private static void writeScript(Path file, String body) throws IOException {
        Files.createDirectories(file.getParent());
        Path next = Files.writeString(Path.of(file + ".next"), "#!/bin/sh\n" + body + "\n");
        Files.setPosixFilePermissions(next, PosixFilePermissions.fromString("rwx------"));
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private String pathWithJdk() {
        return folder + "/jdk/bin:/usr/bin:/bin";
    }

    @Test
    void javaShim_onASystemWithoutTimeout_startsWithACache() throws Exception {
        Path tools = folder.resolve("tools");
        writeScript(tools.resolve("java"), "exec " + folder + "/jdk/bin/java \"$@\"");
        for (String tool :
                "dirname readlink sed cat cksum cut stat mkdir nice mv rm uname getconf env locale".split(" "))
            writeScript(tools.resolve(tool), "PATH=/usr/bin:/bin exec " + tool + " \"$@\"");

        assertThat(startWithPath(tools.toString(), Map.of(), "list"))
                .contains("-XX:AOTCache=", "dev.attune.cli.AttuneCli list");
    }

    private String list(String... variable) throws Exception {
        return startWithPath(pathWithJdk(), variable.length == 0 ? Map.of() : Map.of(variable[0], variable[1]), "list");
    }

    private List<Path> listCaches() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("cache"))) {
            return files.filter(each -> each.toString().endsWith(".aot")).toList();
        }
    }

    private List<String> listTrainings() throws IOException {
        return Files.readAllLines(folder.resolve("jdk/bin/java.trainings"));
    }

    @Test
    void commandsDuringTheTraining_neitherWaitNorTrainAgain() throws Exception {
        Path gate = folder.resolve("jdk/bin/java.gate");
        ProcessLauncher.of("mkfifo", gate.toString()).runOrFail();

        for (int i = 0; i < 3; i++)
            assertThat(list("ATTUNE_WAIT_FOR_CACHE", ""))
                    .contains("AttuneCli list")
                    .doesNotContain("AOTCache");
        Path cache = listCaches().getFirst();
        // Opening a pipe waits for its reader, and only a process can be given a timeout for that.
        ProcessLauncher.of("tee", gate.toString()).runOrFail();
        await().atMost(Duration.ofMinutes(1)).until(() -> Files.notExists(Path.of(cache + ".training")));

        assertThat(list()).contains("-XX:AOTCache=" + cache);
        assertThat(listTrainings()).hasSize(1);
    }

    @Test
    void upgradeInPlace_replacesTheCache() throws Exception {
        list();
        Path old = listCaches().getFirst();

        Files.writeString(folder.resolve("lib/launcher/version"), "attune 2\n");

        assertThat(list()).contains("AOTCache").doesNotContain(old.toString());
        assertThat(listCaches()).hasSize(1);
    }

    @Test
    void sameJarsOnAnotherFileSystem_keepTheCache() throws Exception {
        Path jar = Files.writeString(folder.resolve("lib/a.jar"), "a");
        String before = list();

        // The link count of a file, the number of blocks, and the size and time of a folder.
        Files.createLink(folder.resolve("link"), jar);
        Files.createDirectory(folder.resolve("lib/launcher/folder"));
        Files.setLastModifiedTime(folder.resolve("lib/launcher"), FileTime.fromMillis(0));
        Files.setPosixFilePermissions(jar, PosixFilePermissions.fromString("r--------"));

        assertThat(list("TZ", "Asia/Tokyo")).contains("AOTCache").isEqualTo(before);
        assertThat(listTrainings()).hasSize(1);
    }

    @Test
    void jarOfAnotherSizeOrTime_replacesTheCache() throws Exception {
        Path jar = folder.resolve("lib/a.jar");
        Files.setLastModifiedTime(Files.writeString(jar, "a"), FileTime.fromMillis(0));
        list();
        Files.setLastModifiedTime(Files.writeString(jar, "b"), FileTime.fromMillis(1000));
        list();
        Files.setLastModifiedTime(Files.writeString(jar, "bc"), FileTime.fromMillis(1000));
        list();

        assertThat(listTrainings()).hasSize(3);
        assertThat(listCaches()).hasSize(1);
    }

    /** The JVM expands a wildcard in the order of the file system, and ignores a cache that was written for another order. */
    @Test
    void classPathOfANode_listsItsJarsInOneOrder() throws Exception {
        for (String name : List.of("b", "C", "a")) Files.createFile(folder.resolve("lib/" + name + ".jar"));

        assertThat(startWithPath(pathWithJdk(), Map.of(), "server"))
                .contains("-cp LIB/C.jar:LIB/a.jar:LIB/b.jar ".replace("LIB", folder.toRealPath() + "/lib"));
    }

    @Test
    void cacheOfARealJvm_hasNoMachineCode() throws Exception {
        packProgram();

        assertThat(runProgram(System.getProperty("java.home"), "-Xlog:aot+codecache*"))
                .contains("AOT Code Cache is empty", "CliTraining source: shared objects file", "sum: 999999000000");
    }

    @Test
    @OnlyInLongRun
    @Needs("qemu-x86_64")
    @EnabledOnOs(value = OS.LINUX, architectures = "amd64")
    void cacheOfARealJvm_worksOnAProcessorWithoutAvx() throws Exception {
        String jdk = System.getProperty("java.home");
        packProgram();
        runProgram(jdk, "");
        Files.copy(Path.of(jdk, "release"), folder.resolve("jdk/release"), StandardCopyOption.REPLACE_EXISTING);
        writeScript(folder.resolve("jdk/bin/java"), "exec qemu-x86_64 -cpu Nehalem " + jdk + "/bin/java \"$@\"");

        assertThat(runProgram(folder + "/jdk", ""))
                .contains("CliTraining source: shared objects file", "sum: 999999000000");
    }

    /** Replaces the CLI's training by a program that passes a double from interpreted to compiled code. */
    private void packProgram() throws Exception {
        Files.writeString(folder.resolve("CliTraining.java"), """
                package dev.attune.cli;
                class CliTraining {
                    static double twice(double value) { return 2 * value; }
                    public static void main(String[] arguments) {
                        double sum = 0;
                        for (int i = 0; i < 1_000_000; i++) sum += twice(i);
                        System.out.println("sum: " + (long) sum);
                    }
                }""");
        runTool("javac", "-proc:none", "-d", folder + "/classes", folder + "/CliTraining.java");
        runTool("jar", "cf", folder + "/lib/a.jar", "-C", folder + "/classes", ".");
    }

    private static void runTool(String name, String... arguments) {
        assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }

    /** Returns the output with the source of each class. The JVM takes the first main class on its command line. */
    private String runProgram(String jdk, String options) throws Exception {
        return launcher(folder, "list")
                .in(folder)
                .environment(Map.of("JAVA_HOME", jdk, "ATTUNE_CACHE", folder + "/cache", "ATTUNE_WAIT_FOR_CACHE", "1"))
                .environment(
                        "ATTUNE_JAVA_OPTS",
                        options + " -Xlog:class+load -cp " + folder + "/lib/a.jar dev.attune.cli.CliTraining")
                .runOrFail();
    }

    @Test
    void distributionThatWasMoved_getsACacheOfItsOwn(@TempDir Path other) throws Exception {
        list();
        folder = Files.move(folder, other.resolve("moved"));

        list();

        assertThat(listCaches()).hasSize(2);
    }

    @Test
    void cacheThatCannotBeWritten_isDoneWithout() throws Exception {
        // Permissions would not stop root.
        Files.writeString(folder.resolve("cache"), "");

        assertThat(list().lines())
                .singleElement()
                .asString()
                .doesNotContain("AOTCache")
                .endsWith("AttuneCli list");
    }

    @Test
    @Needs(Needs.ROOT)
    void cacheOfAnotherUser_isNotLoaded() throws Exception {
        list();
        Path cache = listCaches().getFirst();
        for (Path each : List.of(cache, cache.getParent())) {
            Files.setAttribute(each, "unix:uid", 4242);
            assertThat(list()).doesNotContain("AOTCache");
            Files.setAttribute(each, "unix:uid", 0);
            assertThat(list()).contains("AOTCache");
        }
    }

    @Test
    void usersOptions_reachNoTraining_andTheirOwnArchiveReplacesTheCache() throws Exception {
        assertThat(list("JAVA_TOOL_OPTIONS", "-Dpassword=1")).contains("AOTCache");
        assertThat(listTrainings()).containsExactly("run ");

        for (String option : List.of("-Xshare:off", "-XX:SharedArchiveFile=own.jsa"))
            assertThat(list("JAVA_TOOL_OPTIONS", option)).doesNotContain("AOTCache");
    }

    @Test
    void failedTraining_isRepeatedAfterAnHour() throws Exception {
        list();
        Path cache = Files.writeString(listCaches().getFirst(), "");
        assertThat(list()).doesNotContain("AOTCache");

        Files.setLastModifiedTime(cache, FileTime.fromMillis(0));

        assertThat(list()).contains("AOTCache");
    }

    @Test
    void version_needsNoJvm() throws Exception {
        Files.writeString(folder.resolve("lib/launcher/version"), "Picked up JAVA_TOOL_OPTIONS: -Da\nattune 2\n");

        assertThat(startWithPath(pathWithJdk(), Map.of(), "--version")).isEqualToIgnoringNewLines("attune 2");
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
    void nodeInTheProcessOfTheCli_hasTheUsualLocaleData() throws Exception {
        assertThat(startWithPath(pathWithJdk(), Map.of(), "list")).doesNotContain("providers=CLDR");
        assertThat(startWithPath(pathWithJdk(), Map.of(), "--timeout=5 server"))
                .containsSubsequence("-Djava.locale.providers=SPI", "-Djava.locale.providers=CLDR");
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
    void collectorInJavaOptions_replacesG1AndItsOptions() throws Exception {
        assertThat(startWithPath(pathWithJdk(), Map.of(), "server")).contains("UseG1GC", "MaxGCPauseMillis");
        assertThat(startWithPath(pathWithJdk(), Map.of("ATTUNE_JAVA_OPTS", "-XX:+UseSerialGC"), "server"))
                .contains("UseSerialGC")
                .doesNotContain("UseG1GC", "MaxGCPauseMillis");
    }
}
