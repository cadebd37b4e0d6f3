package dev.attune.spring.adapter.gateway;

import dev.attune.spring.adapter.support.LibraryCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * One predicate or filter in the gateway's properties.
 *
 * @param key the key of its list element
 * @param owner its route, for messages
 */
record RoutePart(String key, String owner, Definition definition) {
    /** A predicate or filter, regardless of its position. */
    record Definition(boolean isPredicate, String name, Map<String, String> args) {}

    /** Returns all parts of a {@code GatewayProperties} object. */
    static List<RoutePart> listAll(String prefix, Object properties) {
        List<RoutePart> parts = new ArrayList<>(list(
                prefix + ".default-filters",
                "default-filters",
                LibraryCalls.get(properties, "getDefaultFilters"),
                false));
        List<?> routes = (List<?>) LibraryCalls.get(properties, "getRoutes");
        for (int i = 0; i < routes.size(); i++) {
            Object route = routes.get(i);
            String key = prefix + ".routes[" + i + "]";
            String owner = "route " + LibraryCalls.call(route, "getId");
            parts.addAll(list(key + ".predicates", owner, LibraryCalls.get(route, "getPredicates"), true));
            parts.addAll(list(key + ".filters", owner, LibraryCalls.get(route, "getFilters"), false));
        }
        return parts;
    }

    @SuppressWarnings("unchecked")
    private static List<RoutePart> list(String key, String owner, Object definitions, boolean arePredicates) {
        List<RoutePart> parts = new ArrayList<>();
        for (Object each : (List<?>) definitions) {
            var definition = new Definition(
                    arePredicates, String.valueOf(LibraryCalls.call(each, "getName")), (Map<String, String>)
                            LibraryCalls.get(each, "getArgs"));
            parts.add(new RoutePart(key + "[" + parts.size() + "]", owner, definition));
        }
        return parts;
    }
}
