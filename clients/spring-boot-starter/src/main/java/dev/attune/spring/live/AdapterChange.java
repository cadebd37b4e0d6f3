package dev.attune.spring.live;

import dev.attune.model.config.KeyStatus.Effect;
import dev.attune.spring.adapter.PropertyChange;
import dev.attune.spring.live.ReleaseAttempt.Finding;
import dev.attune.spring.source.PropertyDiff;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.Environment;

/** A release as one adapter sees it. Records what the adapter reports about its keys. Not thread-safe. */
final class AdapterChange implements PropertyChange {
    private final PropertyDiff diff;
    private final Environment environment;
    private final boolean dryRun;
    private final Map<ConfigurationPropertyName, String> restartReasons = new HashMap<>();
    private final Map<ConfigurationPropertyName, String> unreadHints = new HashMap<>();
    private final Map<ConfigurationPropertyName, String> unknownReasons = new HashMap<>();
    private final Map<ConfigurationPropertyName, String> skippedChecks = new HashMap<>();
    private final Map<ConfigurationPropertyName, String> notes = new HashMap<>();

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
    public void stopIfCancelled() {
        diff.newValues().stopIfCancelled();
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

    @Override
    public void reportUnknown(String prefix, String reason) {
        unknownReasons.put(PropertyDiff.nameOf(prefix), reason);
    }

    @Override
    public void reportUnread(String prefix, String hint) {
        unreadHints.put(PropertyDiff.nameOf(prefix), hint);
    }

    @Override
    public void reportUnchecked(String prefix, String reason) {
        skippedChecks.put(PropertyDiff.nameOf(prefix), reason);
    }

    @Override
    public void addNote(String prefix, String note) {
        notes.put(PropertyDiff.nameOf(prefix), note);
    }

    /** Returns the effect of a key that the adapter handles. */
    Finding toFinding(ConfigurationPropertyName key, String component) {
        Finding finding = find(unreadHints, key)
                .map(hint -> new Finding("", Effect.NOT_READ, hint))
                .or(() -> find(restartReasons, key)
                        .map(reason -> new Finding("", Effect.RESTART_REQUIRED, component + ": " + reason)))
                .or(() -> find(unknownReasons, key).map(reason -> new Finding("", Effect.UNKNOWN, reason)))
                .orElse(new Finding("", Effect.LIVE, component));
        return find(notes, key).map(finding::withNote).orElse(finding);
    }

    Optional<String> findSkippedCheck(ConfigurationPropertyName key) {
        return find(skippedChecks, key);
    }

    private static Optional<String> find(
            Map<ConfigurationPropertyName, String> byPrefix, ConfigurationPropertyName key) {
        return PropertyDiff.listPath(key)
                .map(byPrefix::get)
                .filter(Objects::nonNull)
                .findFirst();
    }
}
