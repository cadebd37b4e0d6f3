package dev.attune.e2e.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.consensus.MemberId;
import dev.attune.e2e.guarded.OrdersProcess;
import dev.attune.harness.junit.RunScope;
import dev.attune.harness.node.ClassArchive;
import dev.attune.harness.process.FileTrees;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.ProcessResult;
import dev.attune.harness.process.RunningProcess;
import dev.attune.ports.Ports;
import dev.attune.server.node.AttuneNode;
import dev.attune.server.options.NodeOptions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Follows each page of the manual as a reader does: in an empty folder, with a new node, one command after the other in
 * one shell. Each command must exit with code 0, or with the code in its comment, and print what the page shows. A
 * long-running one must still run at the end. {@code -Dmanual.pages=REGEX} selects pages by their paths.
 */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ManualCommandsIT {
    /** The prefixes of commands that are not run, with the reason. */
    private static final Map<String, String> LEFT_OUT = Map.ofEntries(
            Map.entry("mvn verify", "runs this test"),
            Map.entry("mvn install", "builds the project"),
            Map.entry("mvn package", "builds the project"),
            Map.entry("mvn -q", "builds the project"),
            Map.entry("java -cp \"testing/benchmarks", "loads the machine for minutes"),
            Map.entry("java -Xmx4g -cp \"testing/benchmarks", "loads the machine for minutes"),
            Map.entry("java -XX:+UseSerialGC -Xms2g -Xmn1g -cp \"testing/benchmarks", "loads the machine for minutes"),
            Map.entry(
                    "java -cp \"$PWD/testing/e2e",
                    "loads the machine for minutes; CampaignIT and GuardedServiceIT are short ones"),
            Map.entry("attune demo", "takes minutes, and ports of its own choice"),
            Map.entry("./attune demo", "takes minutes, and ports of its own choice"),
            Map.entry("./attune simulate", "takes a while; SimulationTest runs the same"));

    /** The prefixes of long-running commands, with a pattern for the output that shows that they are ready. */
    private static final Map<String, String> LASTING = Map.of(
            "attune server",
            "^ready",
            "java ",
            "^greeting: ",
            "ATTUNE_TOKEN_FILE=$PWD/orders.token ",
            "ACCEPTING_TRAFFIC",
            "while sleep",
            "^200 200",
            "attune application watch",
            "",
            "curl -N",
            "");

    /** Paths and commands of the manual, with their replacements in this test. */
    private static final Map<String, String> ELSEWHERE = Map.of(
            "./attune ",
            "attune ",
            "/var/lib/attune",
            "attune-data",
            "-cp \"dist/target/attune/lib/*\" ",
            "",
            "mvn -f shop/pom.xml spring-boot:run",
            "java -cp shop/src/main/resources:"
                    + OrdersProcess.BUILT.toAbsolutePath().normalize() + "/* shop/src/main/java/shop/Shop.java"
                    + " --logging.level.org.springframework.boot.availability=debug");

    /** The section of "Getting started" that waits for metrics and a canary. The short run leaves it out. */
    private static final String SLOW_SECTION = "## Stop a harmful write";

    private static final String SHOP_PORT = "server.port=8080";
    private static final Pattern LOOPBACK = Pattern.compile("(127\\.0\\.0\\.1:|\\bSERVER_PORT=)(\\d+)");

    private static final Pattern EXIT_CODE = Pattern.compile("# exits with code (\\d+)$");

    /** The working directory of {@link CommandDesk}. All pages share that JVM, so the folder is emptied for each. */
    @TempDir
    static Path folder;

    @TempDir
    static Path scripts;

    private static final int DESK_PORT = Ports.free();
    private static @Nullable RunningProcess desk;

    private final Map<String, Integer> ports = new HashMap<>();

    @BeforeAll
    static void startDesk() throws Exception {
        Path attune = Files.writeString(scripts.resolve("attune"), resource("attune.sh"));
        Files.setPosixFilePermissions(attune, PosixFilePermissions.fromString("rwx------"));
        desk = bash(Map.of()).arguments(attune.toString(), "command-desk").start();
        desk.awaitLine("ready", Duration.ofMinutes(4));
    }

    @AfterAll
    static void stopDesk() throws Exception {
        if (desk != null) desk.close();
    }

    @BeforeEach
    void emptyFolder() throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            for (Path entry : entries.toList()) FileTrees.delete(entry);
        }
    }

    static Stream<Named<Page>> pages() throws IOException {
        Pattern selected = Pattern.compile(System.getProperty("manual.pages", ""));
        return Page.all().stream()
                // TuningGuideIT follows this page, with a service under load.
                .filter(page -> !page.name().equals("docs/use/tuning.md"))
                // ChinesePagesTest keeps the commands of the translations equal to the English ones.
                .filter(page -> !page.name().startsWith("docs/zh/"))
                .filter(page -> selected.matcher(page.name()).find())
                .filter(page -> page.commands().stream().anyMatch(ManualCommandsIT::isRun))
                .map(page -> Named.of(page.name(), page));
    }

    private static boolean isRun(String command) {
        return LEFT_OUT.keySet().stream().noneMatch(command::startsWith);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("pages")
    void everyCommandOfAPage_works(Page whole) throws Exception {
        Page page = RunScope.choose(Page.namedUpTo(whole.name(), SLOW_SECTION), whole);
        for (Map.Entry<String, String> each : page.files().entrySet()) {
            Path file = folder.resolve(each.getKey());
            Files.createDirectories(file.getParent());
            Files.writeString(file, here(each.getValue()));
        }
        Files.writeString(scripts.resolve("page.sh"), script(page.commands()));
        // A page that does not start a node is read by somebody who has one.
        if (page.commands().stream().map(this::here).anyMatch(each -> each.startsWith("attune server --listen"))) {
            runScript();
        } else {
            var options =
                    NodeOptions.single(new MemberId("n1"), folder.resolve("attune-data"), port("7420"), port("7421"));
            try (AttuneNode node = AttuneNode.start(options, cause -> {})) {
                node.ready().get(2, TimeUnit.MINUTES);
                runScript();
            }
        }
        checkOutputs(page);
    }

    private void runScript() throws Exception {
        ProcessResult result = bash(Map.of("ATTUNE_ENDPOINTS", here("127.0.0.1:7420")))
                .arguments(scripts.resolve("page.sh").toString())
                // "Getting started" waits for up to two tests on a canary.
                .timeout(Duration.ofMinutes(8))
                .run();
        assertThat(result.code()).as(result.text()).isZero();
    }

    private static void checkOutputs(Page page) throws IOException {
        List<String> differences = new ArrayList<>();
        for (ExpectedOutput expected : page.outputs()) {
            if (!isRun(page.commands().get(expected.lastCommand()))) continue;
            var actual = new StringBuilder();
            for (int i = expected.firstCommand(); i <= expected.lastCommand(); i++)
                if (isRun(page.commands().get(i)))
                    actual.append(Files.readString(folder.resolve(i + ".log"))).append('\n');
            expected.findMissingLine(actual.toString())
                    .ifPresent(
                            line -> differences.add("The page shows:\n" + line + "\nThe commands print:\n" + actual));
        }
        assertThat(differences).as("output in %s", page.name()).isEmpty();
    }

    private static ProcessLauncher bash(Map<String, String> more) {
        Map<String, String> variables = new HashMap<>(more);
        String java = Path.of(System.getProperty("java.home"), "bin").toString();
        variables.put("PATH", String.join(":", scripts.toString(), java, System.getenv("PATH")));
        variables.put("HOME", folder.toString());
        variables.put("JDK_JAVA_OPTIONS", "-Duser.home=" + folder);
        variables.put("CLASSPATH", System.getProperty("java.class.path"));
        variables.put("SERVER_CLASSES", ClassArchive.ofServer().classPath());
        variables.put("SERVER_JVM", String.join(" ", ClassArchive.ofServer().jvm()));
        variables.put("CLI_CLASSES", ClassArchive.ofCommandLine().classPath());
        variables.put("CLI_JVM", String.join(" ", ClassArchive.ofCommandLine().jvm()));
        variables.put("COMMAND_DESK", Integer.toString(DESK_PORT));
        return ProcessLauncher.of("bash").in(folder).environment(variables);
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = ManualCommandsIT.class.getResourceAsStream(name)) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Returns the page as a script, which waits for long-running commands to be ready before it continues. */
    private String script(List<String> commands) throws IOException {
        StringBuilder script = new StringBuilder(resource("steps.sh"));
        for (int i = 0; i < commands.size(); i++) {
            if (!isRun(commands.get(i))) continue;
            String step = here(commands.get(i));
            Matcher exitCode = EXIT_CODE.matcher(step);
            String sign = LASTING.keySet().stream()
                    .filter(step::startsWith)
                    .findFirst()
                    .map(LASTING::get)
                    .orElse(null);
            // The first nodes of a cluster wait for each other.
            if (sign == null || !step.contains("--config")) script.append("settled\n");
            script.append("{\n").append(step).append("\n} > ").append(i).append(".log 2>&1 ");
            if (sign == null) script.append("; expect " + (exitCode.find() ? exitCode.group(1) : "0") + " " + i);
            else
                script.append("& start ").append(i).append(" $! '").append(sign).append('\'');
            script.append(" ").append(quoted(step)).append('\n');
        }
        return script.append("finish\n").toString();
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }

    /** Returns the text with the ports and folders of this test. */
    private String here(String text) {
        String here = text;
        for (Map.Entry<String, String> each : ELSEWHERE.entrySet()) here = here.replace(each.getKey(), each.getValue());
        if (here.startsWith("attune server") && !here.contains("--listen"))
            here = here.replaceFirst("server", "server --listen 127.0.0.1:7420 --peer-listen 127.0.0.1:7421");
        if (here.contains(SHOP_PORT))
            here = here.replace(SHOP_PORT, "server.address=127.0.0.1\nserver.port=" + port("8080"));
        return LOOPBACK.matcher(here).replaceAll(match -> match.group(1) + port(match.group(2)));
    }

    private int port(String written) {
        return ports.computeIfAbsent(written, any -> Ports.free());
    }
}
