package dev.attune.spring.adapter;

import java.util.List;
import java.util.Set;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ApplicationContext;

/** The enabled adapters of an application. Used by the starter itself. Immutable. */
public final class AdapterRegistry {
    private final List<ComponentAdapter> adapters;

    /** Finds the adapter beans and omits those with {@code attune.adapters.<name>.enabled=false}. */
    public AdapterRegistry(ApplicationContext context) {
        Binder binder = Binder.get(context.getEnvironment());
        this.adapters = context.getBeanProvider(ComponentAdapter.class)
                .orderedStream()
                .filter(adapter -> isEnabled(binder, adapter))
                .toList();
    }

    private static boolean isEnabled(Binder binder, ComponentAdapter adapter) {
        String key = "attune.adapters." + adapter.name() + ".enabled";
        if (!ConfigurationPropertyName.isValid(key))
            throw new IllegalArgumentException("name of " + adapter.getClass().getName() + ": " + adapter.name()
                    + " (expected: lowercase letters, digits and dashes)");
        return binder.bind(key, Boolean.class).orElse(true);
    }

    /** Returns the enabled adapters in order. */
    public List<ComponentAdapter> all() {
        return adapters;
    }

    /** Returns the enabled adapters that handle at least one of the keys, in order. */
    public List<ComponentAdapter> handling(Set<ConfigurationPropertyName> keys) {
        return adapters.stream()
                .filter(adapter -> keys.stream().anyMatch(adapter::observes))
                .toList();
    }
}
