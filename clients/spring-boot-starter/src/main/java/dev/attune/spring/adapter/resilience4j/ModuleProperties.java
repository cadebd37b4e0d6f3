package dev.attune.spring.adapter.resilience4j;

import dev.attune.spring.adapter.support.LibraryCalls;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.springframework.util.StringUtils;

/**
 * The properties of one Resilience4j module, bound to a new object of the library's own class. That class builds the
 * configurations, so defaults, {@code base-config} and customizers work as they do at startup. The classes of the
 * modules have the same methods, but no common type.
 */
final class ModuleProperties {
    private final String module;
    private final Object properties;
    private final Object customizer;

    /** @param module the module's name in class names, such as {@code RateLimiter} */
    ModuleProperties(String module, Object properties, Object customizer) {
        this.module = module;
        this.properties = properties;
        this.customizer = customizer;
    }

    /** Returns the entries of {@code instances} or {@code configs} by name. */
    @SuppressWarnings("unchecked")
    Map<String, Object> listEntries(String section) {
        return (Map<String, Object>) LibraryCalls.get(properties, "get" + StringUtils.capitalize(section));
    }

    /** Builds the configuration of an entry. */
    Object createConfig(String name, Object entry) {
        String method = "create" + module + "Config";
        return module.equals("CircuitBreaker") || module.equals("TimeLimiter")
                ? LibraryCalls.get(properties, method, name, entry, customizer)
                : LibraryCalls.get(properties, method, entry, customizer, name);
    }

    /** Returns the names of the shared configurations that an entry inherits from. */
    Set<String> findBaseConfigs(Object entry) {
        Set<String> names = new HashSet<>(Set.of("default"));
        Object current = entry;
        while (current != null && LibraryCalls.call(current, "getBaseConfig") instanceof String base && names.add(base))
            current = listEntries("configs").get(base);
        return names;
    }
}
