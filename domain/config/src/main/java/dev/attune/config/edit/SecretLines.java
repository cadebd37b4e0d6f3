package dev.attune.config.edit;

import dev.attune.config.format.SecretSyntax;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The lines of a file without keys. A secret there is identified by the text before it, such as {@code PASSWORD=}. */
final class SecretLines {
    private static final Pattern SECRET = Pattern.compile("\\{secret}|\\{sealed:");
    private static final Pattern DECORATION = Pattern.compile("[\\s\"']++");

    private static final Pattern LINE = Pattern.compile("[^\\r\\n]++");
    private static final Pattern PREFIX_END = Pattern.compile("[=:>]\\s*+|\\s++");

    private final Map<String, List<String>> secretsByPrefix = new LinkedHashMap<>();
    private final List<String> plainLines = new ArrayList<>();

    SecretLines(String text) {
        text.lines().forEach(line -> {
            Matcher secret = SECRET.matcher(line);
            if (secret.find())
                secretsByPrefix
                        .computeIfAbsent(normalize(line.substring(0, secret.start())), absent -> new ArrayList<>())
                        .add(line.substring(secret.start()));
            else plainLines.add(normalize(line));
        });
        Collections.sort(plainLines);
    }

    /** Returns the secret that follows this text, unless several lines start with it. */
    Optional<String> findSecret(String prefix) {
        List<String> secrets = secretsByPrefix.getOrDefault(normalize(prefix), List.of());
        return secrets.size() == 1 ? Optional.of(secrets.get(0)) : Optional.empty();
    }

    /** Returns the secrets by their names, except those that share a name. */
    Map<String, String> listSecrets() {
        Map<String, String> named = new LinkedHashMap<>();
        secretsByPrefix.forEach((prefix, secrets) -> {
            if (secrets.size() == 1) named.put(toName(prefix), secrets.get(0));
        });
        return named;
    }

    /** Returns the names of the secrets for which the other lines have a plaintext line instead. */
    List<String> findPlaintext(SecretLines other) {
        return findLost(other)
                .filter(prefix -> !prefix.isEmpty() && other.countPlain(prefix) > countPlain(prefix))
                .map(SecretLines::toName)
                .toList();
    }

    /** Returns another text with a mark in each plaintext line that stands for one of these secrets. */
    String mark(String text) {
        SecretLines other = new SecretLines(text);
        Set<String> prefixes =
                findLost(other).filter(prefix -> !prefix.isEmpty()).collect(Collectors.toSet());
        if (prefixes.isEmpty()) return text;
        int lengthMax = prefixes.stream().mapToInt(String::length).max().orElse(0);
        return LINE.matcher(text)
                .replaceAll(line -> Matcher.quoteReplacement(markLine(line.group(), prefixes, lengthMax)));
    }

    private String markLine(String line, Set<String> prefixes, int lengthMax) {
        if (Collections.binarySearch(plainLines, normalize(line)) >= 0) return line;
        Matcher words = PREFIX_END.matcher(line);
        while (words.find()) {
            String prefix = normalize(line.substring(0, words.end()));
            if (prefix.length() > lengthMax) break;
            String value = line.substring(words.end());
            if (prefixes.contains(prefix)
                    && (SecretSyntax.isLiteral(value) || CredentialRule.matchesLine("", toName(prefix), value))
                    && !SECRET.matcher(line).find()) return line.substring(0, words.end()) + SecretSyntax.MARK + value;
        }
        return line;
    }

    /** Returns the names of the secrets that the other lines lack. */
    List<String> findMissing(SecretLines other) {
        return findLost(other).map(SecretLines::toName).toList();
    }

    private Stream<String> findLost(SecretLines other) {
        return secretsByPrefix.entrySet().stream()
                .filter(each -> other.secretsByPrefix
                                .getOrDefault(each.getKey(), List.of())
                                .size()
                        < each.getValue().size())
                .map(Map.Entry::getKey);
    }

    private int countPlain(String prefix) {
        return countBelow(prefix + Character.MAX_VALUE) - countBelow(prefix);
    }

    private int countBelow(String text) {
        // The comparator never reports a match, so the search ends at the first line that is not smaller.
        return -Collections.binarySearch(plainLines, text, (line, key) -> line.compareTo(key) < 0 ? -1 : 1) - 1;
    }

    private static String normalize(String text) {
        return DECORATION.matcher(text).replaceAll("");
    }

    static String toName(String prefix) {
        return normalize(prefix).replaceFirst("[=:]$", "");
    }
}
