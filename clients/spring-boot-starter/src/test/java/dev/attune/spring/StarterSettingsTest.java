package dev.attune.spring;

import static dev.attune.spring.Started.app;
import static dev.attune.spring.Started.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import dev.attune.client.config.Config;
import dev.attune.spring.source.AttuneImportException;
import dev.attune.testkit.AttuneExtension;
import dev.attune.testkit.TestServer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** The effect of the settings that {@link ImportTest}, {@link LiveTest} and {@link StatusTest} do not set. */
@Timeout(120)
@ExtendWith(AttuneExtension.class)
@Tag("full")
class StarterSettingsTest {

    @ConfigurationProperties("pool")
    static class Pool {
        private int size;

        public int getSize() {
            return size;
        }

        public void setSize(int size) {
            this.size = size;
        }
    }

    @Configuration
    @EnableAutoConfiguration
    @EnableConfigurationProperties(Pool.class)
    static class Application {}

    @Test
    void instance_isWhoItsSettingsSay(TestServer server) throws Exception {
        server.put("test", "real", "application.yaml", "pool.size: 1\n");
        try (ConfigurableApplicationContext context = app(
                server,
                "name-of-spring",
                Application.class,
                "attune.application=real",
                "attune.instance.id=i-7",
                "attune.instance.cluster=blue",
                "attune.instance.data-centre=east",
                "attune.instance.ip=10.1.2.3",
                "attune.instance.labels.tier=web")) {
            assertThat(context.getBean(Pool.class).getSize()).isEqualTo(1);
            Started.awaitInstances(
                    server,
                    "real",
                    json -> Stream.of("\"i-7\"", "\"blue\"", "\"east\"", "\"10.1.2.3\"", "\"tier\":\"web\"")
                            .allMatch(json::contains));
        }
    }

    @Test
    void whatIsSwitchedOff_staysOff(TestServer server) throws Exception {
        server.put("test", "off", "application.yaml", "pool.size: 1\n");
        try (ConfigurableApplicationContext context =
                app(server, "off", Application.class, "attune.live.properties=false", "attune.signals.enabled=false")) {
            server.put("test", "off", "application.yaml", "pool.size: 2\n");
            until(() -> "2".equals(context.getEnvironment().getProperty("pool.size")));
            // Once a further release has been applied, this one has reached every bean that follows.
            long applied = context.getBean(Config.class).appliedCount();
            server.put("test", "off", "application.yaml", "pool.size: 3\n");
            until(() -> context.getBean(Config.class).appliedCount() > applied);

            assertThat(context.getBean(Pool.class).getSize()).isEqualTo(1);
            assertThat(((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).getAppender("attune-signals"))
                    .isNull();
        }
    }

    @Test
    void fileOfAuthorities_isRead(TestServer server) {
        assertThatThrownBy(() -> app(server, "trusting", Application.class, "attune.ca-file=nowhere.pem"))
                .isInstanceOf(AttuneImportException.class)
                .hasMessageContaining("nowhere.pem");
    }
}
