package dev.attune.spring;

import static dev.attune.model.config.KeyStatus.Effect.FAILED;
import static dev.attune.model.config.KeyStatus.Effect.LIVE;
import static dev.attune.model.config.KeyStatus.Effect.RESTART_REQUIRED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.api.apply.VoteResponse;
import dev.attune.api.changes.ChangeInfo;
import dev.attune.client.config.Config;
import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.testkit.TestServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** A write that moves values into a new import does not take them from an application that cannot load that import yet. */
@Timeout(120)
@Tag("full")
final class ChangedImportTest {
    private static final String FILE = "application.yaml";
    private static final String IMPORT = "spring.config.import: 'optional:classpath:moved.yaml'\n";
    private static final String BASE = "threads: 1\n";
    private static final String MOVED = "shop: {labels.a: x, hosts: [h1, h2]}\n";
    private static final String STAYS = "stays in use until the restart";
    private static TestServer server;

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableConfigurationProperties(DryRunForecastTest.Shop.class)
    @Import(SeparateWritesTest.Worker.class)
    static class Application {}

    @BeforeAll
    static void start() throws Exception {
        server = TestServer.start();
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    private static ConfigurableApplicationContext run(String name, String text) throws Exception {
        server.put(Started.ENVIRONMENT, name, FILE, text);
        return Started.app(server, name, Application.class, "spring.profiles.active=blue");
    }

    private static Map<String, String> labels(ConfigurableApplicationContext context) {
        return context.getBean(DryRunForecastTest.Shop.class).labels;
    }

    @Test
    void removedValues_stayUntilTheRestart_asTheForecastSays(@TempDir Path folder) throws Exception {
        Path moved = Files.writeString(folder.resolve("moved.yaml"), "shop.labels.a: imported");
        String text = "spring.config.import: '" + moved.toUri() + "'\nthreads: 2\n";
        try (var context = run("moves", BASE + MOVED)) {
            List<VoteResponse.Key> forecast =
                    Objects.requireNonNull(Started.dryRun(server, "moves", text).forecast());
            assertThat(forecast).noneMatch(VoteResponse.Key::warning);
            assertThat(forecast)
                    .filteredOn(each -> each.effect().equals("restart_required")
                            && each.detail().contains(STAYS))
                    .extracting(VoteResponse.Key::key)
                    .containsExactlyInAnyOrder("shop.labels.a", "shop.hosts[0]", "shop.hosts[1]");

            Started.release(server, context, text);
            assertThat(context.getBean(SeparateWritesTest.Worker.class).threads).isEqualTo(2);
            assertThat(labels(context)).containsEntry("a", "x");

            Started.release(server, context, text + "shop.labels.b: y");
            Started.release(server, context, text);
            assertThat(labels(context)).as("a later removal is live").containsOnlyKeys("a");
            assertThat(context.getBean(DryRunForecastTest.Shop.class).hosts).containsExactly("h1", "h2");
            assertThat(Started.awaitStatus(context, "shop.labels.a", RESTART_REQUIRED))
                    .contains(STAYS, "spring.config.import");
        }
        try (var context = Started.app(server, "moves", Application.class)) {
            assertThat(labels(context)).containsEntry("a", "imported");
        }
    }

    @Test
    void retainedValue_endsWithANewValue_orWithTheStartupImports() throws Exception {
        try (var context = run("ends", BASE + MOVED)) {
            Started.release(server, context, BASE + IMPORT + "shop.labels.added: z");
            Started.release(server, context, BASE + MOVED);
            assertThat(labels(context)).as("after the undo").containsOnlyKeys("a");
            Started.awaitStatus(context, "shop.labels.a", LIVE);

            Started.release(server, context, BASE + IMPORT);
            Started.release(server, context, BASE + IMPORT + "shop.hosts: [h3]");
            assertThat(context.getBean(DryRunForecastTest.Shop.class).hosts).containsExactly("h3");
            assertThat(labels(context)).containsOnlyKeys("a");

            Started.release(server, context, BASE);
            assertThat(labels(context)).isEmpty();
            Started.until(() -> context.getBean(Config.class).keyStatuses().stream()
                    .noneMatch(each -> each.effect() == RESTART_REQUIRED));
        }
    }

    @Test
    void valueOfAProfileDocument_stays_alsoAfterTheRepairOfAFailedWrite() throws Exception {
        String profile = "---\nspring.config.activate.on-profile: blue\n" + MOVED;
        try (var context = run("repaired", BASE + profile)) {
            Started.release(server, context, IMPORT + "threads: 13");
            Started.awaitStatus(context, "threads", FAILED);

            Started.release(server, context, IMPORT + "threads: 2");
            assertThat(labels(context)).containsOnlyKeys("a");
            assertThat(Started.awaitStatus(context, "shop.labels.a", RESTART_REQUIRED))
                    .contains(STAYS);

            Started.release(server, context, BASE + profile);
            Started.awaitStatus(context, "shop.labels.a", LIVE);
        }
    }

    @Test
    void valuesOfADeletedFile_stay() throws Exception {
        server.put(Started.ENVIRONMENT, "deleted", "moved.yaml", MOVED);
        try (var context = run("deleted", BASE)) {
            List<Map<String, Object>> edits = List.of(
                    Map.of("application", "deleted", "file", FILE, "base", 1, "text", BASE + IMPORT),
                    Map.of("application", "deleted", "file", "moved.yaml", "base", 1));
            String changes = "/api/v1/envs/test/changes";
            String created = Started.rest(server)
                    .call("POST", changes, Records.write(Map.of("edits", edits)).toUtf8());
            String id = Records.read(Bytes.utf8(created), ChangeInfo.class).id();
            Started.rest(server).call("POST", changes + "/" + id + "/submit", "");
            Started.rest(server).call("POST", changes + "/" + id + "/release", "{}");
            assertThat(Started.awaitStatus(context, "shop.labels.a", RESTART_REQUIRED))
                    .contains(STAYS);

            Started.release(server, context, IMPORT + "threads: 2");
            assertThat(context.getBean(Config.class).snapshot().files()).containsOnlyKeys(FILE);
            assertThat(labels(context)).containsOnlyKeys("a");
        }
    }
}
