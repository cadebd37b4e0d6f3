package dev.attune.e2e.model;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The model of the order of keys. Every version keeps the order of the file's last writer, and that of its layers. Where these say nothing or
 * contradict each other, any order is right, and has to stay.
 */
final class KeyOrder {
    private final Layers layers;
    private final Consumer<String> exceptions;
    // The orders with which the stable version must agree after this step. Without an entry, it keeps its order.
    private final Map<App, List<List<Key>>> expected = new EnumMap<>(App.class);
    private final Map<Write, List<Key>> ofLayers = new HashMap<>();
    private final Set<Write> reordering = new HashSet<>();
    private Content previous = Content.FIRST;

    KeyOrder(Layers layers, Consumer<String> exceptions) {
        this.layers = layers;
        this.exceptions = exceptions;
    }

    /** Notes that the stable files were written whole. */
    void write(Set<App> apps, Content text) {
        for (App app : apps) expected.put(app, List.of(text.orderOf(app)));
    }

    void addLayer(Write layer, Content text) {
        ofLayers.put(layer, new ArrayList<>(text.order()));
        for (App app : layer.apps) if (!agree(previous.orderOf(app), text.order())) reordering.add(layer);
    }

    /** Notes that the version of a layer has become the stable one. */
    void release(Write layer) {
        for (App app : layer.apps) expected.put(app, listOrders(app, List.of(layer)));
    }

    /** Notes that a write was undone, which may or may not take back the moves of keys since then. */
    void undo(Write write) {
        for (App app : write.apps)
            if (!agree(previous.orderOf(app), write.before.declared().order())) {
                exceptions.accept("order: a write is undone after keys have moved");
                expected.put(app, List.of());
            }
    }

    /** Compares the order on each instance, and takes over that of the stable versions. */
    Optional<String> compare(Map<Instance, Content> served) {
        for (Instance instance : Instance.values()) {
            if (!layers.listAbove(instance).isEmpty()) continue;
            App app = instance.app;
            List<Key> actual = served.getOrDefault(instance, Content.EMPTY).order();
            Optional<String> wrong =
                    compare(instance, actual, expected.getOrDefault(app, List.of(previous.orderOf(app))));
            if (wrong.isPresent()) return wrong;
            expected.put(app, List.of(actual));
            layers.declared = layers.declared.startingWith(actual);
        }
        for (App app : App.values()) forgetOverwritten(app);
        previous = layers.declared;
        expected.clear();
        return served.entrySet().stream()
                .flatMap(each -> compare(
                        each.getKey(),
                        each.getValue().order(),
                        listOrders(each.getKey().app, layers.listAbove(each.getKey())))
                        .stream())
                .findFirst();
    }

    private static Optional<String> compare(Instance instance, List<Key> actual, List<List<Key>> orders) {
        return orders.stream()
                .filter(order -> !agree(order, actual))
                .findFirst()
                .map(order -> "order: " + instance + " gets " + actual + " (expected: " + order + ")");
    }

    /** A layer says nothing about the position of a key that a later write has moved, added or removed. */
    private void forgetOverwritten(App app) {
        List<Key> before = previous.orderOf(app);
        List<Key> after = layers.declared.orderOf(app);
        boolean moved = !agree(before, after);
        for (List<Key> order : ofLayers.values())
            order.removeIf(key -> key.app == app && (moved || before.contains(key) != after.contains(key)));
    }

    private List<List<Key>> listOrders(App app, List<Write> above) {
        List<List<Key>> orders = new ArrayList<>();
        orders.add(retainUntouched(previous.orderOf(app), above));
        for (Write layer : above)
            orders.add(retainUntouched(
                    ofLayers.getOrDefault(layer, List.of()),
                    above.stream().filter(other -> other != layer).toList()));
        return orders;
    }

    /** Returns the keys whose positions these layers leave alone. */
    private List<Key> retainUntouched(List<Key> order, List<Write> others) {
        return order.stream()
                .filter(key ->
                        others.stream().noneMatch(layer -> reordering.contains(layer) || layer.values.containsKey(key)))
                .toList();
    }

    static boolean agree(List<Key> one, List<Key> other) {
        return one.stream()
                .filter(other::contains)
                .toList()
                .equals(other.stream().filter(one::contains).toList());
    }
}
