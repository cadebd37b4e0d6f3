package dev.attune.model.config;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Merges flattened keys in order of precedence. Maps are merged key by key; a list is taken whole. Not thread-safe. */
public final class MergedKeys {
    private final Map<String, String> keys = new LinkedHashMap<>();
    private final Set<String> lists = new LinkedHashSet<>();

    /** Creates an empty set of keys. */
    public MergedKeys() {}

    /** Adds keys with lower precedence than all earlier keys, and returns the keys that no earlier key overrides. */
    public List<String> add(Map<String, String> weaker) {
        List<String> given = new ArrayList<>();
        for (String key : weaker.keySet()) if (!isHidden(key)) given.add(key);
        for (String key : given) {
            keys.put(key, weaker.getOrDefault(key, ""));
            // The outermost list also hides the lists inside it.
            int at = key.indexOf("[0]");
            if (at > 0) lists.add(key.substring(0, at));
        }
        return given;
    }

    /** Returns whether an earlier layer has this key, a list with this name, or a list that contains this key. */
    private boolean isHidden(String key) {
        if (keys.containsKey(key) || lists.contains(key)) return true;
        for (int at = key.indexOf('['); at > 0; at = key.indexOf('[', at + 1)) {
            String list = key.substring(0, at);
            if (isElement(key, at) && (lists.contains(list) || keys.containsKey(list))) return true;
        }
        return false;
    }

    /**
     * Returns whether the brackets hold a list index, as opposed to a map key as in {@code logging.level[com.example]}.
     */
    private static boolean isElement(String key, int at) {
        int end = at + 1;
        while (end < key.length() && key.charAt(end) >= '0' && key.charAt(end) <= '9') end++;
        return end > at + 1 && end < key.length() && key.charAt(end) == ']';
    }

    /** Returns all keys, highest precedence first. */
    public Map<String, String> keys() {
        return Collections.unmodifiableMap(keys);
    }
}
