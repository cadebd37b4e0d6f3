package dev.attune.spring.live;

import dev.attune.model.config.ChangeForecast;
import dev.attune.model.config.KeyStatus;
import dev.attune.spring.source.PropertyDiff;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * The findings of an attempt that concern no running bean. Their warnings travel in the detail of a status,
 * where the CLI finds their codes. Not thread-safe.
 */
final class KeyRemarks {
    private static final ConfigurationPropertyName LOG_LEVELS = ConfigurationPropertyName.of("logging.level");

    private final Map<ConfigurationPropertyName, String> warnings = new HashMap<>();
    private final Map<ConfigurationPropertyName, String> futureReaders = new HashMap<>();
    private final Set<ConfigurationPropertyName> removedEntries = new HashSet<>();
    private final List<PendingSwitch> switches = new ArrayList<>();

    /** @param warning starts with a prefix from {@link KeyStatus} */
    void warn(Set<ConfigurationPropertyName> keys, String warning) {
        keys.forEach(key -> warnings.putIfAbsent(key, warning));
    }

    /** Records a member that will read these keys when its bean is created. */
    void addFutureReader(Set<ConfigurationPropertyName> keys, String reader) {
        keys.forEach(key -> futureReaders.putIfAbsent(key, reader));
    }

    Optional<String> findFutureReader(Set<ConfigurationPropertyName> keys) {
        return keys.stream().map(futureReaders::get).filter(Objects::nonNull).findFirst();
    }

    /** Records a key that is removed together with the rest of its map entry. */
    void addRemovedEntry(ConfigurationPropertyName key) {
        removedEntries.add(key);
    }

    /** Returns whether the removal of a key leaves no setting at a default: it only ends a map entry, such as a log level. */
    boolean isRemovedEntry(ConfigurationPropertyName key) {
        return removedEntries.contains(key) || LOG_LEVELS.isAncestorOf(key);
    }

    void addSwitches(List<PendingSwitch> pending) {
        switches.addAll(pending);
    }

    /** Returns the switches whose features may read a key after the next start. */
    List<PendingSwitch> findSwitches(ConfigurationPropertyName key) {
        return switches.stream()
                .filter(each -> each.declares(key) || each.isBeside(key))
                .toList();
    }

    /** Returns an entry with the warning of its key. */
    ChangeForecast.Entry addTo(ChangeForecast.Entry entry, PropertyDiff diff) {
        KeyStatus status = entry.status();
        if (entry.warning() == ChangeForecast.Warning.REMOVED && futureReaders.containsValue(status.detail()))
            return new ChangeForecast.Entry(entry.toStatus(), ChangeForecast.Warning.NONE);
        if (!diff.changedKeys().contains(status.key())) return entry;
        return Optional.ofNullable(warnings.get(PropertyDiff.nameOf(status.key())))
                .or(() -> status.effect() == KeyStatus.Effect.NOT_READ
                        ? Optional.empty()
                        : UnsetVariables.describe(diff, status.key()))
                .map(warning -> status.detail().isEmpty() ? warning : warning + "; " + status.detail())
                .map(detail ->
                        new ChangeForecast.Entry(new KeyStatus(status.key(), status.effect(), detail), entry.warning()))
                .orElse(entry);
    }
}
