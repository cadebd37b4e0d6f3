package dev.attune.e2e.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.attune.client.AttuneClient;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.RunningProcess;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.AttuneException;
import dev.attune.spring.live.Live;
import dev.attune.testkit.TestServer;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs one application on each supported line of Spring Boot. The starter's own tests cover 3.5 and 4.2. The oldest and
 * the newest lines also get Tomcat and Spring Cloud.
 */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class BootVersionsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String BOOT = "org.springframework.boot:spring-boot-";
    private static final String LOGBACK = """
            <configuration>
              <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
                <encoder><pattern>released-pattern %level %msg%n</pattern></encoder>
              </appender>
              <root level="INFO"><appender-ref ref="out"/></root>
            </configuration>
            """;

    private static TestServer server;

    @TempDir
    private Path directory;

    // Further source code for the application's class.
    private String fields = "";

    @BeforeAll
    static void startServer() throws Exception {
        server = TestServer.start();
        server.put("test", "shared", "logback-spring.xml", LOGBACK);
    }

    @AfterAll
    static void stopServer() throws Exception {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.0.13", "3.1.12", "3.2.12", "3.3.13", "3.4.13"})
    @OnlyInLongRun
    void linesInBetween_workToo(String boot) throws Exception {
        application_starts_appliesARelease_andRejectsAnInvalidOne(boot, null);
    }

    @ParameterizedTest
    @CsvSource({"4.0.2, 5.0.3", "4.1.2, 5.0.3"})
    @OnlyInLongRun
    void newestLines_workToo(String boot, String cloud) throws Exception {
        application_starts_appliesARelease_andRejectsAnInvalidOne(boot, cloud);
    }

    @ParameterizedTest
    @CsvSource("2.7.18, 3.1.8")
    void application_starts_appliesARelease_andRejectsAnInvalidOne(String boot, @Nullable String cloud)
            throws Exception {
        String name = "boot-" + boot.replace('.', '-');
        release(name, "greeting: hello\npool.size: 5\nshop.discount: 1");
        List<String> more = cloud == null
                ? List.of()
                : List.of(BOOT + "starter-web:" + boot, "org.springframework.cloud:spring-cloud-context:" + cloud);
        try (RunningProcess application = launcher(boot, name, more).start()) {
            application.awaitLine("released-pattern WARN Application empty has no files", TIMEOUT);
            application.awaitLine("released-pattern INFO Started", TIMEOUT);
            awaitState(application, "hello 5 1 debug=false");
            assertThat(listInstances(name)).contains("\"service.version\":\"7.1\"");

            release(
                    name,
                    "greeting: hi\npool.size: 6\nshop.discount: 2\nlogging.level.sample: debug\n"
                            + "management.endpoints.web.base-path: /manage");
            assertThat(application.awaitLine("Release " + name, TIMEOUT))
                    .contains("management.endpoints.web.base-path restart_required")
                    .contains("greeting live", "pool.size live", "shop.discount unknown", "logging.level.sample live");
            awaitState(application, "hi 6 2 debug=true");

            assertThatThrownBy(() -> release(name, "greeting: bad\npool.size: 500\nshop.discount: 2"))
                    .hasMessageContaining("rejected the release: pool.size");
            RestClient.of(server.endpoint())
                    .withToken(server.token())
                    .call(
                            "PUT",
                            "/api/v1/envs/test/apps/" + name + "/files/application.yaml?strategy=immediate",
                            "greeting: bad\npool.size: 6\nshop.discount: 500");
            assertThat(awaitState(application, "reason=shop.discount")).startsWith("hi 6 2");
        }
    }

    @Test
    @OnlyInLongRun
    void olderVersion_namesTheSupportedOnes() throws Exception {
        try (RunningProcess application = launcher("2.6.15", "old", List.of()).start()) {
            assertThat(application.awaitExit(TIMEOUT)).isNotZero();
            assertThat(application.output())
                    .contains("supports Spring Boot 2.7, 3.0 to 3.5 and 4.x, but this is Spring Boot 2.6.15");
        }
    }

    @Test
    @OnlyInLongRun
    void applicationUnderADebugger_doesNotVote() throws Exception {
        release("debugged", "greeting: hello\npool.size: 5\nshop.discount: 1");
        // With onuncaught, the agent neither listens nor suspends the process at its start.
        String agent = "-agentlib:jdwp=transport=dt_socket,server=y,address=127.0.0.1:0,onuncaught=y,launch=true";
        try (RunningProcess application = launcher("2.7.18", "debugged", List.of())
                .environment(Map.of("JAVA_TOOL_OPTIONS", agent))
                .start()) {
            application.awaitLine("released-pattern INFO Started", TIMEOUT);

            release("debugged", "greeting: bad\npool.size: 500\nshop.discount: 1");

            assertThat(awaitState(application, "reason=pool.size")).startsWith("hello 5 1");
        }
    }

    @Test
    @OnlyInLongRun
    void fieldWithAnAnnotationOfNacos_failsTheStartWithItsName() throws Exception {
        release("moved", "greeting: hello\npool.size: 5\nshop.discount: 1");
        String annotation = "@com.alibaba.nacos.api.config.annotation.NacosValue(\"${size}\") ";
        fields = annotation + "int preset = 1; " + annotation + "int forgotten;";
        try (RunningProcess application = launcher("2.7.18", "moved", List.of("com.alibaba.nacos:nacos-client:1.4.8"))
                .start()) {
            assertThat(application.awaitExit(TIMEOUT)).isNotZero();
            assertThat(application.output()).contains("sample.StarterApplication.forgotten would stay empty", "@Value");
        }
    }

    private static String listInstances(String application) throws Exception {
        return RestClient.of(server.endpoint())
                .withToken(server.token())
                .send("GET", "/api/v1/envs/test/apps/" + application + "/instances", "")
                .body();
    }

    private static void release(String application, String text) {
        server.put("test", application, "application.yaml", text);
    }

    private static String awaitState(RunningProcess application, String text) {
        return await().atMost(TIMEOUT)
                .until(
                        () -> {
                            application.send("");
                            return application.awaitValue("state: ", TIMEOUT);
                        },
                        state -> state.contains(text));
    }

    private ProcessLauncher launcher(String boot, String name, List<String> more) throws Exception {
        List<String> libraries = new ArrayList<>(more);
        libraries.addAll(List.of(BOOT + "starter-actuator:" + boot, BOOT + "starter-validation:" + boot));
        List<String> classPath = new ArrayList<>(List.of(directory + "/application.jar"));
        for (Class<?> type : List.of(Live.class, AttuneClient.class, AttuneException.class))
            classPath.add(Path.of(type.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString());
        classPath.add(ClassPath.with(BOOT + "dependencies:" + boot, libraries.toArray(new String[0])));
        String joined = String.join(File.pathSeparator, classPath);
        compile(joined, boot.startsWith("2.") ? "javax" : "jakarta");
        return ProcessLauncher.java(ProcessLauncher.fastStart(192), joined, "sample.StarterApplication")
                .arguments(
                        "--spring.application.name=" + name,
                        "--spring.config.import=attune:,optional:attune:empty/",
                        "--spring.cloud.compatibility-verifier.enabled=false",
                        "--logging.config=attune:shared/logback-spring.xml",
                        "--server.address=127.0.0.1",
                        "--server.port=0",
                        "--management.endpoints.web.exposure.include=attune",
                        "--attune.environment=test",
                        "--attune.start.local-copies=false",
                        "--attune.endpoints=" + server.endpoint(),
                        "--attune.token=" + server.token());
    }

    private void compile(String classPath, String validationPackage) throws Exception {
        Path source = Files.writeString(
                directory.resolve("StarterApplication.java"),
                Files.readString(Path.of("src/test/clients/StarterApplication.java"))
                        .replace("jakarta", validationPackage)
                        .replace("private final Live<Pool> pool;", fields + "private final Live<Pool> pool;"));
        String[] arguments = {
            "--release",
            "17",
            "-proc:none",
            "-parameters",
            "-nowarn",
            "-cp",
            classPath,
            "-d",
            directory.toString(),
            source.toString()
        };
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();
        Path manifest = Files.writeString(directory.resolve("manifest"), "Implementation-Version: 7.1\n");
        String[] packing = {
            "cfm", directory + "/application.jar", manifest.toString(), "-C", directory.toString(), "sample"
        };
        assertThat(java.util.spi.ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, packing))
                .isZero();
    }
}
