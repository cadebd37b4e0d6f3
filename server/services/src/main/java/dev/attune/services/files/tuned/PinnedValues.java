package dev.attune.services.files.tuned;

import dev.attune.api.warnings.WarningCode;
import dev.attune.config.edit.KeyEdits;
import dev.attune.http.RequestWarnings;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.policies.ManualOverride;
import dev.attune.services.files.policies.OverrideKind;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** A pin holds the value that was pinned, or one that a person has set since. With any other value, it ends. Thread-safe; blocks. */
public final class PinnedValues {
    private final KeyspaceClient store;
    private final LongSupplier millis;

    public PinnedValues(KeyspaceClient store, LongSupplier millis) {
        this.store = store;
        this.millis = millis;
    }

    public boolean holds(ManualOverride pin, Coordinate file, String key, String value) {
        ManualOverride.Pinned pinned = pin.pinned();
        return pinned == null
                || pinned.value().equals(value)
                || ManualValue.wasSetSince(store, file, key, value, pin.sinceMillis());
    }

    /** Returns the content of a source with the values that {@code tune pin} holds, and warns of each one that it changes. */
    public Bytes keep(Coordinate file, Bytes current, Bytes source) {
        Map<String, ManualOverride> pins = list(file, 0);
        if (pins.isEmpty()) return source;
        Map<String, String> present = DeclaredValues.parseKeys(file, current);
        Map<String, String> wanted = DeclaredValues.parseKeys(file, source);
        Bytes kept = source;
        for (Map.Entry<String, ManualOverride> each : pins.entrySet()) {
            String key = each.getKey();
            ManualOverride pin = each.getValue();
            String value = present.get(key);
            if (value == null
                    || value.equals(wanted.get(key))
                    || pin.pinned() == null
                    || pin.followsWrite()
                    || !holds(pin, file, key, value)) continue;
            kept = KeyEdits.set(file.file(), kept, key, value, NodeLimits.parsing());
            RequestWarnings.add(
                    WarningCode.PINNED_VALUE,
                    key + " of " + file + " keeps its value, which is pinned " + pin.words()
                            + ". To let the source set it, run: " + toUnpinCommand(file, key));
        }
        return kept;
    }

    /**
     * Warns if a write gives a pinned key a value that nobody has pinned.
     *
     * @param revision that of the write, after which the leader may end the pin at any time; 0 for the current one
     */
    public void warnOfReplacement(Coordinate file, String key, String value, long revision) {
        ManualOverride pin = list(file, revision).get(key);
        if (pin == null || ManualValue.wasSetSince(store, file, key, value, pin.sinceMillis())) return;
        String text = "This replaces the value of " + key + " in " + file + ", which is pinned " + pin.words() + ". ";
        if (pin.pinned() == null)
            RequestWarnings.add(
                    WarningCode.PINNED_VALUE,
                    text + "The pin holds the new value until you run: " + toUnpinCommand(file, key));
        else if (!holds(pin, file, key, value)) RequestWarnings.add(WarningCode.PINNED_VALUE, text + "The pin ends.");
    }

    private static String toUnpinCommand(Coordinate file, String key) {
        return "attune tune unpin " + file.environment() + "/" + file.application() + " " + key;
    }

    /** Returns the active pins that may concern a file, by key. */
    private Map<String, ManualOverride> list(Coordinate file, long revision) {
        String prefix = OverrideKind.PIN
                .key(List.of(file.environment(), file.application(), ""))
                .toUtf8();
        Map<String, ManualOverride> pins = new TreeMap<>();
        Operation.Range range =
                Operation.Range.of(KeyRange.prefix(Bytes.utf8(prefix))).atRevision(revision);
        for (KeyValue each : store.found(range, ReadLevel.STALE).keyValues()) {
            ManualOverride pin = ManualOverride.decode(each.value());
            if (pin.holds(millis.getAsLong())
                    && (pin.pinned() == null || pin.pinned().isIn(file)))
                pins.put(each.key().toUtf8().substring(prefix.length()), pin);
        }
        return pins;
    }
}
