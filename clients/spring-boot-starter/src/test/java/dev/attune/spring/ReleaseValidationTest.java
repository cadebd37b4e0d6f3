package dev.attune.spring;

import static dev.attune.spring.Started.app;
import static dev.attune.spring.Started.release;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.client.config.Config;
import dev.attune.client.config.ConfigChange;
import dev.attune.client.config.ConfigParticipant;
import dev.attune.spring.live.Live;
import dev.attune.testkit.TestServer;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.validation.constraints.AssertTrue;
import jakarta.validation.constraints.Max;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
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
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.validation.annotation.Validated;

/** Validation covers every properties class and has no side effects. A commit changes only what the release changes. */
@Timeout(120)
@Tag("full")
class ReleaseValidationTest {
    private static final List<String> EFFECTS = new CopyOnWriteArrayList<>();

    private static TestServer server;
    private static ConfigurableApplicationContext context;
    private static int releases;

    /** Every member has a side effect. */
    @Validated
    @ConfigurationProperties("pay")
    static class Pay {
        private final AtomicLong payments = new AtomicLong();
        private final Map<String, String> headers = new LinkedHashMap<>(Map.of("accept", "json"));
        private List<Route> routes = new ArrayList<>();
        private String url = "none";
        private String derived = "";

        @Max(10) int retries = 3;

        Pay() {
            EFFECTS.add("new Pay");
        }

        public void setUrl(String url) {
            EFFECTS.add("url " + url);
            this.url = url;
        }

        public void setRetries(int retries) {
            EFFECTS.add("retries " + retries);
            this.retries = retries;
        }

        public void setRoutes(List<Route> routes) {
            this.routes = routes;
        }

        public Map<String, String> getHeaders() {
            return headers;
        }

        @PostConstruct
        void derive() {
            EFFECTS.add("init");
            derived = url.toUpperCase(Locale.ROOT);
        }

        @Scheduled(cron = "0 0 0 1 1 *")
        void bill() {}
    }

    record Route(String path, int weight) {
        Route {
            EFFECTS.add("new Route " + path);
        }
    }

    @ConfigurationProperties("mail")
    static class Mailer {
        public void setHost(String host) {
            EFFECTS.add("host " + host);
        }

        @PreDestroy
        void close() {
            EFFECTS.add("destroyed");
        }
    }

    /** Has no side effects, so its constructor and its cross-field constraint can run before the commit. */
    @Validated
    @ConfigurationProperties("range")
    record Range(int low, int high) {
        Range {
            if (low < 0) throw new IllegalArgumentException("low is negative: " + low);
        }

        @AssertTrue(message = "low <= high") boolean isOrdered() {
            return low <= high;
        }
    }

    @Validated
    @ConfigurationProperties("captcha")
    static class Captcha {
        @Max(100) int length;

        public void setLength(int length) {
            this.length = length;
        }
    }

    @Configuration
    @ConfigurationProperties("storage")
    static class Storage {
        private volatile String bucket = "";

        public void setBucket(String bucket) {
            this.bucket = bucket;
        }
    }

    @Configuration
    @EnableAutoConfiguration
    @EnableScheduling
    @Import(Storage.class)
    @EnableConfigurationProperties({Pay.class, Mailer.class, Range.class})
    static class Application {
        @Bean
        @RefreshScope
        Captcha captcha() {
            return new Captcha();
        }

        @Bean
        Object limiter(@Value("${limit:1}") int limit, Live<Pay> pay) {
            return List.of(limit, pay);
        }
    }

    @BeforeAll
    static void start() throws Exception {
        server = TestServer.start();
        server.put("test", "checked", "application.yaml", "pay.url: good\nmail.host: a\n");
        context = app(server, "checked", Application.class, "spring.jmx.enabled=true", "spring.jmx.unique-names=true");
    }

    @AfterAll
    static void stop() throws Exception {
        context.close();
        server.close();
    }

    @BeforeEach
    void reset() throws Exception {
        release(server, context, "pay.url: good\nmail.host: a\nreset: " + releases++);
        EFFECTS.clear();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            limit: five                                      | @Value of limiter.limiter(…)
            pay.retries: 11                                  | pay.retries: 11 (expected:
            pay.retries: many                                | pay.retries:
            pay.routes: [{path: a}, {path: b, weight: x}]    | pay.routes[1].weight:
            range.low: -1                                    | low is negative: -1
            range: {low: 2, high: 1}                         | low <= high
            captcha.length: 500                              | captcha.length: 500
            spring.task.execution.pool.core-size: 2O         | spring.task.execution.pool.core-size:
            spring.lifecycle.timeout-per-shutdown-phase: a   | spring.lifecycle.timeout-per-shutdown-phase:
            management.endpoint.health.group.r.include: dbb  | health contributors
            spring.main.banner-mode: loud                    | spring.main.banner-mode:
            """)
    void invalidRelease_isRejected_withoutRunningApplicationCode(String line, String reason) throws Exception {
        release(server, context, "pay.url: bad\nmail.host: b\n" + line);

        assertThat(context.getBean(Config.class).rejectedUpdate().orElseThrow().reason())
                .contains(reason);
        assertThat(EFFECTS).isEmpty();
        assertThat(context.getBean(Pay.class).url).isEqualTo("good");
    }

    @Test
    void healthGroupOfExistingContributors_isAccepted() throws Exception {
        release(server, context, "management.endpoint.health.group.r.include: ping, diskSpace");
        assertThat(context.getBean(Config.class).rejectedUpdate()).isEmpty();
    }

    @Test
    void validRelease_thatAnotherParticipantRejects_hasNoEffect() throws Exception {
        Config.Registration rejecting = context.getBean(Config.class).participate(new ConfigParticipant() {
            @Override
            public Optional<String> prepare(ConfigChange change) {
                return Optional.of("no");
            }
        });
        release(server, context, "pay: {url: other, routes: [{path: a}]}\nmail.host: b");
        rejecting.close();

        assertThat(context.getBean(Config.class).rejectedUpdate().orElseThrow().reason())
                .isEqualTo("no");
        assertThat(EFFECTS).isEmpty();
    }

    @Test
    void commit_callsTheSettersOfChangedKeysOnly_andKeepsTheApplicationsState() throws Exception {
        Pay pay = context.getBean(Pay.class);
        pay.payments.set(41);
        pay.getHeaders().put("own", "1");

        release(
                server,
                context,
                "pay: {url: new, headers: {x: y}, routes: [{path: a}]}\nmail.host: a\nstorage.bucket: b");

        assertThat(EFFECTS).containsExactlyInAnyOrder("url new", "new Route a", "init");
        assertThat(pay.derived).isEqualTo("NEW");
        assertThat(pay.routes).extracting(Route::path).containsExactly("a");
        assertThat(pay.payments).hasValue(41);
        assertThat(pay.getHeaders()).containsOnlyKeys("accept", "x", "own");
        assertThat(context.getBean(Storage.class).bucket).isEqualTo("b");
        assertThat(context.getBean(ScheduledAnnotationBeanPostProcessor.class).getScheduledTasks())
                .hasSize(1);

        release(server, context, "mail.host: a");

        assertThat(pay.url).isEqualTo("none");
        assertThat(pay.routes).isEmpty();
        assertThat(pay.getHeaders()).containsOnlyKeys("accept", "own");
    }
}
