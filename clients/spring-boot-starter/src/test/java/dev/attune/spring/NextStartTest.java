package dev.attune.spring;

import static dev.attune.spring.Started.app;
import static dev.attune.spring.Started.release;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.attune.client.config.Config;
import dev.attune.spring.autoconfigure.AttuneAutoConfiguration;
import dev.attune.testkit.TestServer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Compares the vote on a release that changes conditions with a real start on that release. */
@Timeout(120)
@Tag("full")
class NextStartTest {
    private static final List<String> EFFECTS = new CopyOnWriteArrayList<>();

    private static TestServer server;
    private static ConfigurableApplicationContext context;
    private static int releases;

    record Storage(String location) {}

    record Mailer() {}

    record Index(int shards) {}

    record Search(Index index) {}

    record Tracer() {}

    @ConditionalOnExpression("${audit:true}")
    static class Auditor {}

    static class Checkout {
        @Autowired
        Auditor auditor;

        @Autowired(required = false)
        Tracer tracer;

        Checkout(Storage storage, Mailer mailer) {
            EFFECTS.add(storage + " " + mailer);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({AttuneAutoConfiguration.class, PropertyPlaceholderAutoConfiguration.class})
    @Import({Checkout.class, Auditor.class})
    static class Application {

        @Bean
        @ConditionalOnProperty(name = "storage", havingValue = "disk", matchIfMissing = true)
        Storage a() {
            return new Storage("disk");
        }

        @Bean
        @ConditionalOnProperty(name = "storage", havingValue = "cloud")
        Storage cloud(@Value("${bucket}") String bucket) {
            return new Storage(bucket);
        }

        @Bean
        @ConditionalOnProperty(name = "mail", matchIfMissing = true)
        Mailer mailer() {
            return new Mailer();
        }

        @Bean
        @ConditionalOnProperty("backup")
        Storage backup() {
            return new Storage("tape");
        }

        @Bean
        @ConditionalOnProperty("index")
        Index index(@Value("${shards:1}") int shards) {
            return new Index(64 / shards);
        }

        @Bean
        @ConditionalOnProperty("search")
        Search search(Index index) {
            return new Search(index);
        }

        @Bean
        @ConditionalOnMissingBean
        Mailer silentMailer() {
            return new Mailer();
        }

        @Bean
        @ConditionalOnProperty(name = "tracing", matchIfMissing = true)
        Tracer tracer(@Value("${rate:1}") int rate) {
            return new Tracer();
        }

        @Bean
        @ConditionalOnBean(Tracer.class)
        StringBuilder exporter(Tracer tracer) {
            return new StringBuilder(tracer.toString());
        }
    }

    @BeforeAll
    static void start() throws Exception {
        server = TestServer.start();
        server.put("test", "next", "application.yaml", "a: 1");
        context = app(server, "next", Application.class);
    }

    @AfterAll
    static void stop() throws Exception {
        context.close();
        server.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            storage: clod                | turns off the bean a
            storage: cloud               | ${bucket} has no valid value
            {storage: cloud, bucket: b}  |
            audit: false                 | requires a bean of type Auditor
            audit: maybe                 | a condition cannot be evaluated
            mail: false                  |
            tracing: false               |
            {tracing: false, rate: none} |
            backup: true                 | cannot choose between it and a
            search: true                 | its dependency Index is turned off
            {search: true, index: true}  |
            {index: true, shards: many}  | ${shards:1} has no valid value
            """)
    void release_isRejected_exactlyIfTheNextStartFails(String text, String reason) throws Exception {
        release(server, context, "reset: " + releases++);
        EFFECTS.clear();

        release(server, context, text);

        assertThat(EFFECTS).isEmpty();
        Optional<String> rejection =
                context.getBean(Config.class).rejectedUpdate().map(each -> each.reason());
        Throwable nextStart = catchThrowable(() -> app(server, "next", Application.class, "attune.instance.id=second")
                .close());
        if (reason == null) {
            assertThat(rejection).isEmpty();
            assertThat(nextStart).isNull();
        } else {
            assertThat(rejection.orElseThrow()).contains(reason);
            assertThat(nextStart).isNotNull();
        }
    }
}
