package dev.attune.consensus.bootstrap;

import dev.attune.consensus.MemberId;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** The calls with which members exchange disk ids. Both methods return at once. */
public interface DiskIdRpc {
    /** Sets the request handler, once. The handler is called on a thread that must not block. */
    void serve(BiFunction<MemberId, byte[], CompletableFuture<byte[]>> answers);

    /** Completes with the response. Fails if the member is unreachable or has not started yet. */
    CompletableFuture<byte[]> ask(MemberId member, byte[] question);
}
