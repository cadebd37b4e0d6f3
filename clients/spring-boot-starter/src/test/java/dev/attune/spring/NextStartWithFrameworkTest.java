package dev.attune.spring;

import static dev.attune.spring.Started.release;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.attune.model.config.KeyStatus;
import dev.attune.spring.autoconfigure.AttuneAutoConfiguration;
import dev.attune.testkit.TestServer;
import jakarta.validation.constraints.NotBlank;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.validation.Errors;
import org.springframework.validation.Validator;
import org.springframework.validation.annotation.Validated;

/** Compares votes with real starts where conditions and validators decide the outcome. */
@Timeout(120)
@Tag("full")
class NextStartWithFrameworkTest {
    private static final String BASE = "erp.key: k, ";

    private static TestServer server;
    private static ConfigurableApplicationContext context;
    private static int releases;

    @Validated
    @ConfigurationProperties("erp")
    record Erp(@NotBlank String key) {}

    @Validated
    @ConfigurationProperties("crm")
    static final class Crm {
        @NotBlank String key = "k";

        public String getKey() {
            return key;
        }

        public void setKey(String key) {
            this.key = key;
        }
    }

    @ConditionalOnProperty(name = "partners", matchIfMissing = true)
    @EnableConfigurationProperties(Erp.class)
    static class Partners {
        @Bean
        Crm crm() {
            return new Crm();
        }
    }

    @ConfigurationProperties("window")
    static class Window implements Validator {
        int size;

        public void setSize(int size) {
            this.size = size;
        }

        @Override
        public boolean supports(Class<?> type) {
            return type == Window.class;
        }

        @Override
        public void validate(Object target, Errors errors) {
            if (((Window) target).size > 5) errors.reject("big");
        }
    }

    @ConditionalOnProperty(name = "windows", matchIfMissing = true)
    @EnableConfigurationProperties(Window.class)
    static class Windows {}

    record Screen(Window window) {}

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({AttuneAutoConfiguration.class, PropertyPlaceholderAutoConfiguration.class})
    @Import({Partners.class, Windows.class, Screen.class})
    static class Application {}

    @BeforeAll
    static void start() throws Exception {
        server = TestServer.start();
        server.put("test", "framework", "application.yaml", "{" + BASE + "}");
        context = startInstance("first");
    }

    private static ConfigurableApplicationContext startInstance(String id) {
        return Started.app(
                "framework",
                Application.class,
                "attune.endpoints=" + server.endpoint(),
                "attune.token=" + server.token(),
                "attune.instance.id=" + id);
    }

    @AfterAll
    static void stop() throws Exception {
        context.close();
        server.close();
    }

    @BeforeEach
    void reset() throws InterruptedException {
        release(server, context, "{" + BASE + "reset: " + releases++ + "}");
    }

    private static String vote(String text) throws InterruptedException {
        return Started.vote(server, context, "marker" + releases++, text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    window.size: 9  | false | rejected: window .expected: .*big.*
                    windows: false  | false | rejected.*requires a bean of type Window
                    window.size: 4  | true  | accepted
                    """)
    void vote_agreesWithTheNextStart(String text, boolean starts, String outcome) throws Exception {
        assertThat(vote(BASE + text)).matches(outcome);
        Throwable nextStart = catchThrowable(() -> startInstance("second").close());
        assertThat(nextStart == null).as("%s", nextStart).isEqualTo(starts);
    }

    @Test
    void propertiesOfABeanThatIsTurnedOff_mayBeInvalid_untilItIsTurnedOnAgain() throws Exception {
        assertThat(vote("partners: false, crm.key: ''")).doesNotContain("rejected");
        Started.awaitStatus(context, "crm.key", KeyStatus.Effect.RESTART_REQUIRED);
        assertThat(context.getBean(Crm.class).key).isEqualTo("k");
        startInstance("second").close();

        assertThat(vote("partners: true")).matches("rejected.*erp.key.*");
        assertThat(vote(BASE + "crm.key: ''")).matches("rejected.*crm.key.*");
        assertThat(vote(BASE + "crm.key: new")).doesNotContain("rejected");
        assertThat(context.getBean(Crm.class).key).isEqualTo("new");
    }
}
