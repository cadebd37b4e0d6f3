package dev.attune.e2e.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.harness.junit.Needs;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.ProcessResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What people install does its main job on a machine that has nothing of the checkout. Needs root on Linux. The clusters here have the default
 * election timeout, and would lose their leader beside other tests.
 */
@Tag("exclusive")
@Needs({Needs.ROOT, "unshare --mount --net --pid --fork true", "dpkg", "ip", "curl", "openssl", "/usr/bin/yq"})
final class PackagesIT {
    private static final Path PACKAGES = Path.of("../../dist/target");

    @TempDir
    private Path directory;

    @Test
    void archive_servesAValue() throws Exception {
        packageOnAnotherMachine_servesAValue("archive.sh", "unpacked and used");
    }

    @Test
    void billOfMaterials_listsTheLibrariesOfTheNodeAndOfTheConsole() throws Exception {
        try (var bills = Files.newDirectoryStream(PACKAGES, "*-bom.json")) {
            assertThat(Files.readString(bills.iterator().next()))
                    .contains("pkg:maven/io.netty/", "pkg:npm/preact@", "pkg:npm/%40codemirror/view@")
                    .doesNotContain("pkg:npm/eslint");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "debian.sh, 'installed, used and removed'",
        "container.sh kubelet.sh kubernetes.sh, rolled through all pods",
    })
    @OnlyInLongRun
    void packageOnAnotherMachine_servesAValue(String scripts, String end) throws Exception {

        List<String> command = new ArrayList<>(List.of(
                "unshare",
                "--mount",
                "--net",
                "--pid",
                "--fork",
                "--kill-child",
                "bash",
                resource("machine.sh"),
                PACKAGES.toRealPath().toString()));
        for (String each : scripts.split(" ", -1)) command.add(resource(each));
        ProcessResult machine = ProcessLauncher.of(command)
                .environment("JAVA_HOME", System.getProperty("java.home"))
                .input(Files.readString(Path.of("../../docs/operate/production.md")))
                .output(directory.resolve("output"))
                .timeout(Duration.ofMinutes(12))
                .run();

        assertThat(machine.out().strip()).endsWith(end);
        assertThat(machine.code()).isZero();
        if (scripts.equals("hosts.sh")) System.out.print(machine.out());
    }

    @Test
    @OnlyInLongRun
    void productionGuide_worksOnSeveralHosts() throws Exception {
        packageOnAnotherMachine_servesAValue("hosts.sh", "followed to its end");
    }

    private static String resource(String name) throws Exception {
        return Path.of(PackagesIT.class.getResource(name).toURI()).toString();
    }
}
