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
 * One method of a service. It cannot be made without a permission.
 *
 * @param path {@code /package.Service/Method}
 * @param streams whether the client may send any number of messages for as long as it likes
 * @param start called on the connection's loop once the caller is authorised
 */
public record GrpcMethod(String path, Permission permission, boolean streams, Function<GrpcCall, Inbound> start) {
    /** What the client sends; called on the connection's loop, so it must not block. A failure ends the call. */
    public interface Inbound {
        void message(byte[] bytes);

        /** The client sends nothing more. */
        void complete();

        /** Nothing was sent for a while: what can say something does, since proxies cut what is quiet. */
        default void quiet() {}

        /** The call is over, for whatever reason; called once and last. */
        default void over() {}
    }

    /** A method with one question and one answer. */
    public static <Q extends Message, R extends MessageLite> GrpcMethod unary(
            String path,
            Permission permission,
            Parser<Q> parser,
            BiFunction<GrpcCall, Q, CompletableFuture<R>> handler) {
        return new GrpcMethod(
                path,
                permission,
                false,
                call -> new Unary<>(call, parser, (same, request) -> handler.apply(call, request)
                        .thenApply(response -> {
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
