package dev.attune.spring;

import static dev.attune.spring.Started.app;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import dev.attune.spring.signal.JmsListenerTimer;
import dev.attune.testkit.AttuneExtension;
import dev.attune.testkit.TestServer;
import jakarta.jms.ConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jms.annotation.EnableJms;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.listener.AbstractMessageListenerContainer;

@ExtendWith(AttuneExtension.class)
@Tag("full")
class JmsSignalsTest {
    @Configuration
    @EnableAutoConfiguration
    @EnableJms
    static class Application {
        @Bean
        DefaultJmsListenerContainerFactory jmsListenerContainerFactory() {
            var factory = new DefaultJmsListenerContainerFactory();
            factory.setConnectionFactory(mock(ConnectionFactory.class));
            factory.setAutoStartup(false);
            return factory;
        }

        @JmsListener(destination = "invoices")
        void receive() {}
    }

    @Test
    void annotatedListeners_areTimed(TestServer server) {
        server.put("test", "billing", "application.yaml", "batch: 1\n");
        try (ConfigurableApplicationContext context = app(server, "billing", Application.class)) {
            assertThat(context.getBean(JmsListenerEndpointRegistry.class).getListenerContainers())
                    .singleElement()
                    .extracting(each -> ((AbstractMessageListenerContainer) each).getMessageListener())
                    .extracting(listener -> listener.getClass().getEnclosingClass())
                    .isEqualTo(JmsListenerTimer.class);
        }
    }
}
