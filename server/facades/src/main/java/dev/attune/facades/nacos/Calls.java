package dev.attune.facades.nacos;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.facades.ReleaseMessage;
import dev.attune.facades.nacos.wire.Payload;
import dev.attune.facades.unserved.NotServed;
import dev.attune.http.CallerDeadline;
import dev.attune.http.Json;
import dev.attune.http.RequestMemory;
import dev.attune.http.grpc.GrpcCall;
import dev.attune.http.grpc.GrpcMethod;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.node.facade.Services;
import io.vertx.core.http.HttpConnection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The gRPC API for Nacos 2.x and 3.x clients. A client's single connection carries unary calls and a stream for server
 * pushes. Errors are sent as ordinary responses.
 */
final class Calls {
    private static final Logger LOG = LoggerFactory.getLogger(Calls.class);
    private static final int OK = 200;
    private static final int FAILED = 500;
    private static final int NO_SUCH_CONFIG = 300;
    private static final int NOT_REGISTERED = 301;
    private static final int NOT_SERVED = 302;

    private final Configs configs;
    private final ConfigWatcher listening;
    private final NacosAuthenticator callers;
    private final Services services;
    private final NotServed notServed;
    private final Map<HttpConnection, ConnectedClient> clients = new ConcurrentHashMap<>();

    Calls(
            Configs configs,
            ConfigWatcher listening,
            NacosAuthenticator callers,
            Services services,
            NotServed notServed) {
        this.configs = configs;
        this.listening = listening;
        this.callers = callers;
        this.services = services;
        this.notServed = notServed;
    }

    List<GrpcMethod> methods() {
        return List.of(
                GrpcMethod.unary("/Request/request", Permission.PUBLIC, Payload.parser(), this::answer),
                new GrpcMethod("/BiRequestStream/requestBiStream", Permission.PUBLIC, true, this::connect));
    }

    private ConnectedClient connect(GrpcCall call) {
        return new ConnectedClient(
                call, listening, configs.places(), services.streams(), services.instances(), clients);
    }

    private CompletableFuture<Payload> answer(GrpcCall call, Payload payload) {
        NacosMessage request = NacosMessage.read(payload, call::reserve);
        if (request.kind().equals("ServerCheckRequest"))
            return answered(
                    "ServerCheckResponse",
                    ok(request)
                            .put(
                                    "connectionId",
                                    String.valueOf(call.connection().remoteAddress()))
                            .put("supportAbilityNegotiation", true));
        ConnectedClient client = clients.get(call.connection());
        if (client == null)
            return answered("ErrorResponse", failed(request, NOT_REGISTERED, "Connection is unregistered."));
        return switch (request.kind()) {
            case "HealthCheckRequest" -> answered("HealthCheckResponse", ok(request));
            case "ConfigQueryRequest" ->
                guarded(request, "ConfigQueryResponse", caller -> query(caller, client, request));
            case "ConfigPublishRequest" ->
                guarded(request, "ConfigPublishResponse", caller -> publish(caller, request));
            case "ConfigRemoveRequest" -> guarded(request, "ConfigRemoveResponse", caller -> remove(caller, request));
            case "ConfigBatchListenRequest" ->
                guarded(request, "ConfigChangeBatchListenResponse", caller -> listen(caller, client, request));
            default ->
                answered(
                        "ErrorResponse",
                        failed(
                                request,
                                NOT_SERVED,
                                NacosErrors.message(notServed.refusal(request.kind(), client.name()))));
        };
    }

    private static CompletableFuture<Payload> answered(String kind, ObjectNode body) {
        return CompletableFuture.completedFuture(NacosMessage.write(kind, body));
    }

    private static ObjectNode ok(NacosMessage request) {
        return result(request, OK, 0).put("success", true);
    }

    private static ObjectNode failed(NacosMessage request, int code, String message) {
        return result(request, FAILED, code).put("success", false).put("message", message);
    }

    private static ObjectNode result(NacosMessage request, int result, int code) {
        ObjectNode body = Json.object().put("resultCode", result).put("errorCode", code);
        String id = request.text("requestId");
        return id.isEmpty() ? body : body.put("requestId", id);
    }

    /** Handles a request of an authenticated caller. */
    private interface Step {
        CompletableFuture<ObjectNode> of(Principal caller);
    }

    /** Authenticates the caller and runs the step. A failure becomes an error response of the same kind. */
    private CompletableFuture<Payload> guarded(NacosMessage request, String kind, Step step) {
        return callers.of(request.token()).thenCompose(step::of).handle((done, failure) -> {
            if (failure == null) return NacosMessage.write(kind, complete(kind, done));
            int status = NacosErrors.status(failure);
            if (status == FAILED) LOG.warn("event=nacos-call-failed call={}", request.kind(), failure);
            return NacosMessage.write(kind, complete(kind, failed(request, status, NacosErrors.message(failure))));
        });
    }

    /** Adds the fields that Nacos also sends in a failed response. The Rust client cannot parse one without them. */
    private static ObjectNode complete(String kind, ObjectNode response) {
        if (kind.equals("ConfigQueryResponse") && !response.has("beta"))
            response.put("lastModified", 0).put("beta", false);
        if (kind.equals("ConfigChangeBatchListenResponse")) response.withArrayProperty("changedConfigs");
        return response;
    }

    private CompletableFuture<ObjectNode> query(Principal caller, ConnectedClient client, NacosMessage request) {
        NacosCaller asking = client.asking(request.address()).with("tag", request.text("tag"));
        return configs.read(
                caller,
                request.key(),
                asking,
                found -> found.map(view -> view.putQueryFields(ok(request)))
                        .orElseGet(() -> failed(request, NO_SUCH_CONFIG, "config data not exist")),
                this::onWorker);
    }

    private CompletableFuture<ObjectNode> publish(Principal caller, NacosMessage request) {
        JsonNode more = request.body().path("additionMap");
        UnsupportedFields.requireNone(name -> NacosMessage.text(more, name), true);
        if (!request.body().path("content").isString())
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "content: missing");
        Configs.Publication wanted = new Configs.Publication(
                request.text("content"),
                request.text("casMd5"),
                NacosMessage.text(more, "betaIps"),
                new ReleaseMessage(NacosMessage.text(more, "desc"), "", NacosMessage.text(more, "src_user")),
                ConfigMetadata.parse(name -> NacosMessage.text(more, name)));
        CallerDeadline deadline = CallerDeadline.ofSharedConnection(Configs.CLIENT_TIMEOUT);
        return onWorker(() -> {
            deadline.run(() -> configs.publish(caller, request.key(), wanted));
            return ok(request);
        });
    }

    private CompletableFuture<ObjectNode> remove(Principal caller, NacosMessage request) {
        UnsupportedFields.requireNone(request::text, true);
        CallerDeadline deadline = CallerDeadline.ofSharedConnection(Configs.CLIENT_TIMEOUT);
        return onWorker(() -> {
            deadline.run(() -> configs.remove(caller, request.key()));
            return ok(request);
        });
    }

    private <T> CompletableFuture<T> onWorker(Supplier<T> call) {
        RequestMemory memory = new RequestMemory(services.streams().memory(), () -> false);
        return CompletableFuture.supplyAsync(() -> memory.run(call), services.workers());
    }

    private CompletableFuture<ObjectNode> listen(Principal caller, ConnectedClient client, NacosMessage request) {
        Map<ConfigKey, String> has = new LinkedHashMap<>();
        for (JsonNode each : request.body().path("configListenContexts"))
            has.put(NacosMessage.key(each), NacosMessage.text(each, "md5"));
        if (!request.body().path("listen").asBoolean(true)) {
            client.ignore(has.keySet());
            return CompletableFuture.completedFuture(ok(request));
        }
        return client.listen(caller, has).thenApply(changed -> {
            ObjectNode answer = ok(request);
            ArrayNode all = answer.putArray("changedConfigs");
            // Clients look up the results by the names in their request.
            for (ConfigKey each : changed)
                all.addObject()
                        .put("dataId", each.dataId())
                        .put("group", each.group())
                        .put("tenant", each.tenant());
            return answer;
        });
    }
}
