package dev.attune.spring;

import static dev.attune.spring.Started.app;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.spring.source.AttuneImportException;
import dev.attune.testkit.AttuneExtension;
import dev.attune.testkit.TestServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.config.ConfigDataResourceNotFoundException;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** What {@code spring.config.import=attune:} reads, and what wins over what. */
@Timeout(120)
@ExtendWith(AttuneExtension.class)
@Tag("full")
class ImportTest {
    @Configuration
    @EnableAutoConfiguration
    static class Application {}

    @Test
    void allFilesOfTheApplication_overWhatIsBundled_underProfilesAndTheCommandLine(TestServer server) {
        server.put("test", "import", "application.yaml", "a: centre\nb: centre\nc: centre\nd: centre\n");
        server.put("test", "import", "extra.properties", "a=extra\ne=extra\n");
        server.put("test", "import", "application-blue.yaml", "b: blue\nc: blue\n");
        server.put("test", "import", "application-green.yaml", "c: green\n");
        server.put("test", "import", "application-red.yaml", "a: red\n");
        try (ConfigurableApplicationContext context =
                app(server, "import", Application.class, "spring.profiles.active=blue,green", "d=command line")) {
            assertThat(context.getEnvironment().getProperty("a")).isEqualTo("centre");
            assertThat(context.getEnvironment().getProperty("b")).isEqualTo("blue");
            assertThat(context.getEnvironment().getProperty("c")).isEqualTo("green");
            assertThat(context.getEnvironment().getProperty("d")).isEqualTo("command line");
            assertThat(context.getEnvironment().getProperty("e")).isEqualTo("extra");
            assertThat(context.getEnvironment().getProperty("bundled.only")).isEqualTo("yes");
            assertThat(context.getEnvironment().getProperty("attune.bundled.both"))
                    .isNull();
        }
    }

    @Test
    void namedFiles_ofThisAndAnotherApplication_laterOnesWin(TestServer server) {
        server.put("test", "named", "db.yaml", "db: {url: mine, size: 1}\n");
        server.put("test", "named", "db-blue.yaml", "db: {size: 2}\n");
        server.put("test", "named", "other.yaml", "never: read\n");
        server.put("test", "shared", "common.yaml", "db: {url: shared}\n");
        try (ConfigurableApplicationContext context = app(
                server,
                "named",
                Application.class,
                "spring.config.import=attune:db.yaml,attune:shared/common.yaml",
                "spring.profiles.active=blue")) {
            assertThat(context.getEnvironment().getProperty("db.url")).isEqualTo("shared");
            assertThat(context.getEnvironment().getProperty("db.size")).isEqualTo("2");
            assertThat(context.getEnvironment().getProperty("never")).isNull();
        }
    }

    @Test
    void missingFile_failsTheStart_unlessItIsOptional(TestServer server) throws Exception {
        server.put("test", "missing", "application.yaml", "a: 1\n");
        assertThatThrownBy(() -> app(server, "missing", Application.class, "spring.config.import=attune:nowhere.yaml"))
                .isInstanceOf(AttuneImportException.class)
                .hasMessageContaining("none of the files [nowhere.yaml]");
        assertThatThrownBy(() ->
                        app(server, "missing", Application.class, "spring.config.import=attune:,attune:nowhere.yaml"))
                .isInstanceOf(ConfigDataResourceNotFoundException.class);
        try (ConfigurableApplicationContext context =
                app(server, "missing", Application.class, "spring.config.import=optional:attune:later.yaml")) {
            assertThat(context.getEnvironment().getProperty("later")).isNull();
            server.put("test", "missing", "later.yaml", "later: here\n");
            Started.until(() -> "here".equals(context.getEnvironment().getProperty("later")));
        }
    }

    @Test
    void applicationWithoutFiles_failsTheStart_unlessItImportsOnlyOthers(TestServer server) {
        assertThatThrownBy(() -> app(server, "misspelled", Application.class))
                .isInstanceOf(AttuneImportException.class)
                .hasMessageContaining("no file for application misspelled in environment test");
        server.put("test", "common", "common.yaml", "a: 1\n");
        for (String imports : List.of("attune:common/", "optional:attune:,attune:common/"))
            try (var context = app(server, "misspelled", Application.class, "spring.config.import=" + imports)) {
                assertThat(context.getEnvironment().getProperty("a")).isEqualTo("1");
            }
    }

    @Test
    void noCentre_failsTheStartAndSaysWhatToDo_unlessItIsOptional() {
        assertThatThrownBy(() ->
                        app("away", Application.class, "attune.endpoints=127.0.0.1:1", "attune.start.timeout=200ms"))
                .isInstanceOf(AttuneImportException.class)
                .hasMessageContaining("attune:away/* could not be read")
                .hasMessageContaining("no node answers");
        try (ConfigurableApplicationContext context = app(
                "away",
                Application.class,
                "attune.endpoints=127.0.0.1:1",
                "attune.start.timeout=200ms",
                "spring.config.import=optional:attune:")) {
            assertThat(context.getEnvironment().getProperty("bundled.only")).isEqualTo("yes");
        }
    }

    @Test
    void wrongToken_isToldByItsCode(TestServer server) {
        assertThatThrownBy(() -> app(
                        "import",
                        Application.class,
                        "attune.endpoints=" + server.endpoint(),
                        "attune.token=attune_wrong",
                        "attune.start.timeout=10s"))
                .isInstanceOf(AttuneImportException.class)
                .hasMessageContaining("UNAUTHENTICATED")
                .hasMessageNotContaining("no node answers")
                .hasMessageNotContaining("attune_wrong");
    }

    @Test
    void tokenFileThatIsReplaced_isReadAgain(TestServer server, @TempDir Path directory) throws Exception {
        server.put("test", "rotated", "application.yaml", "secured: 1\n");
        Path file = Files.writeString(directory.resolve("token"), "attune_wrong");
        try (ConfigurableApplicationContext context = app(
                "rotated",
                Application.class,
                "spring.config.import=optional:attune:",
                "attune.endpoints=" + server.endpoint(),
                "attune.token=",
                "attune.token-file=" + file,
                "attune.start.timeout=1s")) {
            assertThat(context.getEnvironment().getProperty("secured")).isNull();
            Files.writeString(file, server.token());
            Started.until(() -> "1".equals(context.getEnvironment().getProperty("secured")));
        }
    }

    @Test
    void nameThatIsMissing_isAskedFor_andFoundInTheBundledFileToo(TestServer server, @TempDir Path jar)
            throws Exception {
        assertThatThrownBy(() -> app(server, "", Application.class))
                .isInstanceOf(AttuneImportException.class)
                .hasMessageContaining("spring.application.name: none");
        server.put("test", "bundled", "application.yaml", "a: 1\n");
        Files.writeString(
                jar.resolve("application.properties"), "spring.application.name=bundled\nattune.environment=test\n");
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .run(
                        "--spring.config.location=file:" + jar + "/",
                        "--spring.config.import=attune:",
                        "--attune.start.local-copies=false",
                        "--attune.endpoints=" + server.endpoint(),
                        "--attune.token=" + server.token())) {
            assertThat(context.getEnvironment().getProperty("a")).isEqualTo("1");
        }
    }

    @Test
    void noEnvironment_saysHowToNameOne(TestServer server) {
        assertThatThrownBy(() -> app(server, "import", Application.class, "attune.environment="))
                .isInstanceOf(AttuneImportException.class)
                .hasMessageContaining("attune.environment: none");
    }

    @Test
    void centreAway_startsWithTheCheckedLocalCopy(@TempDir Path directory) throws Exception {
        String[] settings = {Started.copiesIn(directory), "attune.start.local-copies=true"};
        try (TestServer server = TestServer.start()) {
            server.put("test", "copy", "application.yaml", "a: saved\n");
            app(server, "copy", Application.class, settings).close();
            Started.until(() -> hasCopy(directory));
            String[] away = {settings[0], settings[1], "attune.endpoints=127.0.0.1:1", "attune.token=" + server.token()
            };
            try (ConfigurableApplicationContext context = app("copy", Application.class, away)) {
                assertThat(context.getEnvironment().getProperty("a")).isEqualTo("saved");
            }
        }
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void cacheThatCannotBeWritten_isReportedInTheLog(TestServer server, @TempDir Path directory, CapturedOutput log)
            throws Exception {
        server.put("test", "uncached", "application.yaml", "a: 1\n");
        app(server, "uncached", Application.class, Started.copiesIn(directory), "attune.start.local-copies=true")
                .close();
        assertThat(log.getAll()).doesNotContain("cannot be written");

        // Permissions would not stop root.
        Path blocked = Files.createFile(directory.resolve("file")).resolve("cache");
        app(server, "uncached", Application.class, Started.copiesIn(blocked), "attune.start.local-copies=true")
                .close();

        assertThat(log.getAll()).contains("the offline cache in " + blocked + " cannot be written");
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void releaseThatFailedAStart_isNotTakenFromTheCache(
            TestServer server, @TempDir Path directory, CapturedOutput log) {
        Function<String, ConfigurableApplicationContext> start = endpoint -> app(
                server,
                "failing",
                Application.class,
                Started.copiesIn(directory),
                "attune.start.local-copies=true",
                "attune.restart.enabled=true",
                "logging.level.dev.attune.spring.source=INFO",
                "attune.endpoints=" + endpoint);
        server.put("test", "failing", "application.yaml", "spring.task.execution.pool.core-size: 2");
        start.apply(server.endpoint()).close();
        server.put("test", "failing", "application.yaml", "spring.task.execution.pool.core-size: many");
        assertThatThrownBy(() -> start.apply(server.endpoint())).hasStackTraceContaining("many");

        start.apply("127.0.0.1:1").close();

        assertThat(log.getAll())
                .containsOnlyOnce("from the offline cache")
                .containsSubsequence(
                        "Configuration of test/failing from the server: application.yaml (release 1)",
                        "Configuration of test/failing from the server: application.yaml (release 2)",
                        "Configuration of test/failing from the offline cache: application.yaml (release 1)");
    }

    private static boolean hasCopy(Path directory) {
        try (var files = Files.list(directory)) {
            return files.anyMatch(each -> each.toString().endsWith(".snapshot"));
        } catch (java.io.IOException e) {
            return false;
        }
    }

    @Test
    void switchedOff_readsWhatIsBundledOnly() {
        try (ConfigurableApplicationContext context = app("off", Application.class, "attune.enabled=false")) {
            assertThat(context.getEnvironment().getProperty("bundled.only")).isEqualTo("yes");
        }
    }
}
