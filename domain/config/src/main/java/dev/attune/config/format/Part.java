package dev.attune.config.format;

import dev.attune.model.config.MergedKeys;
import dev.attune.model.config.PackedKeys;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One of the documents that {@code ---} separates in a file. Most files have only one.
 *
 * @param keys the keys, including those of the activation condition
 * @param start the offset of the document in the file's text
 * @param end the offset after its last character
 */
public record Part(Map<String, String> keys, int start, int end) {
    private static final String ACTIVATE = "spring.config.activate.";
    private static final String PROFILES = ACTIVATE + "on-profile";
    private static final String PLATFORM = ACTIVATE + "on-cloud-platform";

    public Part {
        keys = PackedKeys.copyOf(keys);
    }

    /** Returns the value of {@code spring.config.activate.on-profile}; empty if the document is for all profiles. */
    public String profiles() {
        String one = keys.get(PROFILES);
        if (one != null) return one;
        if (!keys.containsKey(PROFILES + "[0]")) return "";
        StringBuilder all = new StringBuilder();
        for (int i = 0; keys.containsKey(PROFILES + "[" + i + "]"); i++)
            all.append(i > 0 ? "," : "").append(keys.get(PROFILES + "[" + i + "]"));
        return all.toString();
    }

    /** Returns the condition as one name: the profiles, then {@code @} and the cloud platform if there is one. */
    public String scope() {
        return keys.containsKey(PLATFORM) ? profiles() + "@" + keys.get(PLATFORM) : profiles();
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
     * Returns whether this document applies to an application with these active profiles, on no cloud platform that
     * Spring knows. If the set is empty, the profile {@code default} is active.
     *
     * @throws IllegalArgumentException if the condition is malformed
     */
    public boolean isFor(Set<String> active) {
        String platform = keys.getOrDefault(PLATFORM, "");
        if (!platform.isBlank() && !platform.strip().equalsIgnoreCase("none")) return false;
        String expressions = profiles();
        return expressions.isBlank()
                || ProfileExpression.matches(expressions, active.isEmpty() ? Set.of("default") : active);
    }

    /**
     * Returns whether this document applies to an application without profiles; false if the condition is malformed.
     */
    public boolean isForAll() {
        return isActive(Set.of());
    }

    /** Works like {@link #isFor}, but returns false if the condition is malformed. */
    public boolean isActive(Set<String> profiles) {
        try {
            return isFor(profiles);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /**
     * Returns the keys that a reader without profiles gets. Later documents override earlier ones. A single document is
     * returned whole, including its condition, which profile-aware readers evaluate themselves.
     */
    static Map<String, String> merged(List<Part> parts) {
        if (parts.size() == 1) return parts.get(0).keys;
        MergedKeys merged = new MergedKeys();
        for (int i = parts.size() - 1; i >= 0; i--) {
            if (!parts.get(i).isForAll()) continue;
            Map<String, String> keys = new LinkedHashMap<>(parts.get(i).keys);
            // A condition belongs to its own document, not to the merged result.
            keys.keySet().removeIf(key -> key.startsWith(ACTIVATE));
            merged.add(keys);
        }
        return merged.keys();
    }
}
