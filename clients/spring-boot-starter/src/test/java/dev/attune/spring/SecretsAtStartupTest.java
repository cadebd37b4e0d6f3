package dev.attune.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.testkit.TestServer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;

/** What a start writes about its secrets, to the log and to the disk. A training run halts its JVM, so each start is a process. */
@Tag("full")
final class SecretsAtStartupTest {
    private static final String PASSWORD = "Plum4tree9";

    static final class Shop {
        private Shop() {}

        public static void main(String[] arguments) {
            new SpringApplicationBuilder(Object.class)
                    .web(WebApplicationType.NONE)
                    .run(arguments)
                    .close();
        }
    }

    /** Starts the application with its home in the directory, and returns the files that have the password. */
    private static List<Path> start(TestServer server, Path home, String option) throws Exception {
        Files.createDirectories(home);
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Duser.home=" + home,
                        "-Djava.io.tmpdir=" + home,
                        option,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Shop.class.getName(),
                        "--spring.application.name=shop",
                        "--spring.config.import=attune:",
                        "--logging.config=attune:logback-spring.xml",
                        "--attune.enabled=true",
                        "--attune.environment=" + Started.ENVIRONMENT,
                        "--attune.endpoints=" + server.endpoint(),
                        "--attune.token=" + server.token(),
                        "--attune.start.directory=" + home.resolve("cache"))
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("log").toFile())
                .start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }
        assertThat(home.resolve("log")).content().containsOnlyOnce("which have no value: mail.password in ");
        assertThat(process.exitValue()).isZero();
        List<Path> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(home)) {
            for (Path each : files.filter(Files::isRegularFile).toList())
                if (Files.readString(each, StandardCharsets.ISO_8859_1).contains(PASSWORD)) found.add(each);
        }
        return found;
    }

    @Test
    void start_namesASecretWithoutAValue_andATrainingRunStoresNoSecret(@TempDir Path home) throws Exception {
        try (TestServer server = TestServer.start()) {
            String content = "db.password={secret}" + PASSWORD + "\nmail.password={secret}\n";
            server.put(Started.ENVIRONMENT, "shop", "application.properties", content);
            server.put(Started.ENVIRONMENT, "shop", "logback-spring.xml", """
                <configuration>
                  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
                    <encoder><pattern>{secret}%s&amp;&lt; %%m%%n</pattern></encoder>
                  </appender>
                  <root level="INFO"><appender-ref ref="out"/></root>
                </configuration>
                """.formatted(PASSWORD));

            assertThat(start(server, home.resolve("normal"), "-Dplain"))
                    .anyMatch(each -> each.toString().endsWith(".snapshot"));
            assertThat(home.resolve("normal/log"))
                    .content()
                    .contains(PASSWORD + "&< ")
                    .doesNotContain("{sealed:");
            assertThat(start(server, home.resolve("exit"), "-Dspring.context.exit=onRefresh"))
                    .isEmpty();
            assertThat(start(server, home.resolve("list"), "-XX:DumpLoadedClassList=classes"))
                    .isEmpty();
        }
    }
}
