package dev.attune.config.format;

import dev.attune.model.config.MergedKeys;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One of the documents that {@code ---} parts a file into; most files are a single one.
 *
 * @param keys its keys, those of its condition too
 * @param start where its text begins in the file's
 * @param end behind its last character
 */
public record Part(Map<String, String> keys, int start, int end) {
    private static final String ACTIVATE = "spring.config.activate.";
    private static final String PROFILES = ACTIVATE + "on-profile";
    private static final String PLATFORM = ACTIVATE + "on-cloud-platform";

    public Part {
        keys = Collections.unmodifiableMap(new LinkedHashMap<>(keys));
    }

    /** The profiles that it is for, as {@code spring.config.activate.on-profile} says; empty when it is for all. */
    public String profiles() {
        String one = keys.get(PROFILES);
        if (one != null) return one;
        StringBuilder all = new StringBuilder();
        for (int i = 0; keys.containsKey(PROFILES + "[" + i + "]"); i++)
            all.append(i > 0 ? "," : "").append(keys.get(PROFILES + "[" + i + "]"));
        return all.toString();
    }

    /** Returns the condition as one name: the profiles, then {@code @} and the cloud platform if there is one. */
    public String scope() {
        return profiles() + (keys.containsKey(PLATFORM) ? "@" + keys.get(PLATFORM) : "");
    }

    /** Returns the keys that give a document this {@link #scope}. */
    public static Map<String, String> createCondition(String scope) {
        String[] names = scope.split("@", 2);
        Map<String, String> condition = new LinkedHashMap<>();
        if (!names[0].isEmpty()) condition.put(PROFILES, names[0]);
        if (names.length > 1) condition.put(PLATFORM, names[1]);
        return condition;
    }

    /** Returns whether a key is part of a document's condition. */
    public static boolean isCondition(String key) {
        return key.startsWith(ACTIVATE);
    }

    /**
     * Whether it counts for a program with these active profiles, on no cloud platform that Spring knows. Without any,
     * the profile {@code default} is active.
     *
     * @throws IllegalArgumentException when its condition is malformed
     */
    public boolean isFor(Set<String> active) {
        String platform = keys.getOrDefault(PLATFORM, "");
        if (!platform.isBlank() && !platform.strip().equalsIgnoreCase("none")) return false;
        String expressions = profiles();
        return expressions.isBlank()
                || ProfileExpression.holds(expressions, active.isEmpty() ? Set.of("default") : active);
    }

    /** The same for a program without profiles; a malformed condition holds for nobody. */
    public boolean isForAll() {
        try {
            return isFor(Set.of());
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /**
     * What a reader without profiles gets of these documents: later ones laid over earlier ones. A single one is given
     * whole, with its condition, which readers that know profiles then ask.
     */
    static Map<String, String> merged(List<Part> parts) {
        if (parts.size() == 1) return parts.get(0).keys;
        MergedKeys merged = new MergedKeys();
        for (int i = parts.size() - 1; i >= 0; i--) {
            if (!parts.get(i).isForAll()) continue;
            Map<String, String> keys = new LinkedHashMap<>(parts.get(i).keys);
            // A condition is one of its document, not of what they give together.
            keys.keySet().removeIf(key -> key.startsWith(ACTIVATE));
            merged.add(keys);
        }
        return merged.keys();
    }
}
