package dev.attune.workflows.apply;

import dev.attune.config.edit.SecretComparison;
import dev.attune.config.format.Document;
import dev.attune.config.format.SecretSyntax;
import dev.attune.model.Bytes;
import dev.attune.services.secrets.Secrets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The secrets whose values a source has. One that was changed in Attune stays until the source has a new value for it.
 *
 * @param content the source's content with the secrets that stay
 * @param values the source's values by their names, for its record
 * @param uncompared the secrets that stay because the caller cannot compare the source's value with its previous one
 * @param outdatesRecord whether the record has another value for one of the secrets
 */
record SourceSecrets(Bytes content, Map<String, Value> values, List<String> uncompared, boolean outdatesRecord) {
    /**
     * What a source has for one key.
     *
     * @param encrypted the value. A hash would let the reader of a backup try guesses
     * @param replaces the ID of the secret that it was to replace, which stays current if the change is not released; empty for none
     */
    record Value(String encrypted, String replaces) {}

    static SourceSecrets none(Bytes content) {
        return new SourceSecrets(content, Map.of(), List.of(), false);
    }

    /** @param current null for a new file */
    static SourceSecrets merge(Document given, @Nullable Document current, SecretMatcher matcher) {
        Map<String, String> stored = current == null ? Map.of() : SecretComparison.listSecrets(current);
        Map<String, Value> values = new TreeMap<>();
        Set<String> kept = new HashSet<>();
        List<String> uncompared = new ArrayList<>();
        boolean outdated = false;
        for (var each : SecretComparison.listSecrets(given).entrySet()) {
            String name = each.getKey();
            String value = each.getValue();
            if (!matcher.isSupplied(value) || SecretSyntax.hasUnset(value)) continue;
            String now = stored.getOrDefault(name, "");
            String id = Secrets.identify(now);
            Value last = matcher.findRecorded(name, !now.isEmpty() && !value.equals(now));
            Value next = new Value(value, value.equals(now) ? "" : id);
            if (last != null && !now.isEmpty() && !SecretSyntax.hasUnset(now)) {
                boolean changedHere = !id.equals(Secrets.identify(last.encrypted)) && !id.equals(last.replaces);
                boolean comparable = matcher.canCompareRecorded(name, last.encrypted);
                boolean same = comparable && matcher.isEqual(last.encrypted, value);
                if (changedHere && !value.equals(now) && (same || !comparable)) {
                    kept.add(name);
                    next = same ? last : new Value(value, "");
                    if (!same) uncompared.add(name);
                }
                outdated |= changedHere && !same;
            }
            values.put(name, next);
        }
        Bytes content = current == null || kept.isEmpty()
                ? given.bytes()
                : new SecretComparison(current, given).keepSecrets(kept);
        return new SourceSecrets(content, values, uncompared, outdated);
    }
}
