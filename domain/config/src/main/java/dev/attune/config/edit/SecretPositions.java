package dev.attune.config.edit;

import dev.attune.config.format.Document;
import dev.attune.config.format.Part;
import dev.attune.config.format.SecretSyntax;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Digests;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Decides which unmarked values of a replacement may be secrets of the old content. It decrypts nothing, so the result cannot confirm a guess.
 * A <em>field</em> is a key without its list indexes and profiles. If a secret may have moved, each new value of its field counts as secret.
 */
final class SecretPositions {
    private static final Pattern INDEX = Pattern.compile("\\[\\d+]");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{[\\w./#@\\[\\]-]++(?::[^{}]*+)?}++");
    // Encryption would stop these from being resolved: a lone placeholder, and a reference to another file.
    private static final Pattern RESOLVED_LATER = Pattern.compile("^\\$\\{[^{}:]++}$|\\$\\{[\\w./@-]++#");
    private static final Set<String> TRIVIAL_VALUES = Set.of("", "true", "false");

    private final Outline before;
    private final Outline after;

    /** The secrets that are replaced where they were. */
    private final Map<Position, String> unmoved = new TreeMap<>();

    private final Set<String> movedFields = new TreeSet<>();
    private final Set<NamedValue> selected = new LinkedHashSet<>();

    SecretPositions(Document old, Document replacement) {
        Set<String> fields = new TreeSet<>();
        forEachValue(old, (position, value) -> {
            if (SecretMarks.isSecret(value)) fields.add(position.toField());
        });
        before = new Outline(old, fields);
        after = new Outline(replacement, fields);
        forEachValue(old, (position, value) -> {
            if (SecretMarks.isSecret(value)) locateSecret(position, value);
        });
        forEachValue(replacement, this::selectValue);
    }

    /** Returns a value of the replacement, with a mark if it may be a secret. */
    String mark(String key, String value) {
        return selected.contains(new NamedValue(key, value)) ? SecretSyntax.MARK + value : value;
    }

    private void locateSecret(Position position, String secret) {
        String field = position.toField();
        if (after.count(field, secret) >= before.count(field, secret)) return;
        String next = after.values.get(position);
        boolean sameSize = Objects.equals(before.fieldSizes.get(field), after.fieldSizes.get(field));
        boolean inList = !field.equals(position.key);
        boolean samePlace = next != null
                && !isOldValue(field, next)
                && (!inList || (sameSize && before.isSameElement(position, after)));
        if (samePlace) unmoved.put(position, secret);
        if (!samePlace || !sameSize) movedFields.add(field);
    }

    /** A value with placeholders gets no mark, which would disable them. {@link SecretValues} encrypts the text around them. */
    private void selectValue(Position position, String value) {
        if (SecretMarks.isSecret(value)) return;
        String field = position.toField();
        String replaced = unmoved.get(position);
        if (replaced != null) {
            if (!SecretValues.meansPlaceholders(value, replaced)) selected.add(new NamedValue(position.key, value));
        } else if (movedFields.contains(field) && !TRIVIAL_VALUES.contains(value) && !isOldValue(field, value)) {
            if (!PLACEHOLDER.matcher(value).find()) selected.add(new NamedValue(position.key, value));
            else if (!RESOLVED_LATER.matcher(value).find() && !CredentialRule.matches("", position.key, value))
                requireMarks(position);
        }
    }

    /** An additional occurrence of an old value may be a secret that equals it. */
    private boolean isOldValue(String field, String value) {
        return after.count(field, value) <= before.count(field, value);
    }

    /** Either guess about such a value could do harm: encryption disables its placeholder, and plaintext may expose a secret. */
    private void requireMarks(Position position) {
        String field = position.toField();
        if (after.secretCounts.getOrDefault(field, 0) < before.secretCounts.getOrDefault(field, 0))
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    position.key + ": has a placeholder, but may be a secret that has moved (expected: "
                            + SecretSyntax.MARK
                            + " before each secret; attune put --plaintext replaces the file as it is)");
    }

    private static void forEachValue(Document content, BiConsumer<Position, String> action) {
        for (Part part : content.documents()) {
            String profiles = String.valueOf(part.profiles());
            part.keys().forEach((key, value) -> action.accept(new Position(profiles, key), value));
        }
    }

    private record Position(String profiles, String key) implements Comparable<Position> {
        @Override
        public int compareTo(Position other) {
            int order = key.compareTo(other.key);
            return order != 0 ? order : profiles.compareTo(other.profiles);
        }

        String toField() {
            return key.indexOf('[') < 0 ? key : INDEX.matcher(key).replaceAll("");
        }

        /** Returns the position of the innermost list element. */
        Position toElement() {
            int end = INDEX.matcher(key)
                    .results()
                    .mapToInt(MatchResult::end)
                    .max()
                    .orElse(0);
            return new Position(profiles, key.substring(0, end));
        }
    }

    /** The values that one content has in the secret fields, and a hash of the other values of their list elements. */
    private static final class Outline {
        private final Map<Position, String> values = new TreeMap<>();
        private final Map<String, Integer> fieldSizes = new TreeMap<>();
        private final Map<String, Integer> secretCounts = new TreeMap<>();

        private final Map<String, Map<String, Integer>> valueCounts = new TreeMap<>();
        private final Map<Position, Long> elementHashes = new TreeMap<>();

        Outline(Document content, Set<String> secretFields) {
            forEachValue(content, (position, value) -> {
                String field = position.toField();
                if (secretFields.contains(field)) {
                    values.put(position, value);
                    fieldSizes.merge(field, 1, Integer::sum);
                    if (SecretMarks.isSecret(value)) secretCounts.merge(field, 1, Integer::sum);

                    valueCounts.computeIfAbsent(field, none -> new TreeMap<>()).merge(value, 1, Integer::sum);
                } else if (!field.equals(position.key)) {
                    String hash = Digests.sha256(Bytes.utf8(field + "=" + value));
                    elementHashes.merge(position.toElement(), HexFormat.fromHexDigitsToLong(hash, 0, 16), Long::sum);
                }
            });
        }

        int count(String field, String value) {
            return valueCounts.getOrDefault(field, Map.of()).getOrDefault(value, 0);
        }

        /** An element without other values cannot be recognized. */
        boolean isSameElement(Position position, Outline other) {
            Position element = position.toElement();
            Long hash = elementHashes.get(element);
            return hash != null && hash.equals(other.elementHashes.get(element));
        }
    }
}
