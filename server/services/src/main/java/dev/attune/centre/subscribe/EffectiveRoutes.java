package dev.attune.centre.subscribe;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.centre.files.FileRequests;
import dev.attune.centre.files.FileService;
import dev.attune.centre.files.TunedKey;
import dev.attune.http.Json;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.config.Coordinate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Serves the effective configuration of an instance, with the layer that each key comes from. */
public final class EffectiveRoutes implements Routes {
    private final SubscriptionService subscriptions;

    private final FileService fileService;

    public EffectiveRoutes(SubscriptionService subscriptions, FileService fileService) {
        this.fileService = fileService;
        this.subscriptions = subscriptions;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(FileRequests.asInstance(Route.get(
                        "/api/v1/envs/{env}/apps/{app}/effective", Permission.READ, "effective", this::effective))
                .needs(Verb.READ)
                .summary("What an instance with these coordinates and labels gets, and the layer of each key."));
    }

    private CompletableFuture<Reply> effective(Request request) {
        return subscriptions
                .effective(request.principal(), FileRequests.instance(request))
                .thenCompose(found -> findTuned(request.principal(), found)
                        .thenApply(tuned -> Reply.json(200, json(found, tuned)).revision(found.revision())));
    }

    private CompletableFuture<Map<Coordinate, List<TunedKey>>> findTuned(Principal caller, EffectiveFiles found) {
        Map<Coordinate, List<TunedKey>> tuned = new HashMap<>();
        List<Coordinate> sources = found.files().stream()
                .flatMap(file -> file.keys().stream())
                .map(EffectiveFiles.Value::source)
                .distinct()
                .filter(file -> caller.rights().allows(Verb.READ, file))
                .toList();
        CompletableFuture<Void> read = CompletableFuture.completedFuture(null);
        for (Coordinate file : sources)
            read = read.thenCompose(done -> fileService.tunedKeys(caller, file))
                    .thenAccept(keys -> tuned.put(file, keys));
        return read.thenApply(done -> tuned);
    }

    private static ObjectNode json(EffectiveFiles found, Map<Coordinate, List<TunedKey>> tuned) {
        ObjectNode json = Json.object().put("revision", found.revision());
        ArrayNode files = json.putArray("files");
        for (EffectiveFiles.EffectiveFile file : found.files()) {
            ArrayNode keys = files.addObject()
                    .put("file", file.content().file())
                    .put("cluster", file.content().cluster())
                    .put("release", file.content().release())
                    .put("gray", file.gray())
                    .put("sha256", file.content().sha256())
                    .putArray("keys");
            for (EffectiveFiles.Value value : file.keys()) {
                ObjectNode each = keys.addObject()
                        .put("key", value.key())
                        .put(value.masked() ? "maskedValue" : "value", value.value())
                        .put("layer", value.layer());
                for (TunedKey key : tuned.getOrDefault(value.source(), List.of()))
                    if (key.key().equals(value.key()) && key.tuned().equals(value.value()))
                        each.put("declared", key.declared()).put("tunedBy", key.policy());
                if (!value.unresolved().isEmpty()) value.unresolved().forEach(each.putArray("unresolved")::add);
            }
        }
        return json;
    }
}
