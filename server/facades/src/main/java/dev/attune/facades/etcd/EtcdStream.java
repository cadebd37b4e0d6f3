package dev.attune.facades.etcd;

import com.google.protobuf.Message;
import dev.attune.access.Permission;
import dev.attune.facades.LongWaits;
import dev.attune.http.LiveStreams;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.SseStream;
import dev.attune.http.grpc.GrpcMethod;
import dev.attune.http.grpc.ServerCall;
import dev.attune.model.AttuneException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;

/**
 * A call that streams or waits, which clients make over gRPC, or with JSON over HTTP.
 *
 * @param method {@code Service/Method}, with the package unless that is {@code etcdserverpb}
 * @param path the path of the JSON form, without the version
 * @param empty a request without fields
 */
record EtcdStream(
        String method,
        String path,
        Permission permission,
        Message empty,
        Kind kind,
        Function<ServerCall, GrpcMethod.Inbound> start) {
    /** How the JSON gateway sends the responses. */
    enum Kind {
        /** One response, after a wait of any length. */
        WAITING,
        /** One response to each request, all in one body. */
        PAIRED,
        /** Responses in chunks, until the client disconnects. */
        ENDLESS
    }

    GrpcMethod overGrpc() {
        return new GrpcMethod(GatewayJson.toGrpcPath(method), permission, true, start::apply);
    }

    List<Route> asJson(LiveStreams streams) {
        return GatewayJson.listRoutes(method, path, permission, request -> handle(request, streams));
    }

    private CompletableFuture<Reply> handle(Request request, LiveStreams streams) {
        // Delivery empties the queue, so that an open stream does not retain its requests.
        Queue<Message> messages = new ConcurrentLinkedQueue<>(
                kind == Kind.WAITING
                        ? List.of(GatewayJson.parse(request.body(), empty))
                        : GatewayJson.parseAll(request.body(), empty));
        if (kind == Kind.ENDLESS)
            return Reply.jsonLines(stream -> open(request, messages, stream)).now();
        BufferedJsonCall call = new BufferedJsonCall(
                request, kind == Kind.PAIRED ? message -> GatewayJson.printResult(message) + "\n" : GatewayJson::print);
        GrpcMethod.Inbound inbound = start.apply(call);
        if (deliver(messages, inbound, call)) inbound.complete();
        return LongWaits.park(request, streams, call.reply(), Reply.empty(204))
                .whenComplete((reply, failure) -> inbound.over());
    }

    private void open(Request request, Queue<Message> messages, SseStream stream) {
        StreamedJsonCall call = new StreamedJsonCall(request, stream);
        GrpcMethod.Inbound inbound = start.apply(call);
        deliver(messages, inbound, call);
        stream.onClose(inbound::over);
    }

    /** Returns whether all messages were accepted. Otherwise the call has failed. */
    private static boolean deliver(Queue<Message> messages, GrpcMethod.Inbound inbound, ServerCall call) {
        try {
            for (Message each : messages) inbound.message(each.toByteArray());
            return true;
        } catch (AttuneException e) {
            call.fail(e);
            return false;
        } finally {
            messages.clear();
        }
    }
}
