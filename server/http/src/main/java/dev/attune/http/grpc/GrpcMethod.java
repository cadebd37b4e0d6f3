package dev.attune.http.grpc;

import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.attune.access.Permission;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * One method of a gRPC service. Every method must declare a permission.
 *
 * @param path {@code /package.Service/Method}
 * @param streams whether the client may send any number of messages, without a timeout
 * @param start called on the connection's event loop after authorization
 */
public record GrpcMethod(String path, Permission permission, boolean streams, Function<GrpcCall, Inbound> start) {
    /**
     * Receives the client's messages on the connection's event loop, so it must not block. An exception ends the call.
     */
    public interface Inbound {
        void message(byte[] bytes);

        /** Called when the client has finished sending. */
        void complete();

        /**
         * Called when the stream is idle. Send a message if the protocol allows it, because proxies close idle streams.
         */
        default void onIdle() {}

        /** Called once and last, when the call has ended for any reason. */
        default void over() {}
    }

    /** Returns a method with one request and one response. */
    public static <Q extends Message, R extends MessageLite> GrpcMethod unary(
            String path,
            Permission permission,
            Parser<Q> parser,
            BiFunction<GrpcCall, Q, CompletableFuture<R>> handler) {
        return new GrpcMethod(
                path,
                permission,
                false,
                call -> new Unary<>(
                        call,
                        parser,
                        (same, request) -> handler.apply(call, request).thenApply(response -> {
                            call.refuseUnlessRoom(response.getSerializedSize());
                            return response;
                        })));
    }

    /**
     * Returns a unary method whose response is never refused for lack of memory, as that of {@link #unary} may be: for a call that can
     * write and return much. The handler must count its result before it writes.
     */
    public static <Q extends Message, R extends MessageLite> GrpcMethod unaryCounted(
            String path,
            Permission permission,
            Parser<Q> parser,
            BiFunction<GrpcCall, Q, CompletableFuture<R>> handler) {
        return new GrpcMethod(path, permission, false, call -> new Unary<>(call, parser, handler));
    }

    /** Parses a message of a stream, or fails with {@code INVALID_ARGUMENT} or {@code TOO_LARGE}. */
    public static <Q extends Message> Q parse(Parser<Q> parser, byte[] bytes) {
        return ProtobufDecoder.decodeSmall(parser, bytes);
    }

    private static final class Unary<Q extends Message, R extends MessageLite> implements Inbound {
        private final GrpcCall call;
        private final Parser<Q> parser;
        private final BiFunction<GrpcCall, Q, CompletableFuture<R>> handler;
        private byte[] question = new byte[0];
        private int received;

        Unary(GrpcCall call, Parser<Q> parser, BiFunction<GrpcCall, Q, CompletableFuture<R>> handler) {
            this.call = call;
            this.parser = parser;
            this.handler = handler;
        }

        @Override
        public void message(byte[] bytes) {
            if (received++ > 0)
                throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "messages: several (expected: 1)");
            question = bytes;
        }

        @Override
        public void complete() {
            if (received == 0) throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "messages: 0 (expected: 1)");
            Q request =
                    ProtobufDecoder.decode(parser, question, bytes -> call.reserve(bytes + call.estimateOwnBytes()));
            CompletableFuture<R> response = handler.apply(call, request);
            call.holdMemoryUntil(response);
            response.whenComplete((answer, failure) -> {
                if (failure != null) {
                    call.fail(failure);
                    return;
                }
                call.send(answer);
                call.finish();
            });
        }
    }
}
