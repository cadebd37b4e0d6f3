package dev.attune.facades.nacos;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.facades.ReleaseMessage;
import dev.attune.facades.nacos.wire.Payload;
import dev.attune.facades.unserved.NotServed;
import dev.attune.http.Json;
import dev.attune.http.grpc.GrpcCall;
import dev.attune.http.grpc.GrpcMethod;
import dev.attune.http.memory.RequestMemory;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.facade.Services;
import io.vertx.core.http.HttpConnection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The gRPC of 2.x and 3.x clients. A client has one connection: on it a stream, on which the server pushes, and calls with
 * one question and one answer. A refusal is an answer too.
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

    private CompletableFuture<Payload> answer(GrpcCall call, Payload question) {
        NacosMessage asked = NacosMessage.read(question, call::reserve);
        if (asked.kind().equals("ServerCheckRequest"))
            return answered(
                    "ServerCheckResponse",
                    ok(asked)
                            .put(
                                    "connectionId",
                                    String.valueOf(call.connection().remoteAddress()))
                            .put("supportAbilityNegotiation", true));
        ConnectedClient client = clients.get(call.connection());
        if (client == null)
            return answered("ErrorResponse", failed(asked, NOT_REGISTERED, "Connection is unregistered."));
        return switch (asked.kind()) {
            case "HealthCheckRequest" -> answered("HealthCheckResponse", ok(asked));
            case "ConfigQueryRequest" -> guarded(asked, "ConfigQueryResponse", caller -> query(caller, client, asked));
            case "ConfigPublishRequest" -> guarded(asked, "ConfigPublishResponse", caller -> publish(caller, asked));
            case "ConfigRemoveRequest" -> guarded(asked, "ConfigRemoveResponse", caller -> remove(caller, asked));
            case "ConfigBatchListenRequest" ->
                guarded(asked, "ConfigChangeBatchListenResponse", caller -> listen(caller, client, asked));
            default ->
                answered(
                        "ErrorResponse",
                        failed(asked, NOT_SERVED, NacosErrors.message(notServed.refusal(asked.kind(), client.name()))));
        };
    }

    private static CompletableFuture<Payload> answered(String kind, ObjectNode body) {
        return CompletableFuture.completedFuture(NacosMessage.write(kind, body));
    }

    private static ObjectNode ok(NacosMessage asked) {
        return result(asked, OK, 0).put("success", true);
    }

    private static ObjectNode failed(NacosMessage asked, int code, String message) {
        return result(asked, FAILED, code).put("success", false).put("message", message);
    }

    private static ObjectNode result(NacosMessage asked, int result, int code) {
        ObjectNode body = Json.object().put("resultCode", result).put("errorCode", code);
        String id = asked.text("requestId");
        return id.isEmpty() ? body : body.put("requestId", id);
    }

    /** What is done for a known caller. */
    private interface Step {
        CompletableFuture<ObjectNode> of(Principal caller);
    }

    /** The answer of this kind, which tells also why there is none. */
    private CompletableFuture<Payload> guarded(NacosMessage asked, String kind, Step step) {
        return callers.of(asked.token()).thenCompose(step::of).handle((done, failure) -> {
            if (failure == null) return NacosMessage.write(kind, complete(kind, done));
            int status = NacosErrors.status(failure);
            if (status == FAILED) LOG.warn("event=nacos-call-failed call={}", asked.kind(), failure);
            return NacosMessage.write(kind, complete(kind, failed(asked, status, NacosErrors.message(failure))));
        });
    }

    /** Adds the fields that Nacos also sends in a failed response. The Rust client cannot parse one without them. */
    private static ObjectNode complete(String kind, ObjectNode response) {
        if (kind.equals("ConfigQueryResponse") && !response.has("beta"))
            response.put("lastModified", 0).put("beta", false);
        if (kind.equals("ConfigChangeBatchListenResponse")) response.withArrayProperty("changedConfigs");
        return response;
    }

    private CompletableFuture<ObjectNode> query(Principal caller, ConnectedClient client, NacosMessage asked) {
        NacosCaller asking = client.asking(asked.address()).with("tag", asked.text("tag"));
        return configs.read(
                caller,
                asked.key(),
                asking,
                found -> found.map(view -> view.putQueryFields(ok(asked)))
                        .orElseGet(() -> failed(asked, NO_SUCH_CONFIG, "config data not exist")),
                this::onWorker);
    }

    private CompletableFuture<ObjectNode> publish(Principal caller, NacosMessage asked) {
        JsonNode more = asked.body().path("additionMap");
        UnsupportedFields.requireNone(name -> NacosMessage.text(more, name), true);
        if (!asked.body().path("content").isTextual())
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "content: missing");
        Configs.Publication wanted = new Configs.Publication(
                asked.text("content"),
                asked.text("casMd5"),
                NacosMessage.text(more, "betaIps"),
                new ReleaseMessage(NacosMessage.text(more, "desc"), "", NacosMessage.text(more, "src_user")),
                ConfigMetadata.parse(name -> NacosMessage.text(more, name)));
        return onWorker(() -> {
            configs.publish(caller, asked.key(), wanted);
            return ok(asked);
        });
    }

    private CompletableFuture<ObjectNode> remove(Principal caller, NacosMessage asked) {
        UnsupportedFields.requireNone(asked::text, true);
        return onWorker(() -> {
            configs.remove(caller, asked.key());
            return ok(asked);
        });
    }

    private <T> CompletableFuture<T> onWorker(Supplier<T> call) {
        RequestMemory memory = new RequestMemory(services.streams().memory(), () -> false);
        return CompletableFuture.supplyAsync(() -> memory.run(call), services.workers());
    }

    private CompletableFuture<ObjectNode> listen(Principal caller, ConnectedClient client, NacosMessage asked) {
        Map<ConfigKey, String> has = new LinkedHashMap<>();
        for (JsonNode each : asked.body().path("configListenContexts"))
            has.put(NacosMessage.key(each), NacosMessage.text(each, "md5"));
        if (!asked.body().path("listen").asBoolean(true)) {
            client.ignore(has.keySet());
            return CompletableFuture.completedFuture(ok(asked));
        }
        return client.listen(caller, has).thenApply(changed -> {
            ObjectNode answer = ok(asked);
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
