package dev.attune.spring;

import static dev.attune.spring.Started.ENVIRONMENT;
import static dev.attune.spring.Started.app;
import static dev.attune.spring.Started.awaitInstances;
import static dev.attune.spring.Started.awaitStatus;
import static dev.attune.spring.Started.release;
import static dev.attune.spring.Started.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.client.config.Config;
import dev.attune.client.config.ConfigChange;
import dev.attune.client.config.ConfigParticipant;
import dev.attune.model.config.KeyStatus.Effect;
import dev.attune.spring.adapter.ComponentAdapter;
import dev.attune.spring.adapter.PropertyChange;
import dev.attune.spring.adapter.UndoLog;
import dev.attune.spring.adapter.support.LibraryCalls;
import dev.attune.spring.live.ReleaseSwitch;
import dev.attune.testkit.TestConfig;
import dev.attune.testkit.TestServer;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** What an instance does not vote on: changes that it has rejected before, unsafe dry runs, and anything as an observer. */
@Timeout(120)
@Tag("full")
class VotingLimitsTest {
    private static final String FILE = "application.yaml";

    private static TestServer server;

    /** Has not declared that its validation is free of side effects. */
    static class Service implements ComponentAdapter {
        @Value("${jwt.expiration:1}")
        volatile long expiration;

        @Value("${pool.size:1}")
        volatile int size;

        @Value("#{'${hosts:a}'.split(',')}")
        volatile List<String> hosts = List.of();

        volatile int validations;

        @Override
        public String name() {
            return "service";
        }

        @Override
        public boolean handles(ConfigurationPropertyName key) {
            return key.toString().equals("service.url");
        }

        @Override
        public void validate(PropertyChange change) {
            validations = 1;
        }

        @Override
        public void apply(PropertyChange change, UndoLog undo) {}
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {
        @Bean
        Service service() {
            return new Service();
        }
    }

    @BeforeAll
    static void start() throws Exception {
        server = TestServer.start();
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    @Test
    void forcedValueThatIsRejected_doesNotBlockOtherKeys() throws Exception {
        server.put(ENVIRONMENT, "forced", FILE, "jwt.expiration: 600\npool.size: 2");
        try (ConfigurableApplicationContext context = app(server, "forced", Application.class)) {
            Service service = context.getBean(Service.class);
            release(server, context, "jwt.expiration: 30m\npool.size: 2");

            server.put(ENVIRONMENT, "forced", "logs.yaml", "logging.level.com.example.forced: debug");
            awaitStatus(context, "logging.level.com.example.forced", Effect.LIVE);
            awaitInstances(server, "forced", json -> json.contains("\"rejected\"") && json.contains("stays in use"));
            release(server, context, "jwt.expiration: 30m\npool.size: 3");
            release(server, context, "jwt.expiration: 30m\npool.size: 4");

            assertThat(service.size).isEqualTo(4);
            assertThat(service.expiration).isEqualTo(600);
            assertThat(context.getEnvironment().getProperty("jwt.expiration")).isEqualTo("600");
            assertThat(awaitStatus(context, "jwt.expiration", Effect.FAILED)).startsWith("rejected");

            release(server, context, "jwt.expiration: 1800\npool.size: 4");
            assertThat(service.expiration).isEqualTo(1800);
            assertThat(context.getBean(Config.class).rejectedUpdate()).isEmpty();
        }
    }

    @Test
    void fileThatSpringCannotRead_isRejected_butAStoredOneDoesNotStopTheStart() throws Exception {
        // Spring takes this text for a number, and cannot parse it.
        server.put(ENVIRONMENT, "tags", "stack.yaml", "bucket: ._");
        try (ConfigurableApplicationContext context = app(server, "tags", Application.class)) {
            release(server, context, "pool.size: 2");
            assertThat(context.getBean(Service.class).size).isEqualTo(2);

            release(server, context, "pool.size: 3\nother: ._");

            assertThat(context.getBean(Config.class)
                            .rejectedUpdate()
                            .orElseThrow()
                            .reason())
                    .startsWith("Spring Boot cannot read application.yaml release 2: ");
        }
    }

    private static String dryRun(ConfigurableApplicationContext context, String text) {
        List<?> participants = (List<?>)
                Objects.requireNonNull(LibraryCalls.readField(context.getBean(ReleaseSwitch.class), "participants"));
        try (TestConfig proposed = TestConfig.ofFile(FILE, text)) {
            ConfigChange change = new ConfigChange(
                    context.getBean(Config.class).snapshot(), proposed.config().snapshot());
            return ((ConfigParticipant) participants.get(0))
                    .findDryRunGuard(change)
                    .map(guard -> guard.veto(change).orElse("accepted"))
                    .orElse("abstained");
        }
    }

    @Test
    void dryRun_onlyBindsAndValidates() throws Exception {
        server.put(ENVIRONMENT, "dry", FILE, "pool.size: 2");
        try (ConfigurableApplicationContext context = app(server, "dry", Application.class)) {
            // On a busy machine, the first check can run out of time.
            until(() -> !dryRun(context, "pool.size: many").equals("accepted"));
            assertThat(dryRun(context, "pool.size: many")).contains("size", "many");
            assertThat(dryRun(context, "logging.level.root: loud")).contains("logging.level.root");
            assertThat(dryRun(context, "pool.size: 3\nservice.url: elsewhere")).isEqualTo("accepted");

            assertThat(dryRun(context, "pool.size: '#{1 + 1}'")).isEqualTo("abstained");
            assertThat(dryRun(context, "hosts: b")).isEqualTo("abstained");
            assertThat(dryRun(context, "pool.size: ${java.version}")).isEqualTo("abstained");

            assertThat(context.getBean(Service.class).validations).isZero();
            assertThat(context.getEnvironment().getProperty("pool.size")).isEqualTo("2");
        }
    }

    @Test
    void observer_followsReleases_andIsListedWithoutAVote() throws Exception {
        server.put(ENVIRONMENT, "laptop", FILE, "pool.size: 2");
        try (ConfigurableApplicationContext context =
                app(server, "laptop", Application.class, "attune.observer=true", "attune.restart.enabled=true")) {
            server.put(ENVIRONMENT, "laptop", FILE, "pool.size: 3");

            until(() -> context.getBean(Service.class).size == 3);
            awaitInstances(server, "laptop", json -> json.contains("\"follower\":true"));
        }
    }
}
