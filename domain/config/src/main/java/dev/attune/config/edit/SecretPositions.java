package dev.attune.config.edit;

import dev.attune.config.format.Document;
import dev.attune.config.format.SecretSyntax;
import dev.attune.model.Bytes;
import dev.attune.model.config.Digests;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which unmarked values of a replacement may be secrets of the old content. It decrypts nothing, so the result cannot confirm a guess.
 * A <em>field</em> is a key without its list indexes, such as {@code users[].password}.
 */
final class SecretPositions {
    private static final Pattern INDEX = Pattern.compile("\\[\\d+]");

    // Both map to the plaintext that precedes the secret in its value.
    private final Map<String, String> secretKeys = new TreeMap<>();
    private final Map<String, String> movedFields = new TreeMap<>();
    private final Map<String, Set<String>> oldValuesByField = new TreeMap<>();

    SecretPositions(Document old, Document replacement) {
        Map<String, Long> oldCounts = countSecretsByField(old);
        Map<String, Long> newCounts = countSecretsByField(replacement);
        Set<String> fields = oldCounts.keySet();
        ListElements before = new ListElements(old, fields);
        ListElements after = new ListElements(replacement, fields);
        streamEntries(old).forEach(each -> {
            String field = toField(each.getKey());
            if (fields.contains(field))
                oldValuesByField.computeIfAbsent(field, none -> new TreeSet<>()).add(each.getValue());
        });
        Set<String> newValues =
                streamSecrets(replacement).map(Map.Entry::getValue).collect(Collectors.toCollection(TreeSet::new));
        Set<String> keysWithOldValues = streamEntries(replacement)
                .filter(each -> isOldValue(each.getKey(), each.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));

        streamSecrets(old).forEach(secret -> {
            String key = secret.getKey();
            String value = secret.getValue();
            String field = toField(key);
            boolean inList = !field.equals(key);
            if (inList && newValues.contains(value)) return;
            String prefix = value.substring(0, Math.max(0, value.indexOf(SecretSyntax.ENCRYPTED_START)));
            secretKeys.put(key, prefix);
            boolean lacksMarks = newCounts.getOrDefault(field, 0L) < oldCounts.getOrDefault(field, 0L);
            if (inList && lacksMarks && (keysWithOldValues.contains(key) || !before.isSameElement(key, after)))
                movedFields.put(field, prefix);
        });
    }

    /** Returns a value of the replacement, with a mark if it may be a secret. */
    String mark(String key, String value) {
        if (SecretMarks.isSecret(value)) return value;
        String prefix = secretKeys.get(key);
        if (prefix == null && !isOldValue(key, value)) prefix = movedFields.get(toField(key));
        if (prefix == null) return value;
        // An encrypted placeholder would not be resolved.
        int start = prefix.contains("${") && value.startsWith(prefix) ? prefix.length() : 0;
        return value.substring(0, start) + SecretSyntax.MARK + value.substring(start);
    }

    private boolean isOldValue(String key, String value) {
        return oldValuesByField.getOrDefault(toField(key), Set.of()).contains(value);
    }

    private static Map<String, Long> countSecretsByField(Document content) {
        return streamSecrets(content)
                .collect(Collectors.groupingBy(each -> toField(each.getKey()), TreeMap::new, Collectors.counting()));
    }

    private static Stream<Map.Entry<String, String>> streamSecrets(Document content) {
        return streamEntries(content).filter(each -> SecretMarks.isSecret(each.getValue()));
    }

    private static Stream<Map.Entry<String, String>> streamEntries(Document content) {
        return content.documents().stream().flatMap(part -> part.keys().entrySet().stream());
    }

    private static String toField(String key) {
        return key.indexOf('[') < 0 ? key : INDEX.matcher(key).replaceAll("[]");
    }

    /** Identifies each list element by a hash of its fields and their values, apart from the values of secret fields. */
    private static final class ListElements {
        private final Map<String, Long> hashes = new TreeMap<>();
        private final Map<Long, Integer> counts = new TreeMap<>();

        ListElements(Document content, Set<String> secretFields) {
            if (secretFields.stream().noneMatch(field -> field.contains("[]"))) return;
            streamEntries(content).forEach(each -> {
                String field = toField(each.getKey());
                if (field.equals(each.getKey())) return;
                String text = secretFields.contains(field) ? field : field + "=" + each.getValue();
                hashes.merge(
                        toElement(each.getKey()),
                        HexFormat.fromHexDigitsToLong(Digests.sha256(Bytes.utf8(text)), 0, 16),
                        Long::sum);
            });
            hashes.values().forEach(hash -> counts.merge(hash, 1, Integer::sum));
        }

        /** Returns whether both contents have the same element at this key, and equally many that look like it. */
        boolean isSameElement(String key, ListElements other) {
            Long hash = hashes.get(toElement(key));
            return hash != null
                    && hash.equals(other.hashes.get(toElement(key)))
                    && Objects.equals(counts.get(hash), other.counts.get(hash));
        }

        private static String toElement(String key) {
            return key.substring(
                    0,
                    INDEX.matcher(key)
                            .results()
                            .mapToInt(MatchResult::end)
                            .max()
                            .orElse(0));
        }
    }
}
