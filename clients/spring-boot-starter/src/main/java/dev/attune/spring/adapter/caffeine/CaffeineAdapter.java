package dev.attune.spring.adapter.caffeine;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.CacheLoader;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.CaffeineSpec;
import com.github.benmanes.caffeine.cache.Policy;
import com.github.benmanes.caffeine.cache.stats.CacheStats;
import dev.attune.model.signal.Measurement;
import dev.attune.spring.adapter.ComponentAdapter;
import dev.attune.spring.adapter.PropertyChange;
import dev.attune.spring.adapter.UndoLog;
import dev.attune.spring.adapter.support.AdapterMetrics;
import dev.attune.spring.adapter.support.LibraryCalls;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * Changes the caches of the auto-configured cache manager. Caches keep their entries if only a size or a duration
 * changes. Caffeine cannot add or remove an option of a cache, so the manager then creates new caches.
 */
public final class CaffeineAdapter implements ComponentAdapter {
    private static final String KEY = "spring.cache.caffeine.spec";
    private static final List<String> DURATIONS = List.of("expireAfterWrite", "expireAfterAccess", "refreshAfterWrite");
    private static final Pattern ADJUSTABLE = Pattern.compile("(maximumSize|" + String.join("|", DURATIONS) + ")=.*");

    private final ConfigurableListableBeanFactory factory;
    private final @Nullable CaffeineCacheManager manager;
    private String appliedSpec;

    public CaffeineAdapter(ConfigurableListableBeanFactory factory, Environment environment) {
        this.factory = factory;
        this.manager = LibraryCalls.findAutoConfigured(factory, "cacheManager", CaffeineCacheManager.class)
                .orElse(null);
        this.appliedSpec = manager == null ? "" : bindSpec(Binder.get(environment));
    }

    @Override
    public String name() {
        return "caffeine";
    }

    @Override
    public boolean handles(ConfigurationPropertyName key) {
        return manager != null && key.equals(ConfigurationPropertyName.of(KEY));
    }

    @Override
    public boolean validatesDryRuns() {
        return true;
    }

    @Override
    public void validate(PropertyChange change) {
        String spec = bindSpec(change.binder());
        try {
            buildSample(spec);
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(KEY + ": " + spec + " (" + e.getMessage() + ")");
        }
    }

    @Override
    public void apply(PropertyChange change, UndoLog undo) {
        String previous = appliedSpec;
        undo.add(() -> switchTo(previous));
        switchTo(bindSpec(change.binder()));
    }

    private void switchTo(String spec) {
        CaffeineCacheManager caches = Objects.requireNonNull(manager);
        boolean sameOptions = listOptions(spec).equals(listOptions(appliedSpec));
        appliedSpec = spec;
        if (!sameOptions) {
            caches.setCaffeine(createBuilder(spec));
            return;
        }
        // For caches that are created later. The setter would discard the existing caches.
        new DirectFieldAccessor(caches).setPropertyValue("cacheBuilder", createBuilder(spec));
        Policy<?, ?> sample = buildSample(spec).policy();
        for (Cache<?, ?> cache : findCaches().values()) {
            sample.eviction()
                    .ifPresent(size -> cache.policy().eviction().ifPresent(own -> own.setMaximum(size.getMaximum())));
            for (String option : DURATIONS)
                readDuration(sample, option).ifPresent(duration -> writeDuration(cache.policy(), option, duration));
        }
    }

    static String bindSpec(Binder binder) {
        return binder.bind(KEY, String.class).orElse("").trim();
    }

    /** Returns the options of a spec, without the values that a running cache can change. */
    private static Set<String> listOptions(String spec) {
        return Arrays.stream(spec.replaceAll("\\s", "").split(",", -1))
                .filter(option -> !option.equals("recordStats"))
                .map(option -> ADJUSTABLE.matcher(option).replaceAll("$1"))
                .collect(Collectors.toSet());
    }

    /** Without a spec, Spring Boot uses the application's {@code CaffeineSpec} or {@code Caffeine} bean. */
    @SuppressWarnings("unchecked")
    private Caffeine<Object, Object> createBuilder(String spec) {
        if (!spec.isEmpty()) return CacheStatisticsEnabler.enable(Caffeine.from(spec));
        CaffeineSpec bean = factory.getBeanProvider(CaffeineSpec.class).getIfUnique();
        return bean != null
                ? Caffeine.from(bean)
                : factory.getBeanProvider(Caffeine.class).getIfUnique(Caffeine::newBuilder);
    }

    @SuppressWarnings("unchecked")
    private Cache<?, ?> buildSample(String spec) {
        Object loader = LibraryCalls.readField(Objects.requireNonNull(manager), "cacheLoader");
        return loader instanceof CacheLoader<?, ?>
                ? createBuilder(spec).build((CacheLoader<Object, Object>) loader)
                : createBuilder(spec).build();
    }

    // The types of the duration policies differ between Caffeine 2 and 3.
    private static Optional<?> findPolicy(Policy<?, ?> policy, String option) {
        return (Optional<?>) LibraryCalls.get(policy, option);
    }

    private static String nameAccessor(Object policy) {
        return ClassUtils.hasMethod(policy.getClass(), "getRefreshesAfter") ? "RefreshesAfter" : "ExpiresAfter";
    }

    private static Optional<Object> readDuration(Policy<?, ?> policy, String option) {
        return findPolicy(policy, option).map(found -> LibraryCalls.get(found, "get" + nameAccessor(found)));
    }

    private static void writeDuration(Policy<?, ?> policy, String option, Object duration) {
        findPolicy(policy, option).ifPresent(found -> LibraryCalls.call(found, "set" + nameAccessor(found), duration));
    }

    /** Returns the caches by name, except those that the application registered with its own settings. */
    private Map<String, Cache<?, ?>> findCaches() {
        Map<String, Cache<?, ?>> caches = new TreeMap<>();
        if (manager == null) return caches;
        Collection<?> custom =
                (Collection<?>) Objects.requireNonNull(LibraryCalls.readField(manager, "customCacheNames"));
        for (String name : manager.getCacheNames()) {
            org.springframework.cache.Cache cache = custom.contains(name) ? null : manager.getCache(name);
            if (cache != null && cache.getNativeCache() instanceof Cache<?, ?> caffeine) caches.put(name, caffeine);
        }
        return caches;
    }

    @Override
    public Map<String, String> currentValues() {
        Map<String, String> values = new TreeMap<>();
        findCaches().forEach((name, cache) -> {
            List<String> options = new ArrayList<>();
            cache.policy().eviction().ifPresent(size -> options.add("maximumSize=" + size.getMaximum()));
            for (String option : DURATIONS)
                readDuration(cache.policy(), option).ifPresent(duration -> options.add(option + "=" + duration));
            values.put(KEY + "[" + name + "]", String.join(",", options));
        });
        return values;
    }

    @Override
    public void collectMetrics(Consumer<Measurement> sink) {
        findCaches().forEach((name, cache) -> {
            AdapterMetrics metrics = new AdapterMetrics(sink, "caffeine", Map.of("name", name));
            metrics.reportGauge("size", (double) cache.estimatedSize());
            cache.policy().eviction().ifPresent(size -> metrics.reportGauge("max", (double) size.getMaximum()));
            if (!cache.policy().isRecordingStats()) return;
            CacheStats stats = cache.stats();
            metrics.reportCounter("hits", (double) stats.hitCount())
                    .reportCounter("misses", (double) stats.missCount())
                    .reportCounter("evictions", (double) stats.evictionCount());
        });
    }
}
