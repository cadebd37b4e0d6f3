package dev.attune.spring;

import static dev.attune.spring.Started.app;
import static dev.attune.spring.Started.release;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.attune.spring.autoconfigure.AttuneAutoConfiguration;
import dev.attune.spring.live.Live;
import dev.attune.testkit.TestServer;
import jakarta.annotation.PostConstruct;
import jakarta.validation.constraints.AssertTrue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.core.io.Resource;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.Assert;
import org.springframework.validation.annotation.Validated;

/** Compares votes with real starts where the outcome depends on other beans, or on code that cannot be simulated. */
@Timeout(120)
class NextStartAcrossBeansTest {
    private static final List<Object> EFFECTS = new CopyOnWriteArrayList<>();

    private static TestServer server;
    private static ConfigurableApplicationContext context;
    private static int releases;

    interface Payment {
        String name();
    }

    static class Tenants {
        final Set<String> names;

        Tenants(@Value("${tenants:a,b}") Set<String> names) {
            this.names = names;
        }
    }

    static class GuestTenant {
        GuestTenant(ObjectProvider<Tenants> tenants, @Value("${guest:g}") String name) {
            tenants.getObject().names.add(name);
        }
    }

    static class Till {
        Till(List<Payment> payments, Tenants tenants, Environment settings) {
            Map<String, Payment> byName = new HashMap<>();
            payments.forEach(each -> byName.put(each.name(), each));
            Assert.notNull(byName.get(settings.getProperty("pay", "card")), "no such payment");
            Assert.isTrue(payments.get(0).name().startsWith(settings.getProperty("first", "")), "not first");
            Assert.isTrue(tenants.names.contains(settings.getProperty("tenant", "a")), "no such tenant");
        }
    }

    @Validated
    @ConfigurationProperties("quota")
    static class Quota {
        int size = 1;
        Path directory = Path.of(".");

        Quota() {
            EFFECTS.add("quota");
        }

        public void setSize(int size) {
            this.size = size;
        }

        public void setDirectory(Path directory) {
            this.directory = directory;
        }

        @AssertTrue boolean isSmall() {
            return size < 100;
        }
    }

    static class Importer {
        @Value("${greeting:hi}")
        String greeting;

        @Value("${folder:.}")
        String folder;

        @Value("${template:classpath:java/lang/Object.class}")
        Resource template;

        @Value("#{'${columns:a,b}'.split(',')}")
        List<String> columns;

        @Autowired
        Live<Quota> quota;

        @PostConstruct
        void load() throws IOException {
            template.getInputStream().close();
            if (EFFECTS.size() < 1_000) EFFECTS.add(Files.size(Path.of(folder)));
        }

        @EventListener(ApplicationReadyEvent.class)
        void announce() throws IOException {
            Assert.hasText(columns.get(1 / quota.get().size), "empty column");
            EFFECTS.add(Files.size(quota.get().directory));
        }
    }

    static class Plugins {
        final Set<String> names = new HashSet<>();
    }

    static class PluginLoader {
        PluginLoader(ApplicationContext beans) {
            if (EFFECTS.size() < 1_000) beans.getBean(Plugins.class).names.add("late");
        }
    }

    static class OnCrypto implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return context.getEnvironment().containsProperty("crypto");
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({AttuneAutoConfiguration.class, PropertyPlaceholderAutoConfiguration.class})
    @EnableConfigurationProperties(Quota.class)
    @Import({Tenants.class, GuestTenant.class, Till.class, Importer.class, Plugins.class, PluginLoader.class})
    static class Application {
        @Bean
        Payment card() {
            return () -> "card";
        }

        @Bean
        @Order(1)
        @ConditionalOnProperty(name = "bank", matchIfMissing = true)
        Payment bank() {
            return () -> "bank";
        }

        @Bean
        @Conditional(OnCrypto.class)
        Payment crypto() {
            return () -> "crypto";
        }

        @Bean
        Boolean plugin(Plugins plugins, @Value("${plugin:}") String name) {
            Assert.isTrue(name.isEmpty() || plugins.names.contains(name), "no such plugin");
            return true;
        }

        @Bean
        CommandLineRunner check(
                ApplicationContext beans,
                @Value("${refund:card}") String refund,
                @Value("${codec:java.lang.String}") String codec) {
            return arguments -> {
                Assert.hasText(beans.getBean(refund, Payment.class).name(), "no name");
                EFFECTS.add(Class.forName(codec));
            };
        }
    }

    @BeforeAll
    static void start() throws Exception {
        server = TestServer.start();
        server.put("test", "across", "application.yaml", "a: 1");
        context = app(server, "across", Application.class);
    }

    @AfterAll
    static void stop() throws Exception {
        context.close();
        server.close();
    }

    /** Returns the reason for the rejection, or else the details of the unverified keys. */
    private static String vote(ConfigurableApplicationContext voter, String text) throws InterruptedException {
        release(server, voter, "reset: " + releases++);
        EFFECTS.clear();
        String vote = Started.vote(server, voter, "marker" + releases, text);

        assertThat(EFFECTS).isEmpty();
        assertThat(voter.getBean(Tenants.class).names).containsExactly("a", "b", "g");
        return vote;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            pay: cash                  | false | rejected.*no such payment.*
            first: card                | false | rejected.*not first.*
            tenant: z                  | false | rejected.*no such tenant.*
            tenants: b                 | false | rejected.*no such tenant.*
            pay: bank, bank: false     | false | rejected.*no such payment.*
            refund: cash               | false | rejected.*no bean named cash.*
            codec: a.Missing           | false | rejected.*ClassNotFoundException.*
            template: "classpath:none" | false | rejected.*FileNotFoundException.*
            columns: a                 | false | rejected.*IndexOutOfBounds.*
            quota.size: 0              | false | rejected.*by zero.*
            quota.size: 100            | false | rejected.*isSmall.*
            folder: missing            | false | folder next start not verified: in bean .*Importer.*
            quota.directory: missing   | false | quota.directory next start not verified: .*Importer.*Files.size.*
            pay: crypto, crypto: true  | true  | crypto next start not verified.*
            plugin: late               | true  | plugin next start not verified.*
            spring.config.import: "attune:none.yaml" | false | spring.config.import next start not verified.*
            tenant: z, guest: z        | true  | ''
            pay: bank, first: bank, refund: bank, tenants: c, tenant: c, greeting: hello, quota.size: 2 | true | ''
            """)
    void releaseThatStopsTheNextStart_isRejectedOrUnverified(String text, boolean starts, String outcome)
            throws Exception {
        String vote = vote(context, text);
        Throwable nextStart = catchThrowable(() -> app(server, "across", Application.class, "attune.instance.id=second")
                .close());

        assertThat(nextStart == null).as("%s", nextStart).isEqualTo(starts);
        assertThat(vote).matches(outcome);
    }

    @Test
    void rejectUnverified_acceptsOnlyVerifiedChanges() throws Exception {
        server.put("test", "strict", "application.yaml", "a: 1");
        try (ConfigurableApplicationContext strict =
                app(server, "strict", Application.class, "attune.validation.reject-unverified=true")) {
            assertThat(vote(strict, "folder: missing"))
                    .matches("rejected.*reject-unverified is set: folder .*Importer.*");
            assertThat(vote(strict, "spring.main.lazy-initialization: true")).contains("reject-unverified is set");
            assertThat(vote(strict, "greeting: hello, pay: bank")).isEmpty();
        }
    }
}
