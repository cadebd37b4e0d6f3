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
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * All routes of a listener, each with its permission. Filled by one thread before the listener opens, and read-only
 * afterwards.
 */
public final class RouteTable {
    private final List<Entry> entries = new ArrayList<>();
    private final Map<String, Route> byOperationId = new LinkedHashMap<>();
    private final Map<String, WebSocketRoute> webSockets = new TreeMap<>();
    private final List<StreamingProtocol> streamingProtocols = new ArrayList<>();
    // The longest prefix first.
    private final List<Facade> facades = new ArrayList<>(List.of(Facade.api(Credential.BEARER)));
    private @Nullable Supplier<AttuneException> refusal;
    private CorsPolicy cors = CorsPolicy.NONE;
    private boolean cleansPaths;
    private Consumer<String> admission = path -> {};
    private Runnable missingUpgrade = () -> {};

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

    /** Replaces the route that has the same operation id. */
    public void replace(Route route) {
        byOperationId.replace(route.operationId(), route);
        entries.replaceAll(
                each -> each.route.operationId().equals(route.operationId()) ? new Entry(each.template, route) : each);
    }

    public RouteTable webSocket(WebSocketRoute route) {
        if (webSockets.putIfAbsent(route.path(), route) != null)
            throw new IllegalArgumentException("webSocket: " + route.path() + " twice");
        return this;
    }

    /** Sets the action for each authenticated WebSocket handshake that lacks its {@code Upgrade} header. It must not block. */
    public RouteTable onMissingUpgrade(Runnable action) {
        missingUpgrade = action;
        return this;
    }

    void reportMissingUpgrade() {
        missingUpgrade.run();
    }

    /** Adds a streaming protocol, which is selected by the content type of a request. */
    public RouteTable addStreamingProtocol(StreamingProtocol protocol) {
        streamingProtocols.add(protocol);
        return this;
    }

    /** Applies the facade to the requests below its prefix. Replaces a facade with the same prefix. */
    public RouteTable facade(Facade facade) {
        facades.removeIf(each -> each.prefix().equals(facade.prefix()));
        facades.add(facade);
        facades.sort(
                Comparator.comparing((Facade each) -> each.prefix().length()).reversed());
        return this;
    }

    /** Sets a check that gets the path of each request before its authentication, and throws to refuse it. It runs on an event loop. */
    public RouteTable admitBy(Consumer<String> check) {
        admission = check;
        return this;
    }

    void admit(String path) {
        admission.accept(path);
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

    /** Returns the facade with the longest prefix that matches the path. */
    Facade facadeOf(@Nullable String path) {
        for (Facade each : facades) if (path != null && path.startsWith(each.prefix())) return each;
        return facades.get(facades.size() - 1);
    }

    /** Refuses requests that match no route with this error, instead of 404. */
    public RouteTable refuseOthers(Supplier<AttuneException> reason) {
        refusal = reason;
        return this;
    }

    /** Returns the error for requests that match no route, or empty for the default. */
    Optional<AttuneException> refusal() {
        return refusal == null ? Optional.empty() : Optional.of(refusal.get());
    }

    public List<StreamingProtocol> streamingProtocols() {
        return List.copyOf(streamingProtocols);
    }

    /** Returns the streaming protocol for this content type, or null for an ordinary request. */
    @Nullable StreamingProtocol findStreamingProtocol(@Nullable String contentType) {
        for (StreamingProtocol each : streamingProtocols) if (each.takes(contentType)) return each;
        return null;
    }

    /** Every route, for the OpenAPI document and for tests that must cover all. */
    public Collection<Route> routes() {
        return List.copyOf(byOperationId.values());
    }

    public Collection<WebSocketRoute> webSockets() {
        return List.copyOf(webSockets.values());
    }

    Optional<WebSocketRoute> webSocketAt(String path) {
        return Optional.ofNullable(webSockets.get(path));
    }

    /** Finds the route for a method and an undecoded, validated path. {@code HEAD} uses the route of {@code GET}. */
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
     * The result of a route lookup.
     *
     * @param route null if no route matches
     * @param methods the methods that the path supports; empty if a route matches or the path is unknown
     */
    record Resolution(@Nullable Route route, Map<String, String> parameters, Set<String> methods) {}

    /**
     * A WebSocket endpoint and its permission.
     *
     * @param path a literal path without parameters
     * @param subprotocols the client must offer one of these; its first supported one is selected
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
