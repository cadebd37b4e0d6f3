package dev.attune.spring.source;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.Profiles;
import org.springframework.core.env.PropertySource;

/**
 * Evaluates {@code spring.config.activate} for a document that is released to a running application. At startup, Spring
 * Boot does that itself. Placeholders are not resolved from the imported files, because their property sources depend
 * on the result.
 */
final class Activation {
    private static final String ACTIVATE = "spring.config.activate";

    private final List<String> profiles;
    private final @Nullable CloudPlatform platform;
    private final PropertySourcesPlaceholdersResolver placeholders;

    Activation(ConfigurableEnvironment environment) {
        String[] active = environment.getActiveProfiles();
        this.profiles = List.of(active.length > 0 ? active : environment.getDefaultProfiles());
        this.platform = CloudPlatform.getActive(environment);
        List<PropertySource<?>> others = new ArrayList<>();
        for (PropertySource<?> each : environment.getPropertySources())
            if (!(each.getSource() instanceof AttuneConnection)
                    && !ConfigurationPropertySources.isAttachedConfigurationPropertySource(each)) others.add(each);
        this.placeholders = new PropertySourcesPlaceholdersResolver(others);
    }

    /** Returns the active profiles; the last one takes precedence. */
    List<String> profiles() {
        return profiles;
    }

    boolean counts(PropertyDocument document) {
        ConfigurationPropertySource source =
                ConfigurationPropertySource.from(new MapPropertySource("document", document.values()));
        if (source == null) return true;
        Binder binder = new Binder(List.of(source), placeholders);
        String[] expressions =
                binder.bind(ACTIVATE + ".on-profile", String[].class).orElse(new String[0]);
        if (expressions.length > 0 && !Profiles.of(expressions).matches(profiles::contains)) return false;
        return binder.bind(ACTIVATE + ".on-cloud-platform", CloudPlatform.class)
                .map(each -> each == platform)
                .orElse(true);
    }
}
