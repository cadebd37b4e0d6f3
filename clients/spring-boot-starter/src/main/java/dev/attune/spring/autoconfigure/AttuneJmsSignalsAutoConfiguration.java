package dev.attune.spring.autoconfigure;

import dev.attune.spring.signal.JmsListenerTimer;
import dev.attune.spring.source.AttuneConnection;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.listener.AbstractMessageListenerContainer;

/** Auto-configures the timing of {@code @JmsListener} methods. It needs Spring 6, whose JMS is that of Jakarta EE. */
@AutoConfiguration(after = AttuneAutoConfiguration.class)
@Conditional(OnAttuneImport.class)
@ConditionalOnClass(
        name = {
            "jakarta.jms.Message",
            "org.springframework.jms.config.JmsListenerEndpointRegistry",
            "org.springframework.aot.AotDetector"
        })
@ConditionalOnProperty(name = "attune.signals.enabled", matchIfMissing = true)
public final class AttuneJmsSignalsAutoConfiguration {
    /** The containers are no beans, and exist only once the context is refreshed. */
    @Bean
    ApplicationListener<ContextRefreshedEvent> attuneJmsSignals(
            AttuneConnection connection, ObjectProvider<JmsListenerEndpointRegistry> registries) {
        return event -> connection
                .signals()
                .ifPresent(signals -> registries.stream()
                        .flatMap(each -> each.getListenerContainers().stream())
                        .filter(AbstractMessageListenerContainer.class::isInstance)
                        .forEach(each -> JmsListenerTimer.addTo((AbstractMessageListenerContainer) each, signals)));
    }
}
