package dev.attune.facades.apollo;

import dev.attune.access.Permission;
import dev.attune.facades.ClientIdentity;
import dev.attune.facades.ListedInstance;
import dev.attune.facades.PollingInstances;
import dev.attune.facades.PropertiesText;
import dev.attune.facades.ReplyCache;
import dev.attune.http.Json;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Names;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The routes of Apollo's config service: service discovery, namespace contents and change notifications. */
final class ApolloConfigRoutes implements Routes {
    private static final int NAMESPACES_MAX = 1_000;
    private static final String PLACE = "/{app}/{cluster}/{namespace}";

    private final String environment;
    private final List<String> nodes;
    private final Namespaces namespaces;
    private final NotificationPoll.Dependencies polls;
    private final PollingInstances instances;
    private final ReplyCache replies = new ReplyCache();

    /** @param nodes the advertised addresses; empty for the address of the request */
    ApolloConfigRoutes(
            String environment, List<String> nodes, NotificationPoll.Dependencies polls, PollingInstances instances) {
        this.environment = environment;
        this.nodes = nodes;
        this.namespaces = polls.namespaces();
        this.polls = polls;
        this.instances = instances;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.getAsync("/services/config", Permission.PUBLIC, "services", this::services));
        // Apollo has deprecated this route and always responds with an empty list.
        table.add(Route.getAsync(
                "/services/meta",
                Permission.PUBLIC,
                "metaServices",
                request -> Reply.json(200, List.of()).now()));
        table.add(namespaceRoute("/configs", "configs", this::configs)
                .query("releaseKey", "what the client has")
                .query("messages", "what it was notified of"));
        table.add(namespaceRoute(
                "/configfiles",
                "properties",
                request -> read(request, 0)
                        .thenApply(served ->
                                shared("properties", served, () -> text(PropertiesText.of(served.configurations()))))));
        table.add(namespaceRoute(
                "/configfiles/json",
                "json",
                request -> read(request, 0)
                        .thenApply(served ->
                                shared("json", served, () -> Reply.json(200, json(served.configurations()))))));
        table.add(namespaceRoute(
                "/configfiles/raw",
                "raw",
                request -> read(request, 0)
                        .thenApply(served -> shared("raw", served, () -> raw(request.path("namespace"), served)))));
        table.add(Route.getAsync("/notifications/v2", Permission.KNOWN, "notifications", this::notifications)
                .query("appId", "application")
                .query("cluster", "cluster")
                .query("notifications", "namespaces with what the client knows")
                .query("dataCenter", "data centre")
                .query("ip", "address of the client")
                .query("label", "label of the client"));
    }

    private static Route namespaceRoute(String path, String name, dev.attune.http.RouteHandler handler) {
        return Route.getAsync(path + PLACE, Permission.KNOWN, name, handler)
                .query("dataCenter", "data centre")
                .query("ip", "address of the client")
                .query("label", "label of the client");
    }

    private CompletableFuture<Reply> services(Request request) {
        List<String> known =
                nodes.isEmpty() ? List.of("http://" + request.header("Host").orElse("127.0.0.1")) : nodes;
        ArrayNode services = Json.object().putArray("services");
        for (String each : known)
            services.addObject()
                    .put("appName", "APOLLO-CONFIGSERVICE")
                    .put("instanceId", each)
                    .put("homepageUrl", each + "/");
        return Reply.json(200, services).now();
    }

    private ApolloCaller client(Request request, String application, String cluster) {
        return ApolloCaller.of(
                request.principal(),
                environment,
                new ApolloCaller.Place(application, cluster),
                request.query("dataCenter").orElse(""),
                request.query("ip")
                        .filter(ip -> !ip.isEmpty())
                        .orElseGet(() -> ClientIdentity.of(request).address()),
                request.query("label").orElse(""));
    }

    private CompletableFuture<Namespaces.Served> read(Request request, long atLeast) {
        ApolloCaller client = client(request, request.path("app"), request.path("cluster"));
        String namespace = request.path("namespace");
        ReadLevel level = atLeast > 0 ? ReadLevel.atLeast(atLeast) : ReadLevel.STALE;
        return namespaces.read(client, namespace, level).thenApply(found -> {
            Namespaces.Served served = found.orElseThrow(() -> new AttuneException(
                    ErrorCode.NOT_FOUND,
                    "No release of namespace " + namespace + ", or your token does not have the right to see it."));
            served.updates()
                    .forEach((application, update) -> instances
                            .recordRead(
                                    client.caller(),
                                    client.as(application),
                                    client.withoutLabel().as(application),
                                    request.address())
                            .recordDelivery(update.files().get(0).file(), update));
            return served;
        });
    }

    private CompletableFuture<Reply> configs(Request request) {
        return read(request, newest(request.query("messages").orElse(""))).thenApply(served -> {
            if (served.releaseKey().equals(request.query("releaseKey").orElse(""))) return Reply.empty(304);
            return shared("configs/" + request.path("app") + "/" + request.path("namespace"), served, () -> {
                ObjectNode config = Json.object()
                        .put("appId", request.path("app"))
                        .put("cluster", served.cluster())
                        .put("namespaceName", request.path("namespace"))
                        .put("releaseKey", served.releaseKey());
                config.set("configurations", json(served.configurations()));
                return Reply.json(200, config);
            });
        });
    }

    private Reply shared(String form, Namespaces.Served served, Supplier<Reply> build) {
        return replies.get(List.of(form), served.updates().values(), build);
    }

    /** Returns the newest revision that the client was notified of. The response must be at least as new. */
    private static long newest(String messages) {
        long newest = 0;
        if (messages.isEmpty()) return newest;
        for (JsonNode each : Json.tree(Bytes.utf8(messages)).path("details")) newest = Math.max(newest, each.asLong(0));
        return newest;
    }

    private static ObjectNode json(Map<String, String> configurations) {
        ObjectNode keys = Json.object();
        configurations.forEach(keys::put);
        return keys;
    }

    private static Reply text(String text) {
        return Reply.bytes(200, "text/plain;charset=UTF-8", Bytes.utf8(text));
    }

    private static Reply raw(String namespace, Namespaces.Served served) {
        String whole = served.configurations().get(Namespaces.CONTENT);
        boolean hasKeys = Namespaces.fileOf(namespace).toLowerCase(Locale.ROOT).endsWith(".properties");
        return text(hasKeys || whole == null ? PropertiesText.of(served.configurations()) : whole);
    }

    private CompletableFuture<Reply> notifications(Request request) {
        ApolloCaller client = client(
                request, parameter(request, "appId"), request.query("cluster").orElse(Coordinate.DEFAULT_CLUSTER));
        Map<String, Long> known = known(parameter(request, "notifications"));
        Set<String> files = new TreeSet<>();
        for (String each : known.keySet()) files.add(Namespaces.fileOf(each));
        ListedInstance listed =
                instances.recordPoll(client.caller(), instances.addOmittedLabels(client.instance()), request.address());
        listed.addFiles(files);
        CompletableFuture<Map<String, Long>> poll = NotificationPoll.start(polls, client, known, (file, waiting) -> {
            ListedInstance reader = instances.recordPoll(
                    client.caller(), instances.addOmittedLabels(client.as(file.application())), request.address());
            reader.addFiles(Set.of(file.file()));
            instances.recordLongPoll(reader, waiting);
        });
        instances.recordLongPoll(listed, poll);
        return request.whileConnected(poll, Map.of())
                .thenApply(changed ->
                        changed.isEmpty() ? Reply.empty(304) : Reply.json(200, toNotifications(client, changed)));
    }

    private static String parameter(Request request, String name) {
        return request.query(name)
                .filter(each -> !each.isEmpty())
                .orElseThrow(() -> new AttuneException(ErrorCode.INVALID_ARGUMENT, name + ": missing"));
    }

    private static Map<String, Long> known(String notifications) {
        Map<String, Long> known = new LinkedHashMap<>();
        for (JsonNode each : Json.tree(Bytes.utf8(notifications))) {
            String namespace = each.path("namespaceName").asString("");
            try {
                Names.require("namespaceName", Namespaces.fileOf(namespace));
            } catch (IllegalArgumentException e) {
                throw new AttuneException(ErrorCode.INVALID_ARGUMENT, String.valueOf(e.getMessage()), e);
            }
            known.put(namespace, each.path("notificationId").asLong(-1));
        }
        if (known.isEmpty() || known.size() > NAMESPACES_MAX)
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    "notifications: " + known.size() + " namespaces (expected: 1.." + NAMESPACES_MAX + ")");
        return known;
    }

    private static ArrayNode toNotifications(ApolloCaller client, Map<String, Long> changed) {
        ArrayNode notifications = Json.object().putArray("notifications");
        changed.forEach((requested, revision) -> {
            String namespace = Namespaces.stripSuffix(requested);
            String key =
                    client.instance().application() + "+" + client.instance().cluster() + "+" + namespace;
            notifications
                    .addObject()
                    .put("namespaceName", namespace)
                    .put("notificationId", revision)
                    .putObject("messages")
                    .putObject("details")
                    .put(key, revision);
        });
        return notifications;
    }
}
