package dev.attune.spring;

import static dev.attune.model.config.KeyStatus.Effect.FAILED;
import static dev.attune.model.config.KeyStatus.Effect.LIVE;
import static dev.attune.spring.Started.app;
import static dev.attune.spring.Started.awaitStatus;
import static dev.attune.spring.Started.release;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.config.KeyStatus;
import dev.attune.spring.adapter.support.LibraryCalls;
import dev.attune.spring.source.AttuneConnection;
import dev.attune.testkit.AttuneExtension;
import dev.attune.testkit.TestServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.context.LifecycleProperties;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;

/** A Spring Cloud application keeps its refresh scope, its events and its bootstrap file. */
@Timeout(120)
@ExtendWith(AttuneExtension.class)
@Tag("full")
class SpringCloudTest {
    // Stands for the state of a database, which validation cannot see.
    private static final AtomicReference<String> REFUSED = new AtomicReference<>("wrong");

    @ConfigurationProperties("db")
    static class Database {
        private String password = "";

        public void setPassword(String password) {
            this.password = password;
        }
    }

    @Configuration
    @EnableAutoConfiguration
    @EnableConfigurationProperties(Database.class)
    static class Application {
        final List<String> created = new CopyOnWriteArrayList<>();
        final List<Set<String>> events = new CopyOnWriteArrayList<>();

        private Supplier<String> create(String name, String value) {
            if (value.equals(REFUSED.get())) throw new IllegalStateException("access denied");
            created.add(name);
            return () -> value;
        }

        @Bean
        @RefreshScope
        Supplier<String> pool(Database database) {
            return create("pool", database.password);
        }

        @EventListener
        void record(EnvironmentChangeEvent event) {
            events.add(event.getKeys());
        }

        @Bean
        @RefreshScope
        Supplier<String> timeout(LifecycleProperties properties) {
            return create("timeout", properties.getTimeoutPerShutdownPhase().toString());
        }

        @Bean
        @RefreshScope
        Supplier<String> greeter(@Value("${greeting:none}") String greeting) {
            return create("greeter", greeting);
        }

        @Bean
        @RefreshScope
        Supplier<String> region(Environment environment) {
            return create("region", environment.getProperty("region", "none"));
        }
    }

    record Vault(Database database) {}

    static class FirstUse implements Supplier<String> {
        @Autowired
        Environment environment;

        private String value = "";

        @Override
        public String get() {
            if (value.isEmpty()) value = environment.getRequiredProperty("lazy");
            return value;
        }
    }

    @ConfigurationProperties("mail")
    static class Mail {
        private String host = "";

        public String getHost() {
            return host;
        }

        public void setHost(String host) {
            this.host = host;
        }
    }

    @Configuration
    @EnableAutoConfiguration
    @EnableConfigurationProperties(Database.class)
    static class IndirectApplication {
        @Bean
        Vault vault(Database database) {
            return new Vault(database);
        }

        @Bean
        @RefreshScope
        Supplier<String> viaService(Vault vault) {
            return vault.database().password::toString;
        }

        @Bean
        @RefreshScope
        Supplier<String> viaContext(ConfigurableApplicationContext context) {
            return context.getBean(Database.class).password::toString;
        }

        @Bean
        @RefreshScope
        Supplier<String> viaMap(Environment environment) {
            return Binder.get(environment).bind("map", Map.class).get()::toString;
        }

        @Bean
        @RefreshScope
        FirstUse firstUse() {
            return new FirstUse();
        }

        @Bean
        @RefreshScope
        Mail mail() {
            return new Mail();
        }

        @Bean
        StringBuilder copy(Mail mail) {
            return new StringBuilder(mail.getHost());
        }
    }

    @Test
    void beansThatReadAValueIndirectly_areRefreshed(TestServer server) throws Exception {
        server.put("test", "indirect", "application.yaml", "{db.password: old, map: {a: 1}, lazy: old, mail.host: a}");
        try (ConfigurableApplicationContext context = app(server, "indirect", IndirectApplication.class)) {
            assertThat(valueOf(context, "firstUse")).isEqualTo("old");

            release(server, context, "{db.password: new, map: {a: 1, b: 2}, lazy: old, mail.host: b}");
            assertThat(Stream.of("viaService", "viaContext", "viaMap").map(bean -> valueOf(context, bean)))
                    .containsExactly("new", "new", "{a=1, b=2}");
            awaitStatus(context, "map.b", LIVE);
            assertThat(awaitStatus(context, "mail.host", KeyStatus.Effect.UNKNOWN))
                    .contains("IndirectApplication.copy()");

            release(server, context, "{db.password: new, map: {a: 1, b: 2}, lazy: new, mail.host: b}");
            assertThat(valueOf(context, "firstUse")).isEqualTo("new");
        }
    }

    @Test
    void releaseThatFailed_isNotUsedByAnOfflineStart(@TempDir Path cache) throws Exception {
        String[] settings = {"attune.start.local-copies=true", Started.copiesIn(cache)};
        String endpoint;
        String token;
        try (TestServer server = TestServer.start()) {
            endpoint = server.endpoint();
            token = server.token();
            server.put("test", "cached", "application.yaml", "db.password: old");
            try (ConfigurableApplicationContext context = app(server, "cached", Application.class, settings)) {
                for (int note = 0; note < 4; note++) release(server, context, "db.password: wrong\nnote: " + note);
                // Closing waits only one second for the writes that take the failed releases out of the cache.
                Object disk = LibraryCalls.readField(
                        context.getBean(AttuneConnection.class).client(), "disk");
                ((ExecutorService) Objects.requireNonNull(disk))
                        .submit(() -> {})
                        .get();
            }
        }
        try (ConfigurableApplicationContext context = app(
                "cached",
                Application.class,
                settings[0],
                settings[1],
                "attune.endpoints=" + endpoint,
                "attune.token=" + token,
                "attune.start.timeout=200ms")) {
            assertThat(valueOf(context, "pool")).isEqualTo("old");
        }
    }

    private static Object valueOf(ConfigurableApplicationContext context, String bean) {
        return context.getBean(bean, Supplier.class).get();
    }

    @Test
    void release_refreshesOnlyTheBeansThatDependOnAChangedKey(TestServer server) throws Exception {
        server.put("test", "cloud", "application.yaml", "db.password: old");
        try (ConfigurableApplicationContext context = app(server, "cloud", Application.class)) {
            Application application = context.getBean(Application.class);
            application.created.clear();

            release(server, context, "db.password: old\nnote: x");
            assertThat(application.created).isEmpty();
            assertThat(application.events).containsExactly(Set.of("note"));

            release(server, context, "db.password: new\nregion: eu");
            assertThat(application.created).containsExactlyInAnyOrder("pool", "region");
            assertThat(List.of(valueOf(context, "pool"), valueOf(context, "region")))
                    .containsExactly("new", "eu");
            awaitStatus(context, "db.password", LIVE);
            awaitStatus(context, "region", LIVE);

            String timeout = "spring.lifecycle.timeout-per-shutdown-phase: 9s\n";
            release(server, context, timeout + "db.password: new\ngreeting: hi");
            assertThat(valueOf(context, "timeout"))
                    .isEqualTo(Duration.ofSeconds(9).toString());
            assertThat(valueOf(context, "greeter")).isEqualTo("hi");
            awaitStatus(context, "greeting", LIVE);

            release(server, context, timeout + "db.password: wrong\ngreeting: bad");
            assertThat(awaitStatus(context, "db.password", FAILED)).contains("access denied");
            assertThat(List.of(valueOf(context, "pool"), valueOf(context, "greeter")))
                    .containsExactly("new", "hi");
        }
    }

    @Test
    void importInTheBootstrapFile_isOneInstance(TestServer server, @TempDir Path directory) throws Exception {
        server.put("test", "bootstrapped", "application.yaml", "greeting: hello\ngone: 1");
        Path file =
                Files.writeString(directory.resolve("bootstrap.yml"), """
                spring.application.name: bootstrapped
                spring.config.import: "attune:"
                attune: {environment: test, endpoints: "%s", token: "%s", start.local-copies: false}
                """.formatted(server.endpoint(), server.token()));
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .run("--spring.cloud.bootstrap.enabled=true", "--spring.cloud.bootstrap.location=" + file.toUri())) {
            assertThat(context.getParent()).isNotNull();
            assertThat(AttuneConnection.allOf(context.getEnvironment())).hasSize(1);

            release(server, context, "greeting: hi");

            assertThat(valueOf(context, "greeter")).isEqualTo("hi");
            assertThat(context.getEnvironment().getProperty("gone")).isNull();
            String id = "-" + ProcessHandle.current().pid() + "\"";
            Started.awaitInstances(server, "bootstrapped", json -> json.split(id, -1).length == 2);
        }
    }
}
