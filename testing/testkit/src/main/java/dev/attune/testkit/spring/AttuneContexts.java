package dev.attune.testkit.spring;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * Prevents an {@link AttuneTest} from sharing its context with other test classes that have the same configuration, and
 * limits the context of an {@link AttuneConfigTest} to its slice.
 */
final class AttuneContexts implements ContextCustomizerFactory {
    /** Instantiated by Spring. */
    AttuneContexts() {}

    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
            Class<?> test, List<ContextConfigurationAttributes> configuration) {
        if (AnnotatedElementUtils.hasAnnotation(test, AttuneConfigTest.class)) return new Slice(test);
        return AnnotatedElementUtils.hasAnnotation(test, AttuneTest.class) ? new Apart(test) : null;
    }

    /** Makes Spring's context cache key unique to the test class. */
    private record Apart(Class<?> test) implements ContextCustomizer {
        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
            // Nothing to customize: this record only changes the cache key.
        }
    }

    /** Like {@link Apart}, but also disables auto-configuration and scans only for properties classes. */
    private record Slice(Class<?> test) implements ContextCustomizer {
        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
            TestPropertyValues.of(EnableAutoConfiguration.ENABLED_OVERRIDE_PROPERTY + "=false")
                    .applyTo(context);
            context.getBeanFactory().registerSingleton(PropertiesOnly.class.getName(), new PropertiesOnly());
        }
    }
}
