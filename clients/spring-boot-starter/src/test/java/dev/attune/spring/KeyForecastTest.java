package dev.attune.spring;

import static dev.attune.spring.Started.app;
import static dev.attune.spring.Started.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.attune.client.config.Config;
import dev.attune.model.config.KeyStatus;
import dev.attune.spring.autoconfigure.AttuneAdaptersAutoConfiguration;
import dev.attune.spring.autoconfigure.AttuneAutoConfiguration;
import dev.attune.testkit.TestServer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Saves policies for keys that have never changed, and compares each result with the effect of a real change. */
@Timeout(120)
@Tag("full")
class KeyForecastTest {
    private static final String FILE = """
            field: 1
            constructor: 1
            unused: 1
            overridden: 1
            base: 1
            derived: ${base}
            late: 1
            mutable.size: 1
            immutable.size: 1
            spring.task.execution.pool.core-size: 1
            """;

    @ConfigurationProperties("mutable")
    static class Mutable {
        int size;

        public void setSize(int size) {
            this.size = size;
        }
    }

    @ConfigurationProperties("immutable")
    record Immutable(int size) {}

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({
        AttuneAutoConfiguration.class,
        AttuneAdaptersAutoConfiguration.class,
        TaskExecutionAutoConfiguration.class
    })
    @EnableConfigurationProperties({Mutable.class, Immutable.class})
    static class Application {
        @Value("${field:1} ${overridden} ${derived}")
        String text;

        @Bean
        StringBuilder buffer(@Value("${constructor}") int size, Immutable immutable) {
            return new StringBuilder(size + immutable.size());
        }
    }

    private static String savePolicy(TestServer server, String key) {
        String policy = """
                kind: TuningPolicy
                metadata: {name: p, app: forecast}
                spec: {preset: executor, mode: %s, key: %s, envelope: [1, 9]}
                """;
        server.put(
                "test",
                "forecast",
                "p.policy",
                policy.replaceFirst("%s", "recommend").replace("%s", key));
        Throwable refusal = catchThrowable(() -> server.put(
                "test",
                "forecast",
                "p.policy",
                policy.replaceFirst("%s", "auto").replace("%s", key)));
        return refusal == null ? "accepted" : refusal.toString();
    }

    @Test
    void addedKey_isForecast_andTheOthersStayKnown() throws Exception {
        try (TestServer server = TestServer.start()) {
            server.put("test", "forecast", "application.yaml", FILE);
            try (ConfigurableApplicationContext context = app(server, "forecast", Application.class)) {
                server.put("test", "forecast", "application.yaml", FILE + "added: 1\n");

                until(() -> savePolicy(server, "added").contains("no instance applies added"));
                assertThat(savePolicy(server, "late")).contains("no instance applies late");
                assertThat(context.isActive()).isTrue();
            }
        }
    }

    @Test
    void policy_isRefused_exactlyIfAChangeHasNoEffect() throws Exception {
        try (TestServer server = TestServer.start()) {
            server.put("test", "forecast", "application.yaml", FILE);
            try (ConfigurableApplicationContext context = app(server, "forecast", Application.class, "overridden=5")) {

                until(() -> savePolicy(server, "late").contains("no instance applies late"));
                assertThat(context.getEnvironment().getProperty("late")).isEqualTo("1");
                until(() -> savePolicy(server, "late").equals("accepted"));
                Map<String, String> results = new HashMap<>();
                FILE.lines()
                        .filter(line -> line.endsWith("1"))
                        .map(line -> line.replace(": 1", ""))
                        .forEach(key -> results.put(key, savePolicy(server, key)));

                server.put("test", "forecast", "application.yaml", FILE.replace("1", "2"));

                Config config = context.getBean(Config.class);
                until(() -> config.keyStatuses().stream()
                        .anyMatch(each -> each.key().equals("field")));
                List<KeyStatus> statuses = config.keyStatuses().stream()
                        .filter(each -> results.containsKey(each.key()))
                        .toList();
                assertThat(statuses)
                        .hasSize(9)
                        .filteredOn(each -> each.effect().isIneffective())
                        .hasSize(4);
                for (KeyStatus real : statuses)
                    assertThat(results.get(real.key()))
                            .as(real.key())
                            .contains(
                                    real.effect().isIneffective()
                                            ? "reports " + real.effect().label()
                                            : "accepted");
            }
        }
    }
}
