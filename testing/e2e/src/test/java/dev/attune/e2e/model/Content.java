package dev.attune.e2e.model;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The keys of one or both files in their order, and their values. Immutable. */
record Content(List<Key> order, Map<Key, Integer> values) {
    static final Content EMPTY = new Content(List.of(), Map.of());

    /** The content with which every sequence starts. */
    static final Content FIRST = EMPTY.with(
            new EnumMap<>(Map.of(Key.POOL, 1, Key.TIMEOUT, 1, Key.PASSWORD, 1, Key.BATCH, 1, Key.RETRIES, 1)));

    int get(Key key) {
        return values.getOrDefault(key, Key.ABSENT);
    }

    boolean has(Map<Key, Integer> edit) {
        return edit.entrySet().stream().allMatch(each -> get(each.getKey()) == each.getValue());
    }

    List<Key> orderOf(App app) {
        return order.stream().filter(key -> key.app == app).toList();
    }

    /** Sets and removes keys. New ones come last. */
    Content with(Map<Key, Integer> edit) {
        Map<Key, Integer> next = new LinkedHashMap<>();
        order.forEach(key -> next.put(key, get(key)));
        next.putAll(edit);
        next.values().removeIf(value -> value == Key.ABSENT);
        return new Content(List.copyOf(next.keySet()), next);
    }

    /** Moves those of the keys that exist to the top. */
    Content startingWith(List<Key> keys) {
        return new Content(
                Stream.concat(keys.stream().filter(values::containsKey), order.stream())
                        .distinct()
                        .toList(),
                values);
    }

    /** Returns the edit that gives some files the values of another content. */
    Map<Key, Integer> diff(Content other, Set<App> apps) {
        Map<Key, Integer> edit = new EnumMap<>(Key.class);
        for (Key key : Key.values())
            if (apps.contains(key.app) && get(key) != other.get(key)) edit.put(key, other.get(key));
        return edit;
    }

    /** Returns the text of a file, with this text for the value of the secret. */
    String format(App app, String secret) {
        StringBuilder text = new StringBuilder();
        for (Key key : orderOf(app))
            text.append(key)
                    .append(app == App.SHOP ? ": " : "=")
                    .append(key == Key.PASSWORD ? secret : get(key))
                    .append('\n');
        return text.toString();
    }

    String describe(App app) {
        return orderOf(app).stream().map(key -> key + "=" + get(key)).collect(Collectors.joining(" "));
    }
}
