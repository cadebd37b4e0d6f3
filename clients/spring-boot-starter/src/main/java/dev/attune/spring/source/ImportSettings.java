package dev.attune.spring.source;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** All settings that are read once, at the first {@code attune:} import. */
record ImportSettings(
        AttuneProperties properties,
        AttuneSignalProperties signals,
        AttuneRestartProperties restart,
        boolean observer,
        boolean flags) {
    // The provider needs a version of OpenFeature that has this class.
    private static final String OPENFEATURE = "dev.openfeature.sdk.Awaitable";

    /** Binds key by key, because Spring's binding of whole records would be a fifth of the starter's work at startup. */
    static ImportSettings bind(Binder binder) {
        return new ImportSettings(
                AttuneProperties.bind(binder),
                new AttuneSignalProperties(
                        binder.bind("attune.signals.interval", Duration.class).orElse(Duration.ofSeconds(10))),
                new AttuneRestartProperties(
                        binder.bind("attune.restart.enabled", boolean.class).orElse(false),
                        binder.bind("attune.restart.drain", Duration.class).orElse(Duration.ofSeconds(10)),
                        binder.bind("attune.restart.min-uptime", Duration.class).orElse(Duration.ofSeconds(10))),
                binder.bind("attune.observer", Boolean.class)
                        // A process at a breakpoint would delay every write.
                        .orElseGet(() -> Launch.isDebugged() && !Launch.isSpringTest()),
                binder.bind("attune.flags.enabled", Boolean.class).orElse(true));
    }

    /** Returns whether the application evaluates feature flags. */
    boolean readsFlags() {
        return flags && ClassUtils.isPresent(OPENFEATURE, null);
    }

    /** Returns the values by property name, including the defaults. */
    Map<String, Object> flatten() {
        Map<String, Object> values = new TreeMap<>(Map.of("attune.observer", observer, "attune.flags.enabled", flags));
        addFields("attune", properties, values);
        addFields("attune.signals", signals, values);
        addFields("attune.restart", restart, values);
        // The auto-configuration reads this one from the complete environment.
        values.remove("attune.live.values");
        return values;
    }

    private static void addFields(String prefix, Record group, Map<String, Object> values) {
        ReflectionUtils.doWithLocalFields(group.getClass(), field -> {
            ReflectionUtils.makeAccessible(field);
            String name =
                    prefix + "." + field.getName().replaceAll("(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
            Object value = field.get(group);
            if (value instanceof Record inner) addFields(name, inner, values);
            else if (value instanceof Map<?, ?> map) map.forEach((key, each) -> values.put(name + "." + key, each));
            else if (value != null) values.put(name, value);
        });
    }
}
