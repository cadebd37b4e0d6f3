package dev.attune.services.files.tuned;

import dev.attune.config.edit.KeyEdits;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.memory.NodeLimits;
import java.util.List;
import java.util.Map;

/**
 * A config key whose current value was set by a tuning policy.
 *
 * @param declared the value that people released before the policy changed it
 * @param tuned the current value
 * @param policy the name of the policy
 * @param earlier former declared values that a repository may still have
 */
public record TunedKey(String key, String declared, String tuned, String policy, List<String> earlier) {
    /** Returns those of the tuned keys for which a content still has the declared value, or no value. */
    public static List<TunedKey> unchangedIn(Coordinate file, Bytes content, List<TunedKey> keys) {
        if (keys.isEmpty()) return keys;
        Map<String, String> values = Documents.findKeys(
                        file.file(), Format.of(file.file()), content, NodeLimits.parsing())
                .orElse(null);
        if (values == null) return List.of();
        return keys.stream()
                .filter(each -> !each.tuned.equals(values.get(each.key))
                        && each.isDeclared(values.getOrDefault(each.key, each.declared)))
                .toList();
    }

    /** Returns a sentence that names both values. */
    public String describe() {
        return key + " is tuned to " + tuned + " by policy " + policy + "; the declared value is " + declared + ".";
    }

    private boolean isDeclared(String value) {
        return declared.equals(value) || earlier.contains(value);
    }

    /** Returns the content with the tuned value for each key that it leaves unchanged. */
    public static Bytes merge(Coordinate file, Bytes content, List<TunedKey> keys) {
        Bytes merged = content;
        for (TunedKey each : unchangedIn(file, content, keys))
            merged = KeyEdits.set(file.file(), merged, each.key, each.tuned, NodeLimits.parsing());
        return merged;
    }
}
