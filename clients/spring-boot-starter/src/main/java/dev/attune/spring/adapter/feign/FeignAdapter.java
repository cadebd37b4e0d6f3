package dev.attune.spring.adapter.feign;

import dev.attune.spring.adapter.ComponentAdapter;
import dev.attune.spring.adapter.PropertyChange;
import dev.attune.spring.adapter.UndoLog;
import dev.attune.spring.adapter.support.LibraryCalls;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ConfigurableApplicationContext;

/** Changes the connect and read timeouts of Spring Cloud OpenFeign clients, with or without {@code refresh-enabled}. */
public final class FeignAdapter implements ComponentAdapter {
    private static final String CLIENT_SUFFIX = ".FeignClientSpecification";
    private static final List<String> PROPERTIES = List.of("connect-timeout", "read-timeout");

    private final FeignTimeouts timeouts;
    private final String prefix;
    private final String defaultConfig;
    // The entries below the prefix that configure a client. Empty if code takes precedence over properties.
    private final Set<String> entries = new TreeSet<>();
    private final Map<String, Integer> startupValues;
    private volatile Map<String, Integer> appliedValues;

    public FeignAdapter(ConfigurableApplicationContext context, FeignTimeouts timeouts) {
        this.timeouts = timeouts;
        Optional<String> bean =
                LibraryCalls.findBeanName(context, "org.springframework.cloud.openfeign.FeignClientProperties");
        Optional<Object> properties = bean.map(context::getBean);
        this.prefix = bean.flatMap(name -> LibraryCalls.findPrefix(context.getBeanFactory(), name))
                        .orElse("") + ".config";
        this.defaultConfig = properties
                .map(found -> LibraryCalls.get(found, "getDefaultConfig").toString())
                .orElse("default");
        if (properties.isPresent() && (Boolean) LibraryCalls.get(properties.get(), "isDefaultToProperties")) {
            entries.add(defaultConfig);
            for (String name : context.getBeanDefinitionNames())
                if (name.endsWith(CLIENT_SUFFIX) && !name.startsWith("default."))
                    entries.add(name.substring(0, name.length() - CLIENT_SUFFIX.length()));
        }
        this.startupValues = bind(Binder.get(context.getEnvironment()));
        this.appliedValues = startupValues;
    }

    @Override
    public String name() {
        return "feign";
    }

    private String keyOf(String entry, String property) {
        return prefix + "." + entry + "." + property;
    }

    private Stream<String> keys(Predicate<String> ofEntries) {
        return entries.stream()
                .filter(ofEntries)
                .flatMap(entry -> PROPERTIES.stream().map(property -> keyOf(entry, property)));
    }

    @Override
    public boolean handles(ConfigurationPropertyName key) {
        return keys(entry -> true)
                .anyMatch(own -> ConfigurationPropertyName.adapt(own, '.').equals(key));
    }

    /** Feign looks a client up by its exact name, while Spring Boot's binder would accept any spelling. */
    private Set<String> findWrittenEntries(Binder binder) {
        if (entries.isEmpty()) return Set.of();
        return binder.bind(prefix, Bindable.mapOf(String.class, Object.class))
                .orElse(Map.of())
                .keySet();
    }

    private Map<String, Integer> bind(Binder binder) {
        Map<String, Integer> values = new TreeMap<>();
        Set<String> written = findWrittenEntries(binder);
        keys(written::contains)
                .forEach(key -> binder.bind(ConfigurationPropertyName.adapt(key, '.'), Bindable.of(Integer.class))
                        .ifBound(value -> values.put(key, value)));
        return values;
    }

    @Override
    public boolean validatesDryRuns() {
        return true;
    }

    @Override
    public void validate(PropertyChange change) {
        Set<String> written = findWrittenEntries(change.binder());
        keys(entry -> !written.contains(entry)).forEach(key -> {
            if (change.hasChanged(key)
                    && change.binder()
                            .bind(ConfigurationPropertyName.adapt(key, '.'), Bindable.of(String.class))
                            .isBound())
                throw new IllegalArgumentException(
                        "Feign ignores this spelling of the client's name (expected: " + key + ")");
        });
        bind(change.binder()).forEach((key, millis) -> {
            if (millis < 0) throw new IllegalArgumentException(key + ": " + millis + " (expected: >= 0)");
        });
    }

    @Override
    public void apply(PropertyChange change, UndoLog undo) {
        Map<String, Integer> previous = appliedValues;
        undo.add(() -> use(previous));
        use(bind(change.binder()));
    }

    private void use(Map<String, Integer> values) {
        Map<String, FeignTimeouts.Overrides> byClient = new HashMap<>();
        FeignTimeouts.Overrides defaults = FeignTimeouts.Overrides.FEIGN_DEFAULTS;
        for (String client : entries)
            byClient.put(
                    client,
                    new FeignTimeouts.Overrides(
                            findOverride(values, client, PROPERTIES.get(0), defaults.connectMillis()),
                            findOverride(values, client, PROPERTIES.get(1), defaults.readMillis())));
        FeignTimeouts.Overrides others = byClient.getOrDefault(defaultConfig, FeignTimeouts.Overrides.NONE);
        timeouts.setOverrides(client -> byClient.getOrDefault(client, others));
        appliedValues = values;
    }

    /** Returns null if the client keeps the timeout from its code, because no key was or is set. */
    private @Nullable Integer findOverride(
            Map<String, Integer> values, String client, String property, @Nullable Integer feignDefault) {
        Integer value = lookUp(values, client, property);
        return value == null && lookUp(startupValues, client, property) != null ? feignDefault : value;
    }

    private @Nullable Integer lookUp(Map<String, Integer> values, String client, String property) {
        Integer own = values.get(keyOf(client, property));
        return own != null ? own : values.get(keyOf(defaultConfig, property));
    }

    @Override
    public Map<String, String> currentValues() {
        Map<String, String> values = new TreeMap<>();
        appliedValues.forEach((key, millis) -> values.put(key, millis.toString()));
        return values;
    }
}
