package dev.attune.services.undo;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Recognizes by their names the keys that say for whom or where a secret is valid, such as {@code db.user} for {@code db.password}. */
final class LoginKeys {
    private static final Pattern SEPARATOR = Pattern.compile("\\[\\d+]$|[^\\p{L}\\p{N}]+|(?<=\\p{Ll})(?=\\p{Lu})");
    private static final Pattern USER_OR_ADDRESS =
            Pattern.compile("(.* )?(user( ?name)?|login|account|(user|client|app|key|account) ?id|access ?key"
                    + "|(url|uri|host( ?name)?|server|endpoint|node|broker)s?|addr(ess(es)?)?|port|dsn)");
    // The words that follow the name of a service in the keys of its login.
    private static final Pattern DETAIL =
            Pattern.compile("pass(word|wd)?|pwd|secret|token|key|access|api|client|app|credentials?|auth|basic|name|id"
                    + "|base|jdbc|hikari|druid|sentinel|cluster|bootstrap");

    private LoginKeys() {}

    /** Returns whether a key is the user name or address of a secret. */
    static boolean belongsTo(String key, String secret) {
        List<String> words = split(key);
        return USER_OR_ADDRESS.matcher(String.join(" ", words)).matches()
                && findService(words).equals(findService(split(secret)));
    }

    private static List<String> split(String key) {
        return SEPARATOR
                .splitAsStream(key)
                .map(word -> word.toLowerCase(Locale.ROOT))
                .toList();
    }

    /** The first of several words always names the service, as in {@code server.port}. */
    private static List<String> findService(List<String> words) {
        int end = words.size();
        int shortest = end > 1 ? 1 : 0;
        while (end > shortest && isDetail(words.get(end - 1))) end--;
        return words.subList(0, end);
    }

    private static boolean isDetail(String word) {
        return DETAIL.matcher(word).matches() || USER_OR_ADDRESS.matcher(word).matches();
    }
}
