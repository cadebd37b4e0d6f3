package dev.attune.spring.adapter.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.api.apply.VoteResponse;
import dev.attune.client.config.Config;
import dev.attune.config.record.Records;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.Bytes;
import dev.attune.model.config.KeyStatus;
import dev.attune.model.signal.Measurement;
import dev.attune.spring.adapter.ComponentAdapter;
import dev.attune.spring.live.AttuneReleaseEvent;
import dev.attune.testkit.TestServer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.DefaultResourceLoader;

/** A server and one application that imports from it. Each release is the base properties plus the given lines. */
final class RunningApplication implements AutoCloseable {
    private static final String NAME = "shop";
    private static final String FILE = "application.properties";
    private static final String TOMCAT_PACKAGE = "org.apache.catalina";
    private static final String JETTY_PACKAGE = "org.eclipse.jetty";

    private final TestServer server;
    private final Map<String, String> base;
    private final ConfigurableApplicationContext context;
    private final Config config;
    private int releases;

    /** The web server of an application, and the packages that are hidden to select it. */
    enum Web {
        NONE(WebApplicationType.NONE, TOMCAT_PACKAGE, JETTY_PACKAGE),
        TOMCAT(WebApplicationType.SERVLET, JETTY_PACKAGE),
        JETTY(WebApplicationType.SERVLET, TOMCAT_PACKAGE),
        GATEWAY(WebApplicationType.REACTIVE, TOMCAT_PACKAGE, JETTY_PACKAGE);

        private final WebApplicationType type;
        private final String hidden;

        Web(WebApplicationType type, String... hidden) {
            this.type = type;
            this.hidden = String.join(",", hidden);
        }
    }

    RunningApplication(Class<?> source, Web web, String baseProperties) throws IOException, InterruptedException {
        server = TestServer.start();
        base = parse(baseProperties);
        server.put("test", NAME, FILE, render(""));
        context = new SpringApplicationBuilder(source)
                .resourceLoader(new DefaultResourceLoader(new FilteredClassLoader(web.hidden.split(",", -1))))
                .web(web.type)
                .properties("server.port=0")
                .bannerMode(Banner.Mode.OFF)
                .run(
                        "--spring.application.name=" + NAME,
                        "--spring.config.import=attune:",
                        "--attune.environment=test",
                        "--attune.endpoints=" + server.endpoint(),
                        "--attune.token=" + server.token(),
                        "--attune.start.local-copies=false",
                        "--attune.signals.interval=500ms",
                        "--server.address=127.0.0.1",
                        "--server.shutdown=immediate",
                        "--logging.level.root=WARN",
                        "--spring.cloud.compatibility-verifier.enabled=false",
                        "--spring.cloud.gateway.enabled=" + (web == Web.GATEWAY),
                        "--spring.cloud.gateway.server.webflux.enabled=" + (web == Web.GATEWAY));
        context.addApplicationListener(event -> {
            if (event instanceof AttuneReleaseEvent release
                    && release.newValue("explode").isPresent()) throw new IllegalStateException("exploded");
        });
        config = context.getBean(Config.class);
    }

    private static Map<String, String> parse(String lines) {
        Map<String, String> properties = new TreeMap<>();
        lines.lines()
                .filter(line -> !line.isBlank())
                .map(line -> line.split("=", 2))
                .forEach(pair -> properties.put(pair[0], pair.length == 1 ? "" : pair[1]));
        return properties;
    }

    private String render(String lines) {
        Map<String, String> all = new TreeMap<>(base);
        all.putAll(parse(lines));
        all.values().removeIf(String::isEmpty);
        all.put("release", Integer.toString(releases++));
        return all.entrySet().stream().map(Object::toString).collect(Collectors.joining("\n"));
    }

    <T> T bean(Class<T> type) {
        return context.getBean(type);
    }

    ConfigurableApplicationContext context() {
        return context;
    }

    RestClient rest() {
        return RestClient.of("http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port"));
    }

    /** Publishes a release without waiting for the application. A line without a value removes its key. */
    void publish(String lines) {
        String path = "/api/v1/envs/test/apps/" + NAME + "/files/" + FILE + "?strategy=immediate";
        var response = RestClient.of(server.endpoint())
                .withToken(server.token())
                .sendAsync("PUT", path, render(lines))
                .join();
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
    }

    /** Publishes a release and waits for its outcome. Returns the reason if the application has rejected it. */
    Optional<String> tryRelease(String... lines) {
        long rejected = config.vetoedCount();
        AtomicBoolean applied = new AtomicBoolean();
        Config.Registration listener = config.onChange(change -> applied.set(true));
        publish(String.join("\n", lines));
        awaitTrue(() -> applied.get() || config.vetoedCount() > rejected);
        listener.close();
        return applied.get()
                ? Optional.empty()
                : Optional.of(config.rejectedUpdate().orElseThrow().reason());
    }

    /** Makes a dry run. Asks again if the instance misses the vote, or its status is outdated. */
    private VoteResponse vote(String... lines) {
        long current =
                Objects.requireNonNull(config.snapshot().files().get(FILE)).release();
        Map<String, Object> edit =
                Map.of("application", NAME, "file", FILE, "base", current, "text", render(String.join("\n", lines)));
        String body = Records.write(Map.of("edits", List.of(edit))).toUtf8();
        RestClient client = RestClient.of(server.endpoint()).withToken(server.token());
        return await().forever()
                .pollDelay(Duration.ZERO)
                .until(
                        () -> Records.read(
                                Bytes.utf8(client.call("POST", "/api/v1/envs/test/vote", body)), VoteResponse.class),
                        each -> !each.summary().matches(".*(no response|already rejects).*"));
    }

    /** Returns the forecast of a dry run for one key. */
    VoteResponse.Key forecast(String line, String key) {
        return Objects.requireNonNull(vote(line).forecast()).stream()
                .filter(each -> each.key().equals(key))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the summary of a dry run, and a line for each key. */
    String dryRun(String... lines) {
        VoteResponse vote = vote(lines);
        return vote.summary()
                + Stream.ofNullable(vote.forecast())
                        .flatMap(List::stream)
                        .filter(each -> !each.key().equals("release"))
                        .map(each ->
                                "\n" + each.key() + " " + each.effect() + (each.warning() ? "! " + each.detail() : ""))
                        .collect(Collectors.joining());
    }

    /** Releases lines, and checks that the key of each is reported as live. */
    void releaseLive(String... lines) {
        assertThat(tryRelease(lines)).isEmpty();
        parse(String.join("\n", lines)).keySet().forEach(key -> awaitStatus(key, KeyStatus.Effect.LIVE));
    }

    /** Releases lines together with a key that makes a listener fail after all adapters have run. */
    void releaseAndFail(String... lines) {
        tryRelease(String.join("\n", lines), "explode=now");
        assertThat(awaitStatus("explode", KeyStatus.Effect.FAILED))
                .contains("exploded")
                .doesNotContain("undo failed");
    }

    /** Waits until a key has a status with this effect, and returns its detail. */
    String awaitStatus(String key, KeyStatus.Effect effect) {
        return await().pollInterval(Duration.ofMillis(5))
                .atMost(Duration.ofMinutes(1))
                .until(
                        () -> config.keyStatuses().stream()
                                .filter(status -> status.key().equals(key))
                                .toList(),
                        found -> found.size() == 1 && found.get(0).effect() == effect)
                .get(0)
                .detail();
    }

    /** Returns the metrics and the current values that all adapters report. */
    Map<String, String> readReports() {
        Map<String, String> reports = new TreeMap<>();
        for (ComponentAdapter adapter :
                context.getBeansOfType(ComponentAdapter.class).values()) {
            reports.putAll(adapter.currentValues());
            adapter.collectMetrics(metric -> {
                if (metric.value() instanceof Measurement.Counter counter)
                    reports.put(metric.name(), Long.toString(Math.round(counter.value())));
                if (metric.value() instanceof Measurement.Gauge gauge)
                    reports.put(metric.name(), Long.toString(Math.round(gauge.value())));
            });
        }
        return reports;
    }

    /** Returns the server's list of the metrics that it has received from the application. */
    String listReceivedMetrics() throws IOException, InterruptedException {
        return RestClient.of(server.endpoint())
                .withToken(server.token())
                .call("GET", "/api/v1/envs/test/apps/" + NAME + "/signals", "");
    }

    static void awaitTrue(Callable<Boolean> condition) {
        await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .atMost(Duration.ofMinutes(1))
                .until(condition);
    }

    @Override
    public void close() throws IOException {
        context.close();
        server.close();
    }

    DefaultListableBeanFactory beanFactory() {
        return (DefaultListableBeanFactory) context.getBeanFactory();
    }
}
