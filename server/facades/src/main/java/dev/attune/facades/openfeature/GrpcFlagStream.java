package dev.attune.facades.openfeature;

import com.google.protobuf.Message;
import dev.attune.facades.openfeature.wire.SyncRequest;
import dev.attune.http.grpc.GrpcCall;
import dev.attune.http.grpc.GrpcMethod;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A {@link FlagStream} on a gRPC call. */
final class GrpcFlagStream implements GrpcMethod.Inbound {
    private static final int FURTHER_SELECTORS_MAX = 64;

    private final GrpcCall call;
    private final FlagFiles files;
    private final FlagStream.Encoder encoder;
    private final FlagStream stream;
    private final Map<String, FlagStream> further = new ConcurrentHashMap<>();
    private Runnable onClose = () -> {};
    private final @Nullable Message keepAlive;

    /** @param keepAlive null if the method has no such message */
    GrpcFlagStream(GrpcCall call, FlagFiles files, FlagStream.Encoder encoder, @Nullable Message keepAlive) {
        this.call = call;
        this.keepAlive = keepAlive;
        this.stream = new FlagStream(files, encoder, new CallOutput(call));
        this.files = files;
        this.encoder = encoder;
        Context loop = Vertx.currentContext();
        // The thread that frees memory may hold the lock of another stream.
        call.onRoom(() -> loop.runOnContext(next -> {
            stream.flush();
            further.values().forEach(FlagStream::flush);
        }));
    }

    void onClose(Runnable action) {
        onClose = action;
    }

    /**
     * Also reports the changes of this caller's selector. The first message names all of its flags, which covers a release
     * since the caller's evaluation. Called on the connection's event loop.
     */
    void include(FlagCaller caller) {
        boolean sameCaller =
                caller.principal().tokenId().equals(call.principal().tokenId());
        if (!sameCaller || caller.selector().isEmpty() || further.containsKey(caller.selector())) return;
        if (further.size() >= FURTHER_SELECTORS_MAX)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE,
                    "selector: more than " + FURTHER_SELECTORS_MAX + " different ones on one connection");
        FlagStream added = new FlagStream(
                files,
                (previous, current) -> encoder.encode(previous == null ? FlagSet.EMPTY : previous, current),
                new CallOutput(call));
        added.start(caller);
        further.put(caller.selector(), added);
    }

    private record CallOutput(GrpcCall call) implements FlagStream.Output {
        @Override
        public boolean hasRoom(int bytes) {
            return call.hasRoom(bytes);
        }

        @Override
        public void send(Message message) {
            call.send(message);
        }

        @Override
        public void fail(Throwable failure) {
            call.fail(failure);
        }
    }

    @Override
    public void message(byte[] bytes) {
        // The request of an event stream has no fields, so it is a valid SyncRequest too.
        stream.start(FlagCaller.of(call)
                .orSelector(GrpcMethod.parse(SyncRequest.parser(), bytes).getSelector()));
    }

    /** The responses continue after the request is complete. */
    @Override
    public void complete() {}

    @Override
    public void onIdle() {
        if (keepAlive != null) stream.keepAlive(keepAlive);
    }

    @Override
    public void over() {
        onClose.run();
        stream.close();
        further.values().forEach(FlagStream::close);
    }
}
