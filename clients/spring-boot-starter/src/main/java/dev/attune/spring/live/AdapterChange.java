package dev.attune.spring.live;

import dev.attune.spring.adapter.PropertyChange;
import dev.attune.spring.source.PropertyDiff;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.Environment;

/** A release as one adapter sees it. Records the keys for which the adapter requires a restart. Not thread-safe. */
final class AdapterChange implements PropertyChange {
    private final PropertyDiff diff;
    private final Environment environment;
    private final boolean dryRun;
    private final Map<ConfigurationPropertyName, String> restartReasons = new LinkedHashMap<>();

    AdapterChange(PropertyDiff diff, Environment environment, boolean dryRun) {
        this.dryRun = dryRun;
        this.diff = diff;
        this.environment = environment;
    }

    @Override
    public Set<ConfigurationPropertyName> changedKeys() {
        return diff.changedNames();
    }

    @Override
    public boolean hasChanged(String prefix) {
        return diff.hasChanged(PropertyDiff.nameOf(prefix));
    }

    @Override
    public boolean isDryRun() {
        return dryRun;
    }

    @Override
    public Binder binder() {
        return diff.newValues().binder();
    }

    @Override
    public String resolvePlaceholders(String text) {
        return environment.resolveRequiredPlaceholders(text);
    }

    @Override
    public void requireRestart(String prefix, String reason) {
        restartReasons.put(PropertyDiff.nameOf(prefix), reason);
    }

    /** Returns the adapter's reason why a key needs a restart, if it gave one. */
    Optional<String> restartReason(ConfigurationPropertyName key) {
        return restartReasons.entrySet().stream()
                .filter(entry -> entry.getKey().equals(key) || entry.getKey().isAncestorOf(key))
                .map(Map.Entry::getValue)
                .findFirst();
    }
}
