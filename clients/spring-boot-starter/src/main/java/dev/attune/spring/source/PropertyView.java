package dev.attune.spring.source;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PlaceholdersResolver;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyCaching;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.origin.Origin;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.PropertySourcesPropertyResolver;

/**
 * Looks up properties in all sources of an environment. It has its own cache of property names, because other threads
 * fill Spring Boot's shared cache from another snapshot. Use each view for one snapshot only. Not thread-safe.
 */
public final class PropertyView {
    private static final Pattern LIST_ELEMENT = Pattern.compile("(.+?)\\[\\d+].*");

    private final List<ConfigurationPropertySource> sources = new ArrayList<>();
    private PlaceholdersResolver placeholders;
    private BooleanSupplier cancelled = () -> false;
    private final Map<String, ResolvedText> resolvedTexts = new HashMap<>();
    private final Map<String, Optional<Winner>> winners = new HashMap<>();

    private record ResolvedText(String text, Set<String> references) {}

    /**
     * The property source that decides a key.
     *
     * @param text with unresolved placeholders; null for a list element that the winning list does not have
     */
    public record Winner(
            PropertySource<?> source,
            @Nullable String text,
            @Nullable Origin origin) {}

    /** Creates a view of the property sources that the environment has now. */
    public PropertyView(ConfigurableEnvironment environment) {
        this(environment, PropertyView::withOwnCache);
    }

    private PropertyView(ConfigurableEnvironment environment, UnaryOperator<ConfigurationPropertySource> adapt) {
        ConfigurationPropertySources.get(environment).forEach(source -> sources.add(adapt.apply(source)));
        this.placeholders = new PropertySourcesPlaceholdersResolver(environment);
    }

    /** A plain map is the same in every snapshot, so Spring Boot's index of its names can be shared. */
    private static ConfigurationPropertySource withOwnCache(ConfigurationPropertySource shared) {
        if (!(shared.getUnderlyingSource() instanceof PropertySource<?> underlying)
                || underlying instanceof MapPropertySource) return shared;
        Iterable<ConfigurationPropertySource> own = ConfigurationPropertySources.from(underlying);
        ConfigurationPropertyCaching.get(own).enable();
        return own.iterator().next();
    }

    /** Returns a view of the active values. It uses Spring Boot's cache, so it is cheap to create. */
    public static PropertyView current(ConfigurableEnvironment environment) {
        return new PropertyView(environment, UnaryOperator.identity());
    }

    /** Makes the lookups and binders of this view fail at their next value once {@code cancelled} is true. */
    public void cancelWhen(BooleanSupplier cancelled) {
        this.cancelled = cancelled;
        PlaceholdersResolver resolver = placeholders;
        placeholders = value -> {
            stopIfCancelled();
            return resolver.resolvePlaceholders(value);
        };
    }

    /** Throws if the condition of {@link #cancelWhen} is true. */
    public void stopIfCancelled() {
        if (cancelled.getAsBoolean()) throw new CancellationException("binding was cancelled");
    }

    /** Returns a binder with Spring Boot's default converters. */
    public Binder binder() {
        return new Binder(sources, placeholders);
    }

    /** Returns whether a source has a value for exactly this name. */
    public boolean hasValue(ConfigurationPropertyName name) {
        return sources.stream().anyMatch(source -> source.getConfigurationProperty(name) != null);
    }

    /** Returns whether a source has a value below this name. */
    public boolean hasValueBelow(ConfigurationPropertyName name) {
        return sources.stream()
                .anyMatch(source -> source.containsDescendantOf(name) == ConfigurationPropertyState.PRESENT);
    }

    /** Returns the sources for a binder, in order of precedence. */
    public List<ConfigurationPropertySource> sources() {
        return sources;
    }

    /** Returns the placeholder resolver for a binder. */
    public PlaceholdersResolver placeholders() {
        return placeholders;
    }

    /** Returns the source that binding takes the key from, or null. A list comes whole from one source. */
    public @Nullable Winner findWinner(String key) {
        stopIfCancelled();
        Matcher element = LIST_ELEMENT.matcher(key);
        return winners.computeIfAbsent(
                        key, each -> Optional.ofNullable(findWinner(key, element.matches() ? element.group(1) : null)))
                .orElse(null);
    }

    /**
     * Returns the key of the same source that Spring Boot binds instead of {@code key}: its kebab-case spelling, or the
     * comma-separated form of its list.
     */
    Optional<String> findShadowingKey(String key) {
        Winner winner = findWinner(key);
        if (winner == null || !winner.source().containsProperty(key)) return Optional.empty();
        Matcher element = LIST_ELEMENT.matcher(key);
        String preferred = element.matches()
                ? element.group(1)
                : key.replaceAll("(?<=[a-z0-9])(?=[A-Z])|_", "-").toLowerCase(Locale.ROOT);
        return Optional.of(preferred)
                .filter(other -> !other.equals(key) && winner.source().containsProperty(other));
    }

    private @Nullable Winner findWinner(String key, @Nullable String list) {
        for (ConfigurationPropertySource source : sources) {
            Winner winner = find(source, key);
            if (winner != null) return winner;
            if (list == null) continue;
            Winner owner = find(source, list);
            if (owner == null) owner = find(source, list + "[0]");
            if (owner != null) return new Winner(owner.source(), null, owner.origin());
        }
        return null;
    }

    /** Returns the source that a placeholder takes the key from, or null. */
    @Nullable Winner findReferenced(String key) {
        return ConfigurationPropertyName.isValid(key) ? findWinner(key, null) : findExact(key);
    }

    /** Spring matches other spellings only for a placeholder in kebab case. */
    private @Nullable Winner findExact(String key) {
        for (ConfigurationPropertySource source : sources) {
            Winner winner = find(source, key);
            if (winner != null && hasExact(winner.source(), key)) return winner;
        }
        return null;
    }

    private static boolean hasExact(PropertySource<?> source, String key) {
        try {
            return source.getProperty(key) != null;
        } catch (RuntimeException undecryptable) {
            return true;
        }
    }

    private static @Nullable Winner find(ConfigurationPropertySource source, String key) {
        if (!(source.getUnderlyingSource() instanceof PropertySource<?> underlying)) return null;
        try {
            Object exact = underlying.getProperty(key);
            ConfigurationProperty relaxed = source.getConfigurationProperty(ConfigurationPropertyName.adapt(key, '.'));
            if (relaxed == null) return exact == null ? null : new Winner(underlying, exact.toString(), null);
            Object value = Objects.requireNonNullElse(exact, relaxed.getValue());
            return new Winner(underlying, value.toString(), relaxed.getOrigin());
        } catch (RuntimeException e) {
            // A decrypting source fails on a bad value. That matters only if the application binds the key.
            return new Winner(underlying, e.toString(), null);
        }
    }

    /** Returns the keys of all sources whose value contains a placeholder. */
    List<String> keysWithPlaceholders() {
        List<String> keys = new ArrayList<>();
        for (ConfigurationPropertySource source : sources) {
            if (!(source.getUnderlyingSource() instanceof EnumerablePropertySource<?> enumerable)) continue;
            for (String key : enumerable.getPropertyNames()) if (hasPlaceholder(enumerable, key)) keys.add(key);
        }
        return keys;
    }

    private static boolean hasPlaceholder(PropertySource<?> source, String key) {
        try {
            return String.valueOf(source.getProperty(key)).contains("${");
        } catch (RuntimeException undecryptable) {
            return false;
        }
    }

    /**
     * Resolves placeholders so that two results can be compared: {@code ${random.*}} and unknown keys stay constant.
     *
     * @param references receives every key that was looked up
     */
    public String resolveForComparison(String text, Set<String> references) {
        if (!text.contains("${")) return text;
        ResolvedText resolved = resolvedTexts.computeIfAbsent(text, each -> {
            Set<String> keys = new HashSet<>();
            return new ResolvedText(resolveRecording(each, keys), keys);
        });
        references.addAll(resolved.references());
        return resolved.text();
    }

    private String resolveRecording(String text, Set<String> references) {
        MutablePropertySources recording = new MutablePropertySources();
        recording.addFirst(new PropertySource<Object>("references") {
            @Override
            public @Nullable Object getProperty(String key) {
                if (key.startsWith("random.")) return key;
                references.add(key);
                Winner winner = findReferenced(key);
                return winner == null ? null : winner.text();
            }
        });
        try {
            return new PropertySourcesPropertyResolver(recording).resolvePlaceholders(text);
        } catch (IllegalArgumentException e) {
            // Circular placeholders. The reader of the value reports the error.
            return text;
        }
    }
}
