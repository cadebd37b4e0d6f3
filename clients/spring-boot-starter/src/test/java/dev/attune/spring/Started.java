package dev.attune.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.api.apply.VoteResponse;
import dev.attune.client.config.Config;
import dev.attune.config.record.Records;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.Bytes;
import dev.attune.model.config.KeyStatus;
import dev.attune.spring.source.AttuneConnection;
import dev.attune.testkit.TestServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** Starts small applications against a centre. */
final class Started {
    static final String ENVIRONMENT = "test";

    private Started() {}

    /** Starts the classes as application {@code name} of the centre, with further properties. */
    static ConfigurableApplicationContext app(TestServer server, String name, Class<?> source, String... properties) {
        List<String> all =
                new ArrayList<>(List.of("attune.endpoints=" + server.endpoint(), "attune.token=" + server.token()));
        all.addAll(Arrays.asList(properties));
        return app(name, source, all.toArray(new String[0]));
    }

    /** The same against whatever the properties name. */
    static ConfigurableApplicationContext app(String name, Class<?> source, String... properties) {
        return app(name, new SpringApplicationBuilder(source), properties);
    }

    static ConfigurableApplicationContext app(String name, SpringApplicationBuilder builder, String... properties) {
        Map<String, String> all = new TreeMap<>(Map.of(
                "spring.application.name",
                name,
                "spring.config.import",
                "attune:",
                "attune.environment",
                ENVIRONMENT,
                "attune.start.local-copies",
                "false"));
        for (String each : properties) {
            int equals = each.indexOf('=');
            all.put(each.substring(0, equals), each.substring(equals + 1));
        }
        return builder.web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .logStartupInfo(false)
                .run(all.entrySet().stream()
                        .map(each -> "--" + each.getKey() + "=" + each.getValue())
                        .toArray(String[]::new));
    }

    /** Publishes a file without a vote, so that it also reaches an application that rejects it or fails on it. */
    static void force(TestServer server, String application, String file, String text) {
        String path = "/api/v1/envs/" + ENVIRONMENT + "/apps/" + application + "/files/" + file;
        var response = rest(server)
                .sendAsync("PUT", path + "?strategy=immediate", text)
                .join();
        assertThat(response.statusCode()).as(response.body()).isIn(200, 201);
    }

    /** Forces {@code application.yaml} and returns when the application has applied, undone or rejected it. */
    static void release(TestServer server, ConfigurableApplicationContext context, String text)
            throws InterruptedException {
        AttuneConnection connection = context.getBean(AttuneConnection.class);
        Config config = connection.config(connection.application());
        long rejected = config.vetoedCount();
        CountDownLatch applied = new CountDownLatch(1);
        Config.Registration listening = config.onChange(change -> applied.countDown());
        force(server, connection.application(), "application.yaml", text);
        until(() -> applied.getCount() == 0 || config.vetoedCount() > rejected);
        listening.close();
    }

    /** Releases YAML entries and a new unused key. Returns the reason for the rejection, or else "accepted". */
    static String vote(TestServer server, ConfigurableApplicationContext voter, String marker, String text)
            throws InterruptedException {
        release(server, voter, "{" + marker + ": 1, " + text + "}");
        Config config = voter.getBean(Config.class);
        if (config.rejectedUpdate().isPresent())
            return "rejected: " + config.rejectedUpdate().orElseThrow().reason();
        awaitStatus(voter, marker, KeyStatus.Effect.NOT_READ);
        return "accepted";
    }

    /** Returns the dry run of a second release. Asks again if a busy machine makes the instance miss the vote. */
    static VoteResponse dryRun(TestServer server, String name, String text) {
        Map<String, Object> edit = Map.of("application", name, "file", "application.yaml", "base", 1, "text", text);
        String body = Records.write(Map.of("edits", List.of(edit))).toUtf8();
        return await().forever()
                .pollDelay(Duration.ZERO)
                .until(
                        () -> {
                            var response = rest(server)
                                    .sendAsync("POST", "/api/v1/envs/test/vote", body)
                                    .join();
                            assertThat(response.statusCode())
                                    .as(response.body())
                                    .isEqualTo(200);
                            return Records.read(Bytes.utf8(response.body()), VoteResponse.class);
                        },
                        vote -> !vote.summary().contains("no response"));
    }

    /** Waits until a key has a status with this effect, and returns its detail. */
    static String awaitStatus(ConfigurableApplicationContext context, String key, KeyStatus.Effect effect) {
        Config config = context.getBean(Config.class);
        return await().pollInterval(Duration.ofMillis(5))
                .atMost(Duration.ofSeconds(30))
                .until(
                        () -> config.keyStatuses().stream()
                                .filter(each -> each.key().equals(key))
                                .toList(),
                        found -> found.size() == 1 && found.get(0).effect() == effect)
                .get(0)
                .detail();
    }

    /** Returns a client that has the administrator's token. */
    static RestClient rest(TestServer server) {
        return RestClient.of(server.endpoint()).withToken(server.token());
    }

    /** Waits until the server's JSON list of an application's instances meets a condition. */
    static void awaitInstances(TestServer server, String application, Predicate<String> condition)
            throws InterruptedException {
        String path = "/api/v1/envs/" + ENVIRONMENT + "/apps/" + application + "/instances";
        until(() ->
                condition.test(rest(server).sendAsync("GET", path, "").join().body()));
    }

    static String copiesIn(Path directory) {
        return "attune.start.directory=" + directory;
    }

    /** Waits for something that becomes true. */
    static void until(BooleanSupplier fact) throws InterruptedException {
        await().atMost(Duration.ofMinutes(1))
                .dontCatchUncaughtExceptions()
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .until(fact::getAsBoolean);
    }
}
