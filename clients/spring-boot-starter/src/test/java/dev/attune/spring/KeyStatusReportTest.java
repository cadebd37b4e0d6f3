package dev.attune.spring;

import static dev.attune.model.config.KeyStatus.Effect.FAILED;
import static dev.attune.model.config.KeyStatus.Effect.LIVE;
import static dev.attune.model.config.KeyStatus.Effect.NOT_READ;
import static dev.attune.model.config.KeyStatus.Effect.OVERRIDDEN;
import static dev.attune.model.config.KeyStatus.Effect.RESTART_REQUIRED;
import static dev.attune.model.config.KeyStatus.Effect.UNKNOWN;
import static dev.attune.spring.Started.app;
import static dev.attune.spring.Started.awaitStatus;
import static dev.attune.spring.Started.release;
import static dev.attune.spring.Started.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.client.config.Config;
import dev.attune.spring.actuate.AttuneEndpoint;
import dev.attune.spring.actuate.AttuneMetrics;
import dev.attune.spring.adapter.ComponentAdapter;
import dev.attune.spring.adapter.PropertyChange;
import dev.attune.spring.adapter.UndoLog;
import dev.attune.spring.live.AttuneReleaseEvent;
import dev.attune.spring.live.Live;
import dev.attune.testkit.TestServer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;

/** Each changed key gets the status that describes its real effect, and a failed release is undone. */
@Timeout(120)
@Tag("full")
class KeyStatusReportTest {
    // Runtime state, so validation cannot foresee the failures that depend on it.
    private static final AtomicInteger UNLUCKY = new AtomicInteger(13);

    private static TestServer server;
    private static ConfigurableApplicationContext context;
    private static int releases;
    private static volatile int lastDiscount;

    @ConfigurationProperties("shop")
    static class Shop {
        private volatile int discount;

        public void setDiscount(int discount) {
            // The static field keeps validation from calling this setter.
            lastDiscount = discount;
            this.discount = discount;
            if (discount == UNLUCKY.get()) throw new IllegalStateException("unlucky");
        }
    }

    @ConfigurationProperties("copied")
    static class Copied {
        private int size;

        public void setSize(int size) {
            this.size = size;
        }
    }

    @ConfigurationProperties("held")
    record Held(int size) {}

    static class Worker {
        final Live<Shop> shop;
        final List<String> greetings = new CopyOnWriteArrayList<>();

        @Value("${greeting:none}")
        volatile String greeting = "";

        @Value("#{environment['motto'] ?: ''}")
        volatile String motto = "";

        Worker(Live<Shop> shop) {
            this.shop = shop;
        }

        @Value("${threads:1}")
        void setThreads(int threads) {
            if (threads == UNLUCKY.get()) throw new IllegalStateException("unlucky");
        }

        @EventListener
        void fail(AttuneReleaseEvent event) {
            if (event.newValue("explode").isPresent()) throw new AssertionError("unlucky");
        }

        @EventListener
        void record(AttuneReleaseEvent event) {
            greetings.add(greeting);
        }
    }

    /** Stands for an adapter that a user writes. */
    static class Valve implements ComponentAdapter {
        private final String name;
        volatile int width;

        Valve(String name) {
            this.name = name;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public boolean handles(ConfigurationPropertyName key) {
            return key.toString().startsWith(name + ".");
        }

        @Override
        public void validate(PropertyChange change) {
            if (bindWidth(change) < 0) throw new IllegalArgumentException("negative width");
        }

        @Override
        public void apply(PropertyChange change, UndoLog undo) {
            change.requireRestart(name + ".material", "cast at startup");
            int old = width;
            undo.add(() -> width = old);
            width = bindWidth(change);
            if (width == 13) throw new IllegalStateException("unlucky");
        }

        private int bindWidth(PropertyChange change) {
            return change.binder().bind(name + ".width", Integer.class).orElse(0);
        }

        @Override
        public Map<String, String> currentValues() {
            return Map.of(name + ".width", String.valueOf(width));
        }
    }

    @Configuration
    @EnableAutoConfiguration
    @EnableConfigurationProperties({Shop.class, Copied.class, Held.class})
    static class Application {
        @Bean
        Worker worker(Live<Shop> shop) {
            return new Worker(shop);
        }

        @Bean
        Object pool(@Value("${pool-size:1}") int size, Copied copied, Held held, Environment environment) {
            return List.of(size, copied.size, held, environment.getProperty("region", ""));
        }

        @Bean
        @ConditionalOnProperty("feature")
        Object feature() {
            return new Object();
        }

        @Bean
        Valve valve() {
            return new Valve("valve");
        }

        @Bean
        Valve tap() {
            return new Valve("tap");
        }
    }

    @BeforeAll
    static void start() throws Exception {
        server = TestServer.start();
        server.put("test", "statuses", "application.yaml", "greeting: hello");
        context = app(
                server,
                "statuses",
                Application.class,
                "fixed=command-line",
                "valve.width=${width:0}",
                "attune.adapters.tap.enabled=false",
                "management.endpoints.web.exposure.include=attune");
    }

    @AfterAll
    static void stop() throws Exception {
        context.close();
        server.close();
    }

    @BeforeEach
    void reset() throws Exception {
        release(server, context, "greeting: hello\nreset: " + releases++);
    }

    @Test
    void everyChangedKey_getsItsOwnStatus() throws Exception {
        assertThat(context.getEnvironment().getProperty("polled")).isNull();
        release(server, context, """
                greeting: hi
                motto: go
                shop: {discount: 5, typo: 1}
                width: 4
                valve.material: brass
                tap.width: 2
                fixed: released
                pool-size: 2
                region: eu
                feature: true
                held.size: 2
                copied.size: 2
                polled: 1
                spring.lifecycle.timeout-per-shutdown-phase: 9s
                logging.file.name: other.log
                """);

        Worker worker = context.getBean(Worker.class);
        assertThat(List.of(worker.greeting, worker.motto)).containsExactly("hi", "go");
        assertThat(worker.shop.get().discount).isEqualTo(5);
        assertThat(context.getBean("valve", Valve.class).width).isEqualTo(4);
        assertThat(context.getBean("tap", Valve.class).width).isZero();
        for (String key : List.of("greeting", "motto", "shop.discount", "width")) awaitStatus(context, key, LIVE);
        for (String key : List.of("shop.typo", "tap.width")) awaitStatus(context, key, NOT_READ);
        for (String key : List.of("copied.size", "polled")) awaitStatus(context, key, UNKNOWN);
        for (String key : List.of(
                "pool-size", "region", "feature", "spring.lifecycle.timeout-per-shutdown-phase", "logging.file.name"))
            awaitStatus(context, key, RESTART_REQUIRED);
        assertThat(awaitStatus(context, "held.size", RESTART_REQUIRED)).contains("Live<Held>");
        assertThat(awaitStatus(context, "valve.material", RESTART_REQUIRED)).contains("cast at startup");
        assertThat(awaitStatus(context, "fixed", OVERRIDDEN)).contains("commandLineArgs");

        assertThat(context.getBean(AttuneEndpoint.class).status().toString())
                .containsPattern("region=\\{[^}]*restart_required")
                .contains("valve={valve.width=4}");
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        context.getBean(AttuneMetrics.class).bindTo(registry);
        assertThat(registry.get("attune.keys")
                        .tag("status", "overridden")
                        .gauge()
                        .value())
                .isEqualTo(1);

        release(server, context, "greeting: hi");
        awaitStatus(context, "region", LIVE);
    }

    @Test
    void overriddenKey_isForgottenAfterItsRemoval() throws Exception {
        release(server, context, "fixed: 77");
        awaitStatus(context, "fixed", OVERRIDDEN);
        release(server, context, "greeting: one");
        release(server, context, "greeting: two\nlater: 1");
        awaitStatus(context, "later", NOT_READ);
        assertThat(context.getBean(Config.class).keyStatuses())
                .noneMatch(status -> status.key().equals("fixed"));
    }

    @Test
    void keyThatAnotherSpellingHides_isOverridden() throws Exception {
        release(server, context, "shop:\n  discount: 5\n  Discount: 7\nhosts: x,y\nhosts[2]: z");

        assertThat(context.getBean(Shop.class).discount).isEqualTo(5);
        assertThat(awaitStatus(context, "shop.Discount", OVERRIDDEN)).contains("shop.discount");
        assertThat(awaitStatus(context, "hosts[2]", OVERRIDDEN)).contains("the key hosts");
        awaitStatus(context, "shop.discount", UNKNOWN);
    }

    @Test
    void adapter_rejectsARelease() throws Exception {
        release(server, context, "width: -1");

        assertThat(context.getBean(Config.class).rejectedUpdate().orElseThrow().reason())
                .isEqualTo("negative width");
    }

    @ParameterizedTest
    @CsvSource({
        "'shop.discount: 13', shop.discount, Shop",
        "'shop.discount: 5\nthreads: 13', threads, setThreads",
        "'shop.discount: 5\nwidth: 13', width, adapter valve",
        "'shop.discount: 5\nwidth: 4\nexplode: now', explode, listener"
    })
    void failureWhileApplying_undoesTheWholeRelease(String text, String key, String component) throws Exception {
        release(server, context, "greeting: bad\n" + text);

        assertThat(awaitStatus(context, key, FAILED)).contains(component, "unlucky");
        awaitStatus(context, "greeting", FAILED);
        Worker worker = context.getBean(Worker.class);
        assertThat(worker.greeting).isEqualTo("hello");
        assertThat(worker.greetings).as("what listeners saw last").endsWith("hello");
        assertThat(worker.shop.get().discount).isZero();
        assertThat(List.of(context.getBean(Shop.class).discount, lastDiscount)).containsOnly(0);
        assertThat(context.getBean("valve", Valve.class).width).isZero();
        assertThat(context.getEnvironment().getProperty("greeting")).isEqualTo("hello");

        release(server, context, "greeting: bad");
        assertThat(worker.greeting)
                .as("the next release starts from the values in use")
                .isEqualTo("bad");
        Config config = context.getBean(Config.class);
        until(() -> config.keyStatuses().stream().noneMatch(each -> each.effect() == FAILED));
    }

    @ParameterizedTest
    @CsvSource({"threads: 13, ROLLED_BACK", "threads: many, ABORTED"})
    void atomicRollout_thatFailsOrIsRejected_leavesTheOldValues(String line, String phase) throws Exception {
        String started = call(
                "/rollouts",
                "{\"files\":[{\"application\":\"statuses\",\"file\":\"application.yaml\",\"text\":\"greeting: bad\\n"
                        + line + "\"}]}");
        Matcher number = Pattern.compile("\"number\":(\\d+)").matcher(started);
        assertThat(number.find()).as(started).isTrue();

        assertThat(call("/rollouts/" + number.group(1) + "?wait=25", ""))
                .contains("\"phase\":\"" + phase + "\"", "setThreads");
        assertThat(context.getBean(Worker.class).greeting).isEqualTo("hello");
    }

    /** Sends a POST request, or a GET request if the body is empty. */
    private static String call(String path, String body) throws Exception {
        return Started.rest(server)
                .withHeader("Content-Type", "application/json")
                .send(body.isEmpty() ? "GET" : "POST", "/api/v1/envs/test" + path, body)
                .body();
    }
}
