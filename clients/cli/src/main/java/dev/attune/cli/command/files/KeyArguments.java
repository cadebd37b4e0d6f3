package dev.attune.cli.command.files;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the keys that {@code set} and {@code unset} get as arguments. No message quotes a value, which may be a secret. */
final class KeyArguments {
    /** An equals sign in brackets is part of the key, as in {@code routes[a=b].weight=2}. */
    private static final Pattern PAIR = Pattern.compile("((?:[^=\\[]++|\\[[^]]*+])++)=(.*)", Pattern.DOTALL);

    private static final Pattern INDEX = Pattern.compile("(?<=\\[)\\d{1,10}(?=])");

    private KeyArguments() {}

    /** Returns the key and the value of {@code KEY=VALUE}; empty for any other argument. */
    static Optional<Map.Entry<String, String>> findPair(String argument) {
        Matcher pair = PAIR.matcher(argument);
        return pair.matches() ? Optional.of(Map.entry(pair.group(1), pair.group(2))) : Optional.empty();
    }

    /** Fails unless every argument is a pair, and no value would replace another. */
    static List<Map.Entry<String, String>> readPairs(List<String> arguments) {
        List<Map.Entry<String, String>> pairs = new ArrayList<>();
        Set<String> keys = new HashSet<>();
        for (String each : arguments) {
            Map.Entry<String, String> pair = findPair(each)
                    .orElseThrow(
                            () -> new IllegalArgumentException(
                                    "argument " + (pairs.size() + 1)
                                            + " after the file has no = (expected: KEY=VALUE for each of several keys, and quotes around a value with spaces)"));
            if (!keys.add(pair.getKey()) && !pair.getKey().contains("[+]"))
                throw new IllegalArgumentException(pair.getKey() + " is given twice (expected: each key once)");
            pairs.add(pair);
        }
        return pairs;
    }

    /** Returns removals that each mean the list element that they name now: later elements come first, and none is removed twice. */
    static List<String> orderRemovals(List<String> keys) {
        return keys.stream()
                .distinct()
                .filter(key -> keys.stream().noneMatch(other -> isInElement(key, other)))
                .sorted(Comparator.comparing(KeyArguments::padIndexes).reversed())
                .toList();
    }

    private static boolean isInElement(String key, String element) {
        return element.endsWith("]") && (key.startsWith(element + ".") || key.startsWith(element + "["));
    }

    private static String padIndexes(String key) {
        return INDEX.matcher(key)
                .replaceAll(index -> "0".repeat(10 - index.group().length()) + index.group());
    }
}
