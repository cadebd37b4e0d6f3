package dev.attune.config.edit;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Finds the lines of a text that repeat a secret, such as a comment or an overridden line. */
public final class SecretCopies {
    private static final long COMPARISONS_MAX = 200_000_000;
    private static final int LENGTH_MIN = 6;
    private static final Pattern WORD_OR_NUMBER = Pattern.compile("[a-z]{1,15}|\\d{1,15}");

    private SecretCopies() {}

    /** Returns whether a value is unlikely to occur by chance. A password such as {@code postgres} is also a user name and a word. */
    public static boolean isDistinctive(String value) {
        return value.length() >= LENGTH_MIN && !WORD_OR_NUMBER.matcher(value).matches();
    }

    /**
     * Returns the key of the repeated secret by the number of each line. A common value counts only after the name of its key.
     *
     * @param secrets in plaintext. In a large text, only the first ones are searched for
     */
    public static Map<Integer, String> find(String text, List<NamedValue> secrets) {
        Map<Integer, String> found = new TreeMap<>();
        // A line that was commented out keeps its escapes.
        List<String> lines =
                secrets.isEmpty() ? List.of() : text.replace("\\", "").lines().toList();
        for (NamedValue secret :
                secrets.subList(0, (int) Math.min(secrets.size(), COMPARISONS_MAX / (text.length() + 1)))) {
            String value = secret.value().replace("\\", "");
            if (value.isBlank()) continue;
            for (int i = 0; i < lines.size(); i++)
                if (repeats(lines.get(i), value, secret)) found.putIfAbsent(i + 1, secret.key());
        }
        return found;
    }

    private static boolean repeats(String line, String value, NamedValue secret) {
        int start = line.lastIndexOf(value);
        if (start < 0 || isInWord(line, start - 1) || isInWord(line, start + value.length())) return false;
        return isDistinctive(value)
                || (new NamedValue(line.substring(0, start), value).field().endsWith(secret.lastName())
                        && line.substring(start + value.length()).matches("[\\s\"',]*+(#.*)?"));
    }

    private static boolean isInWord(String line, int at) {
        return at >= 0 && at < line.length() && Character.isLetterOrDigit(line.charAt(at));
    }
}
