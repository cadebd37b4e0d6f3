package dev.attune.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.attune.testkit.TestServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** Compares votes with real starts for keys that Spring Boot reads without a properties bean. */
@Tag("full")
@Timeout(120)
class NextStartOutsideBeansTest {
    private static TestServer server;
    private static ConfigurableApplicationContext context;
    private static int releases;

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {
        static ConfigurableApplicationContext main(String id) {
            return Started.app(server, "outside", Application.class, "attune.instance.id=" + id);
        }
    }

    @BeforeAll
    static void start() throws Exception {
        server = TestServer.start();
        server.put("test", "outside", "application.yaml", "a: 1");
        context = Application.main("first");
    }

    @AfterAll
    static void stop() throws Exception {
        context.close();
        server.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            spring.jmx.enabled: ture                       | false | rejected: spring.jmx.enabled: .*ture.*
            spring.jmx.enabled: "${missing}"               | false | rejected: spring.jmx.enabled: .*missing.*
            management.info.env.enabled: ture              | false | rejected: management.info.env.enabled: .*
            logging.includeApplicationName: ture           | false | rejected: logging.include.*
            spring.profiles.validate: ture                 | false | rejected: spring.profiles.validate: .*
            spring.mandatory-file-encoding: IBM437         | false | rejected.*file.encoding.*
            spring.jmx: {enabled: true, unique-names: ture} | false | rejected: spring.jmx.unique-names: .*
            management: {endpoints.web.exposure.include: env, endpoint.env.show-values: all} | false | rejected.*show-values.*
            logging.logback.rollingpolicy.total-size-cap: big | false | rejected.*a size such as 10MB.*
            request: many, spring.rabbitmq.port: many      | true  | accepted
            management.info.env.enabled: "on", logging.logback.rollingpolicy.max-file-size: 10 mb | true | (?!rejected).*
            """)
    void vote_agreesWithTheNextStart(String text, boolean starts, String outcome) throws Exception {
        Started.release(server, context, "reset: " + releases++);
        String vote = Started.vote(server, context, "marker" + releases, text);

        Throwable nextStart = catchThrowable(() -> Application.main("second").close());
        assertThat(nextStart == null).as("%s", nextStart).isEqualTo(starts);
        assertThat(vote).matches(outcome);
    }
}
