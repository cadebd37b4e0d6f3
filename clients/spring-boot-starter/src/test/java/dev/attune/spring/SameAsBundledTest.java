package dev.attune.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.harness.junit.GeneratedYaml;
import dev.attune.spring.source.AttuneConnection;
import dev.attune.spring.source.AttunePropertySource;
import dev.attune.testkit.AttuneExtension;
import dev.attune.testkit.TestServer;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Period;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.util.unit.DataSize;

/**
 * A program reads the same from the centre as from files in its jar: every name, value, type, document and order, and
 * what is bound from them. The files lie in {@code same/}; a folder there holds the files of one application.
 */
@Timeout(180)
@ExtendWith(AttuneExtension.class)
@Tag("full")
class SameAsBundledTest {
    /** What the files call {@code app}. */
    record Settings(
            @Nullable String name,
            @Nullable Integer size,
            @Nullable Long big,
            @Nullable Double ratio,
            @Nullable Boolean enabled,
            @Nullable Duration timeout,
            @Nullable Period retention,
            @Nullable DataSize limit,
            @Nullable URI url,
            @Nullable Mode mode,
            @Nullable List<String> hosts,
            @Nullable Set<Integer> ports,
            @Nullable Map<String, String> labels,
            @Nullable Server mainServer,
            @Nullable List<Server> servers,
            @Nullable Map<String, Server> regions) {}

    record Server(
            @Nullable String host,
            @Nullable Integer port,
            @Nullable List<String> tags) {}

    enum Mode {
        READ_ONLY,
        READ_WRITE
    }

    private static final Path FILES = files();

    private static Path files() {
        try {
            return Path.of(Objects.requireNonNull(SameAsBundledTest.class.getResource("/same"))
                    .toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void everyFile_readsAsItDoesFromTheJar(TestServer server, @TempDir Path jars) throws IOException {
        SoftAssertions all = new SoftAssertions();
        int files = 0;
        for (Path each : list(FILES)) {
            Map<String, String> application = Files.isDirectory(each) ? read(each) : single(each);
            files += application.size();
            compare(all, server, jars, each.getFileName().toString().replace('.', '-'), application);
        }
        all.assertAll();
        assertThat(files).isGreaterThanOrEqualTo(100);
    }

    @Test
    void generatedFiles_readAsTheyDoFromTheJar(TestServer server, @TempDir Path jars) throws IOException {
        SoftAssertions all = new SoftAssertions();
        for (int seed = 0; seed < 12; seed++) {
            GeneratedYaml yaml = new GeneratedYaml(seed);
            Map<String, String> application =
                    Map.of("application.yaml", yaml.nextFile(), "application-green.yaml", yaml.nextDocument());
            compare(all, server, jars, "seed-" + seed, application);
        }
        all.assertAll();
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Switches {
        @Bean
        @ConditionalOnProperty("payments.fake")
        String fakePayments() {
            return "";
        }

        @Bean
        @ConditionalOnProperty(name = "fraud.check", havingValue = "true")
        String fraudCheck() {
            return "";
        }
    }

    @Test
    void conditions_holdAsTheyDoInTheJar(TestServer server) throws IOException {
        Path file = FILES.resolve("switches.yaml");
        server.put("test", "conditions", "application.yaml", Files.readString(file));
        try (var bundled = Started.app("conditions", Switches.class, "spring.config.import=file:" + file);
                var imported = Started.app(server, "conditions", Switches.class)) {
            assertThat(imported.getBeanNamesForType(String.class))
                    .containsExactly(bundled.getBeanNamesForType(String.class))
                    .containsExactly("fraudCheck");
        }
    }

    @Test
    void quotesAlone_changeTheValueOfARunningApplication(TestServer server) throws InterruptedException {
        server.put("test", "quotes", "application.yaml", "country: NO\n");
        try (var app = Started.app(server, "quotes", Switches.class)) {
            assertThat(app.getEnvironment().getProperty("country")).isEqualTo("false");
            server.put("test", "quotes", "application.yaml", "country: 'NO'\n");
            Started.until(() -> "NO".equals(app.getEnvironment().getProperty("country")));
        }
    }

    @Test
    void fileOfAnActiveProfile_overridesItsSiblings_andReplacesThoseOfOtherStages(TestServer server)
            throws InterruptedException {
        server.put("test", "siblings", "application.yaml", "pool: general\n");
        server.put(
                "test",
                "siblings",
                "db-dev.yaml",
                "url: dev\nonly: dev\nfraud.check: off\n---\nspring.config.activate.on-profile: never\nurl: never\n");
        server.put("test", "siblings", "db-prod.yaml", "url: prod\npool: prod\nfraud.check: on\n");
        server.put("test", "siblings", "db-test.yaml", "url: test\n");
        server.put("test", "siblings", "db-common.yaml", "driver: pg\n");
        // Without a usual profile, the environment decides.
        Map.of("other", "test", "dev", "dev", "prod", "prod", "prod,test", "test", "test,prod", "prod")
                .forEach((profiles, url) -> {
                    try (var app =
                            Started.app(server, "siblings", Switches.class, "spring.profiles.active=" + profiles)) {
                        assertThat(List.of("url", "pool", "driver", "only"))
                                .as(profiles)
                                .map(app.getEnvironment()::getProperty)
                                .containsExactly(url, "general", "pg", url.equals("dev") ? "dev" : null);
                    }
                });
        // The profile is not known before the import.
        server.put("test", "siblings", "application.yaml", "spring.profiles.active: prod\n");
        try (var app = Started.app(server, "siblings", Switches.class)) {
            assertThat(app.getEnvironment().getProperty("url")).isEqualTo("prod");
            assertThat(app.getBeanNamesForType(String.class)).containsExactly("fraudCheck");
            server.put("test", "siblings", "db-prod.yaml", "url: moved\npool: prod\nfraud.check: on\n");
            Started.until(() -> "moved".equals(app.getEnvironment().getProperty("url")));
        }
    }

    private static void compare(
            SoftAssertions all, TestServer server, Path jars, String name, Map<String, String> application)
            throws IOException {
        Path jar = Files.createDirectory(jars.resolve(name));
        for (Map.Entry<String, String> file : application.entrySet()) {
            all.assertThatCode(() -> server.put("test", name, file.getKey(), file.getValue()))
                    .as(name)
                    .doesNotThrowAnyException();
            // Spring Boot has no reader for JSON, but all JSON is YAML.
            Files.writeString(jar.resolve(file.getKey().replace(".json", ".yaml")), file.getValue());
        }
        boolean typed = !application.containsKey("application.json");
        boolean profiles = application.size() > 1 || application.toString().contains("on-profile");
        for (String active : profiles ? List.of("", "blue", "blue,green") : List.of("")) {
            Map<String, Object> bundled = seen(typed, name, active, "spring.config.location", "file:" + jar + "/");
            Map<String, Object> imported = seen(
                    typed,
                    name,
                    active,
                    "spring.config.location",
                    "optional:file:" + jars + "/none/",
                    "spring.config.import",
                    "attune:",
                    "attune.environment",
                    "test",
                    "attune.endpoints",
                    server.endpoint(),
                    "attune.token",
                    server.token(),
                    "attune.start.local-copies",
                    "false");
            all.assertThat(imported)
                    .as(name + " with profiles [" + active + "]")
                    .isEqualTo(bundled);
        }
    }

    private static List<Path> list(Path folder) throws IOException {
        try (var all = Files.list(folder)) {
            return all.sorted().toList();
        }
    }

    private static Map<String, String> read(Path folder) throws IOException {
        Map<String, String> all = new TreeMap<>();
        for (Path each : list(folder)) all.put(each.getFileName().toString(), Files.readString(each));
        return all;
    }

    private static Map<String, String> single(Path file) throws IOException {
        String name = file.getFileName().toString();
        return Map.of("application" + name.substring(name.lastIndexOf('.')), Files.readString(file));
    }

    /** All that a program can see of its files, as text that tells the differences. */
    private static Map<String, Object> seen(boolean typed, String name, String profiles, String... properties) {
        Map<String, Object> given = new LinkedHashMap<>();
        given.put("spring.application.name", name);
        if (!profiles.isEmpty()) given.put("spring.profiles.active", profiles);
        for (int i = 0; i < properties.length; i += 2) given.put(properties[i], properties[i + 1]);
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new MapPropertySource("given", given));
        try {
            ConfigDataEnvironmentPostProcessor.applyTo(environment);
            return seen(typed, environment);
        } finally {
            AttuneConnection.allOf(environment).forEach(AttuneConnection::close);
        }
    }

    private static Map<String, Object> seen(boolean typed, StandardEnvironment environment) {
        Map<String, Object> seen = new LinkedHashMap<>();
        seen.put("profiles", Arrays.asList(environment.getActiveProfiles()));
        List<List<String>> documents = new ArrayList<>();
        Map<String, String> values = new TreeMap<>();
        for (PropertySource<?> each : environment.getPropertySources()) {
            if (!(each instanceof OriginTrackedMapPropertySource) && !(each instanceof AttunePropertySource)) continue;
            List<String> document = new ArrayList<>();
            for (String key : ((EnumerablePropertySource<?>) each).getPropertyNames()) {
                Object value = each.getProperty(key);
                String type = typed && value != null ? " " + value.getClass().getSimpleName() : "";
                document.add(key + " = " + value + type);
                if (!String.valueOf(value).contains("random.")) values.put(key, text(environment, key));
            }
            if (!document.isEmpty()) documents.add(document);
        }
        seen.put("documents", documents);
        seen.put("values", values);
        if (!documents.toString().contains("random.")) seen.put("bound", bound(environment));
        return seen;
    }

    private static String text(StandardEnvironment environment, String key) {
        try {
            return String.valueOf(environment.getProperty(key));
        } catch (IllegalArgumentException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static String bound(StandardEnvironment environment) {
        try {
            return String.valueOf(
                    Binder.get(environment).bind("app", Settings.class).orElse(null));
        } catch (RuntimeException e) {
            Throwable root = e;
            while (root.getCause() != null) root = root.getCause();
            return String.valueOf(root.getMessage());
        }
    }
}
