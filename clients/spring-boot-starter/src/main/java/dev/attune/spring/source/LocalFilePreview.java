package dev.attune.spring.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.commons.logging.LogFactory;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.config.ConfigDataLocation;
import org.springframework.boot.context.config.ConfigDataNotFoundAction;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;

/**
 * The local files of an application, including those of its profiles. Spring Boot reads these only after an import in
 * the plain file, so the preview lets it read them in advance, into a separate environment and without remote imports.
 */
final class LocalFilePreview {
    private static final String MARKER = "attuneLocalFilePreview";
    // One letter is a drive of Windows.
    private static final Pattern REMOTE = Pattern.compile("(?!file:|classpath:|configtree:)[A-Za-z][\\w-]+:");

    // Highest precedence first.
    private final List<PropertySource<?>> sources = new ArrayList<>();

    /**
     * @param initial binds from the environment as it was before any file was read
     * @param profiles the active profiles; none if they are not known yet
     */
    LocalFilePreview(Binder initial, List<String> profiles) {
        ConfigurableEnvironment environment = new AbstractEnvironment() {};
        listSources(initial).forEach(environment.getPropertySources()::addLast);
        environment
                .getPropertySources()
                .addFirst(new MapPropertySource(
                        MARKER, Map.of("spring.config.on-not-found", ConfigDataNotFoundAction.IGNORE)));
        try {
            ConfigurationPropertySources.attach(environment);
            if (!profiles.isEmpty()) environment.setActiveProfiles(profiles.toArray(String[]::new));
            ConfigDataEnvironmentPostProcessor.applyTo(environment);
        } catch (RuntimeException e) {
            // Spring Boot's own reading reports this, unless a remote import supplies what was missing.
            LogFactory.getLog(LocalFilePreview.class).debug("Cannot read the local files in advance", e);
            return;
        }
        environment.getPropertySources().remove(MARKER);
        sources.addAll(listSources(Binder.get(environment)));
    }

    /** Returns whether a resolver with this initial binder works for a preview. */
    static boolean isRunning(Binder initial) {
        return listSources(initial).contains(PropertySource.named(MARKER));
    }

    /** Returns whether a preview leaves a location out. */
    static boolean skips(ConfigDataLocation location) {
        return REMOTE.matcher(location.getValue()).lookingAt();
    }

    /** Returns a binder that also sees the files which {@code known} lacks, each at its future precedence. */
    Binder complete(Binder known) {
        List<PropertySource<?>> all = listSources(known);
        int next = 0;
        for (PropertySource<?> each : sources) {
            int found = all.indexOf(each);
            if (found < 0) all.add(next++, each);
            else next = found + 1;
        }
        return new Binder(ConfigurationPropertySources.from(all), new PropertySourcesPlaceholdersResolver(all));
    }

    /** A binder shows its sources only to a handler. */
    private static List<PropertySource<?>> listSources(Binder binder) {
        List<PropertySource<?>> all = new ArrayList<>();
        binder.bind("attune.sources", Bindable.of(String.class), new BindHandler() {
            @Override
            public <T> Bindable<T> onStart(ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
                for (ConfigurationPropertySource each : context.getSources())
                    if (each.getUnderlyingSource() instanceof PropertySource<?> source && !all.contains(source))
                        all.add(source);
                return target;
            }
        });
        return all;
    }
}
