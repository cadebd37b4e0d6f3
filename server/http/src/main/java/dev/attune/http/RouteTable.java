package dev.attune.http;

import dev.attune.access.Permission;
import dev.attune.model.AttuneException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Every route of the server, each with its permission: what is not in here is not found. Filled by one thread before
 * the listener opens, read by all after.
 */
public final class RouteTable {
    private final List<Entry> entries = new ArrayList<>();
    private final Map<String, Route> byOperationId = new LinkedHashMap<>();
    private final Map<String, WebSocketRoute> webSockets = new TreeMap<>();
    private final List<StreamingProtocol> guests = new ArrayList<>();
    // The longest prefix first.
    private final List<Facade> facades = new ArrayList<>(List.of(Facade.api(Credential.BEARER)));
    private @Nullable Supplier<AttuneException> refusal;
    private CorsPolicy cors = CorsPolicy.NONE;
    private boolean cleansPaths;

    /** Adds a route; two with the same operation id, or the same method and path, are a bug. */
    public RouteTable add(Route route) {
        PathTemplate template = new PathTemplate(route.path());
        for (Entry each : entries)
            if (each.template.equals(template) && each.route.method().equals(route.method()))
                throw new IllegalArgumentException("route: " + route.method() + " " + route.path() + " twice");
        if (byOperationId.putIfAbsent(route.operationId(), route) != null)
            throw new IllegalArgumentException("operationId: " + route.operationId() + " twice");
        int place = entries.size();
        while (place > 0 && entries.get(place - 1).template.compareTo(template) > 0) place--;
        entries.add(place, new Entry(template, route));
        return this;
    }

    /** Adds a WebSocket. */
    public RouteTable webSocket(WebSocketRoute route) {
        if (webSockets.putIfAbsent(route.path(), route) != null)
            throw new IllegalArgumentException("webSocket: " + route.path() + " twice");
        return this;
    }

    /** Adds a protocol of its own, recognised by its requests' content type. */
    public RouteTable guest(StreamingProtocol protocol) {
        guests.add(protocol);
        return this;
    }

    /** Has the requests below the facade's prefix read and refused in its way; it replaces one of the same prefix. */
    public RouteTable facade(Facade facade) {
        facades.removeIf(each -> each.prefix().equals(facade.prefix()));
        facades.add(facade);
        facades.sort(
                Comparator.comparing((Facade each) -> each.prefix().length()).reversed());
        return this;
    }

    /** Lets web pages of these origins call every route and protocol of this table. */
    public RouteTable cors(CorsPolicy policy) {
        cors = policy;
        return this;
    }

    /** Accepts semicolons in paths, and redirects paths with empty or dot segments instead of refusing them. */
    public RouteTable cleanPaths() {
        cleansPaths = true;
        return this;
    }

    boolean cleansPaths() {
        return cleansPaths;
    }

    CorsPolicy cors() {
        return cors;
    }

    /** The facade that answers for a path. */
    Facade facadeOf(@Nullable String path) {
        for (Facade each : facades) if (path != null && path.startsWith(each.prefix())) return each;
        return facades.get(facades.size() - 1);
    }

    /** Has whatever no route takes refused for this reason, instead of as unknown. */
    public RouteTable refuseOthers(Supplier<AttuneException> reason) {
        refusal = reason;
        return this;
    }

    /** Why what no route takes is refused; empty when it is just unknown. */
    Optional<AttuneException> refusal() {
        return refusal == null ? Optional.empty() : Optional.of(refusal.get());
    }

    /** Every protocol beside the API's own. */
    public List<StreamingProtocol> guests() {
        return List.copyOf(guests);
    }

    /** The protocol that requests with this content type belong to; null for the API's own. */
    @Nullable StreamingProtocol guestFor(@Nullable String contentType) {
        for (StreamingProtocol each : guests) if (each.takes(contentType)) return each;
        return null;
    }

    /** Every route, for the OpenAPI document and for tests that must cover all. */
    public Collection<Route> routes() {
        return List.copyOf(byOperationId.values());
    }

    /** Every WebSocket mount. */
    public Collection<WebSocketRoute> webSockets() {
        return List.copyOf(webSockets.values());
    }

    Optional<WebSocketRoute> webSocketAt(String path) {
        return Optional.ofNullable(webSockets.get(path));
    }

    /** The route for a method and an undecoded, checked path. {@code HEAD} is asked of what {@code GET} answers. */
    Resolution resolve(String method, List<String> path) {
        String wanted = method.equals("HEAD") ? "GET" : method;
        Set<String> methods = new TreeSet<>();
        for (Entry each : entries) {
            Map<String, String> parameters = each.template.match(path);
            if (parameters == null) continue;
            if (each.route.method().equals(wanted)) return new Resolution(each.route, parameters, Set.of());
            methods.add(each.route.method());
        }
        if (methods.contains("GET")) methods.add("HEAD");
        if (!methods.isEmpty()) methods.add("OPTIONS");
        return new Resolution(null, Map.of(), methods);
    }

    /**
     * What a path leads to.
     *
     * @param route null when nothing does
     * @param methods which others would have led somewhere; empty when none would, or when there is a route
     */
    record Resolution(@Nullable Route route, Map<String, String> parameters, Set<String> methods) {}

    /**
     * A WebSocket mount and what it demands.
     *
     * @param path fixed, without parameters
     * @param subprotocols of which a client must offer one; it is answered with the first of its own that is here
     */
    public record WebSocketRoute(
            String path,
            Permission permission,
            String operationId,
            List<String> subprotocols,
            WebSocketHandler handler) {
        public WebSocketRoute {
            subprotocols = List.copyOf(subprotocols);
        }
    }

    private record Entry(PathTemplate template, Route route) {}
}
