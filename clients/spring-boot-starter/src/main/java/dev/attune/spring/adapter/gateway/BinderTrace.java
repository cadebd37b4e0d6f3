package dev.attune.spring.adapter.gateway;

import dev.attune.model.config.NearestKey;
import dev.attune.spring.source.PropertyDiff;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** Records the names that Spring Boot's binder looks up. A key that is not among them is ignored. Not thread-safe. */
final class BinderTrace implements BindHandler {
    private final Set<ConfigurationPropertyName> names = new HashSet<>();
    private final Set<ConfigurationPropertyName> skipped = new HashSet<>();
    private final Map<ConfigurationPropertyName, List<String>> children = new HashMap<>();
    private final boolean converting;

    /** @param converting false to skip all values, lists and maps, so that no setter is called */
    BinderTrace(boolean converting) {
        this.converting = converting;
    }

    @Override
    public <T> @Nullable Bindable<T> onStart(ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
        if (names.add(name) && !name.isEmpty())
            children.computeIfAbsent(name.getParent(), each -> new ArrayList<>())
                    .add(name.getLastElement(ConfigurationPropertyName.Form.DASHED));
        if (converting || context.getDepth() == 0) return target;
        Class<?> type = target.getType().toClass();
        boolean hasValue = context.getSources().iterator().next().getConfigurationProperty(name) != null;
        if (!hasValue && !type.isArray() && !type.getName().startsWith("java.")) return target;
        skipped.add(name);
        return null;
    }

    /** Returns whether the binder has looked up a key. */
    boolean includes(ConfigurationPropertyName key) {
        return names.contains(key) || PropertyDiff.listPath(key).anyMatch(skipped::contains);
    }

    /** Suggests names for the first part of a key that the binder has not looked up. */
    String suggest(ConfigurationPropertyName key) {
        ConfigurationPropertyName unknown = key;
        while (unknown.getNumberOfElements() > 1 && !children.containsKey(unknown.getParent()))
            unknown = unknown.getParent();
        List<String> known = children.getOrDefault(unknown.getParent(), List.of());
        String nearest = NearestKey.suggest(unknown.getLastElement(ConfigurationPropertyName.Form.DASHED), known);
        return nearest.isEmpty() && !known.isEmpty() ? "expected one of: " + String.join(", ", known) : nearest;
    }
}
