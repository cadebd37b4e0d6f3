package dev.attune.spring;

import static dev.attune.spring.Started.app;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.spring.signal.RequestGauge;
import dev.attune.testkit.AttuneExtension;
import dev.attune.testkit.TestServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

@ExtendWith(AttuneExtension.class)
@Tag("full")
class RequestSignalsTest {
    @Configuration
    @EnableAutoConfiguration
    static class Application {}

    @Test
    void withActuator_theStarterTimesNoRequestItself(TestServer server) {
        server.put("test", "measured", "application.yaml", "batch: 1\n");

        try (ConfigurableApplicationContext context = app(server, "measured", Application.class)) {
            assertThat(context.getBean(RequestGauge.class))
                    .extracting("timer.signals")
                    .isNull();
        }
    }
}
