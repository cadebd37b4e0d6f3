package dev.attune.model.config;

import java.util.ArrayList;
import java.util.List;

/** Splits and joins flattened config keys. */
public final class KeyPath {
    private KeyPath() {}

    /**
     * Splits a key into segments, outermost first. Brackets are kept: {@code a.b[0].c[/x.y]} gives {@code a},
     * {@code b}, {@code [0]}, {@code c} and {@code [/x.y]}.
     */
    public static List<String> names(String key) {
        List<String> names = new ArrayList<>();
        int from = 0;
        for (int at = 0; at < key.length(); at++) {
            char c = key.charAt(at);
            int close = c == '[' ? key.indexOf(']', at) : -1;
            if (close < 0 && c != '.') continue;
            if (at > from || c == '.' && (at == 0 || key.charAt(at - 1) != ']')) names.add(key.substring(from, at));
            if (close > 0) {
                names.add(key.substring(at, close + 1));
                at = close;
            }
            from = at + 1;
        }
        if (from < key.length() || !key.endsWith("]")) names.add(key.substring(from));
        return names;
    }

    /** Joins segments into a key. */
    public static String join(List<String> names) {
        StringBuilder key = new StringBuilder();
        for (int i = 0; i < names.size(); i++) {
            if (i > 0 && !isBracketed(names.get(i))) key.append('.');
            key.append(names.get(i));
        }
        return key.toString();
    }

    /**
     * Returns the key with dots in place of brackets, so that {@code texts[404]} and {@code texts.404} compare equal.
     */
    public static String plain(String key) {
        if (key.indexOf('[') < 0) return key;
        StringBuilder plain = new StringBuilder();
        for (String each : names(key))
            plain.append('.').append(isBracketed(each) ? each.substring(1, each.length() - 1) : each);
        return plain.substring(1);
    }

    /** Returns whether a segment is in brackets: a list index, a number, or a name with special characters. */
    public static boolean isBracketed(String name) {
        return name.startsWith("[") && name.endsWith("]");
    }
}
