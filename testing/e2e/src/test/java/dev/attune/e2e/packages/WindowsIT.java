package dev.attune.e2e.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.e2e.manual.Page;
import dev.attune.harness.junit.Needs;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.ProcessResult;
import dev.attune.harness.process.RunningProcess;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.AttuneVersion;
import dev.attune.ports.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Uses the archive and the libraries on the Windows JDK, under Wine. Only Maven runs on Linux. */
@OnlyInLongRun
@Needs({"wine", "mvn"})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class WindowsIT {
    private static final String NAME = "attune-" + AttuneVersion.TEXT;
    private static final String HOME = "C:\\users\\" + Wine.USER;
    private static final String FILE = "prod/orders/application.properties";
    private static final String JAVA = "C:\\jdk\\bin\\java " + Wine.JAVA_OPTIONS;
    private static final String JUNIT_CONSOLE = "<dependency><groupId>org.junit.platform</groupId>"
            + "<artifactId>junit-platform-console</artifactId><scope>test</scope></dependency>";

    private final String endpoint = "127.0.0.1:" + Ports.free();
    private final String addresses = " --listen " + endpoint + " --peer-listen 127.0.0.1:" + Ports.free();
    private Wine wine;
    private Path work;

    @BeforeAll
    void install(@TempDir Path directory) throws Exception {
        wine = new Wine(directory.resolve("wine"));
        Path archive = Page.root().resolve("dist/target/" + NAME + ".tar.gz").toAbsolutePath();
        ProcessLauncher.of("tar", "-xf", archive.toString()).in(wine.home()).runOrFail();
        work = Files.createDirectory(wine.home().resolve("work"));
        Path shop =
                ShopProject.create(directory, pom -> pom.replace("<dependencies>", "<dependencies>" + JUNIT_CONSOLE));
        MavenProjects.maven(shop, MavenProjects.createLocalRepository(directory))
                .arguments("test-compile", "dependency:copy-dependencies")
                // The JDK cannot load Mockito's agent from a path outside the code page.
                .arguments("-DexcludeGroupIds=org.mockito")
                .runOrFail();
        Files.move(shop, work.resolve("shop"));
    }

    @AfterAll
    void stop() throws Exception {
        if (wine != null) wine.killAll();
    }

    @Test
    void guidesTest_passesAndLeavesNothingBehind() throws Exception {
        String output = prompt(JAVA + " -cp shop/target/classes;shop/target/test-classes;shop/target/dependency/*"
                        + " org.junit.platform.console.ConsoleLauncher execute -c shop.ShopTest")
                .runOrFail();

        assertThat(output).contains("1 tests successful");
        try (Stream<Path> files = Files.walk(wine.home())) {
            assertThat(files.filter(file -> file.getFileName().toString().matches("attune-test(kit)?\\d+")))
                    .isEmpty();
        }
    }

    @Test
    void gettingStarted_worksAndSurvivesAKillAndARestore() throws Exception {
        try (RunningProcess node = startNode(" --backup-dir backups")) {
            assertThat(node.output()).contains("for development only");
            followGettingStarted();

            attune("set " + FILE + " title \"冬季 促销\"");
            attune("set " + FILE + " pattern *");
            Files.writeString(work.resolve("my editor.cmd"), "@echo edited=yes>> %1\r\n");
            prompt("attune edit " + FILE)
                    .environment("EDITOR", "\"my editor.cmd\"")
                    .runOrFail();
            attune("cluster snapshot save online");
            await().atMost(Wine.TIMEOUT)
                    .untilAsserted(() -> assertThat(work.resolve("backups")).isDirectoryContaining("glob:**.snapshot"));
            wine.killAll();
        }
        attune("cluster snapshot save offline --data-dir attune-data");

        for (String options : List.of("", " --data-dir restored --restore offline"))
            try (RunningProcess node = startNode(options)) {
                assertThat(attune("get " + FILE))
                        .as(node.lastLines())
                        .contains("discount=10", "pattern=*", "edited=yes");
                assertThat(attune("get " + FILE + " title")).contains("冬季 促销");
                wine.killAll();
            }
    }

    @Test
    void context_isSavedInTheUsersFolder() throws Exception {
        attune("context set local --endpoints " + endpoint);

        assertThat(wine.home().resolve(".config/attune/contexts/local")).exists();
    }

    @Test
    void commandsThatNeedUnix_saySo() throws Exception {
        for (String command : List.of("exec prod/orders -- cmd", "agent prod/orders --dir files", "demo")) {
            ProcessResult result = prompt("attune " + command).run();

            assertThat(result.code()).isEqualTo(2);
            assertThat(result.text()).hasLineCount(1).contains("needs Linux, macOS or WSL");
        }
    }

    /** Runs the page's commands for one instance, without their comments. The application starts once its token exists. */
    private void followGettingStarted() throws Exception {
        Page page = Page.namedUpTo("docs/start/getting-started.md", "## Stop a harmful write");
        List<String> commands = page.commands().stream()
                .filter(command -> command.matches("attune (?!server).*"))
                .toList();
        commands.subList(0, 2).forEach(this::runFromPage);
        int port = Ports.free();
        try (RunningProcess shop = prompt(JAVA + " -cp shop/target/classes;shop/target/dependency/* shop.Shop")
                .environment("ATTUNE_TOKEN_FILE", HOME + "\\work\\orders.token")
                .environment("SERVER_PORT", Integer.toString(port))
                .start()) {
            shop.awaitLine("Started Shop", Wine.TIMEOUT);
            assertThat(runFromPage(commands.get(2))).contains("live on 1 of 1 instances");
            assertThat(RestClient.ofPort(port).call("GET", "/", "")).contains("discount: 15");
            commands.subList(3, commands.size()).forEach(this::runFromPage);
        }
    }

    private String runFromPage(String command) {
        try {
            ProcessResult result = prompt(command.replaceFirst(" +#.*", "")).run();
            assertThat(result.code()).as(result.text()).isEqualTo(command.endsWith("exits with code 1") ? 1 : 0);
            return result.text();
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(command, e);
        }
    }

    private RunningProcess startNode(String options) throws IOException, InterruptedException {
        RunningProcess node = prompt("attune server" + addresses + options).start();
        node.awaitLine("ready.", Wine.TIMEOUT);
        return node;
    }

    private String attune(String arguments) throws IOException, InterruptedException {
        return prompt("attune " + arguments).runOrFail();
    }

    private ProcessLauncher prompt(String line) {
        return wine.prompt(line)
                .in(work)
                .environment("WINEPATH", HOME + "\\" + NAME + "\\bin")
                .environment("ATTUNE_JAVA_OPTS", Wine.JAVA_OPTIONS)
                .environment("ATTUNE_ENDPOINTS", endpoint);
    }
}
