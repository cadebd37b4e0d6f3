package dev.attune.client.config;

import dev.attune.model.config.FileContent;
import dev.attune.model.config.FileLayer;
import dev.attune.model.config.MaskedSecrets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Removes configuration values from a message before it is sent to the server. It masks all values but those that are
 * written in plaintext in a file. Secrets and values of other files are masked at any length. Not thread-safe.
 */
final class ValueMasker {
    private static final String MASK = "***";
    private static final int CHANGED_LENGTH_MIN = 4;
    private static final int OTHER_LENGTH_MIN = 8;
    private static final int MESSAGE_LENGTH_MAX = 4_000;
    // These statuses quote no value. Their wording is public, so a mask in one would reveal the secret that it
    // replaces.
    private static final Set<String> FIXED_MESSAGES = Set.of(
            "a dry run evaluates no expression",
            "a dry run resolves no new placeholder",
            "adapter gateway",
            "read at startup",
            "the gateway expects a number of milliseconds");
    private static final Pattern WORD = Pattern.compile("[^\\s\"'`;,=:()\\[\\]{}<>]{6,}");

    private final Set<String> values =
            new TreeSet<>(Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()));
    private final List<String> plainFiles = new ArrayList<>();
    private final Map<String, String> results = new HashMap<>();

    ValueMasker(ConfigChange change) {
        Set<String> changed = change.changedKeys();
        for (ConfigSnapshot snapshot : List.of(change.before(), change.after())) {
            Set<String> harmless = findHarmlessValues(snapshot);
            snapshot.keys().forEach((key, value) -> {
                if (harmless.contains(value)) return;
                int lengthMin = changed.contains(key) ? CHANGED_LENGTH_MIN : OTHER_LENGTH_MIN;
                if (value.length() >= lengthMin && !value.equals("true") && !value.equals("false")) values.add(value);
            });
            snapshot.files().values().forEach(this::addSecrets);
        }
    }

    /** Returns values as written, in which secrets are encrypted. A placeholder may resolve to a secret of the host. */
    private static Set<String> findHarmlessValues(ConfigSnapshot snapshot) {
        Set<String> harmless = new HashSet<>();
        for (FileContent file : snapshot.files().values())
            for (FileLayer layer : file.layers())
                if (layer.keys() != null) harmless.addAll(layer.keys().values());
        return harmless;
    }

    private void addSecrets(FileContent file) {
        if (file.keys() == null && MaskedSecrets.mayHaveSecrets(file))
            plainFiles.add(file.text().toUtf8());
        for (FileLayer layer : file.layers())
            for (String escaped : layer.replaced().values()) {
                String secret = escaped.replace("$${", "${").strip();
                if (!secret.isEmpty()) values.add(secret);
                WORD.matcher(secret).results().forEach(word -> values.add(word.group()));
            }
    }

    /** A very short value is masked only as a whole word, so that the other words stay readable. */
    private static String maskValue(String message, String value) {
        return value.length() >= CHANGED_LENGTH_MIN
                ? message.replace(value, MASK)
                : message.replaceAll("(?<![\\p{Alnum}*])" + Pattern.quote(value) + "(?![\\p{Alnum}*])", MASK);
    }

    /** Masks the values, and the longer words that occur in a file that has secrets but no keys. */
    String mask(String message) {
        if (FIXED_MESSAGES.contains(message)) return message;
        // The statuses of many keys have the same detail.
        return results.computeIfAbsent(message, this::replaceValues);
    }

    private String replaceValues(String message) {
        String masked = message;
        for (String value : values) masked = maskValue(masked, value);
        if (plainFiles.isEmpty()) return masked;
        return WORD.matcher(masked.substring(0, Math.min(masked.length(), MESSAGE_LENGTH_MAX)))
                .replaceAll(word -> plainFiles.stream().anyMatch(text -> text.contains(word.group()))
                        ? MASK
                        : Matcher.quoteReplacement(word.group()));
    }
}
