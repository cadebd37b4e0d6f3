package dev.attune.transport;

import dev.attune.consensus.MemberId;
import dev.attune.consensus.bootstrap.DiskIdRpc;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Implements {@link DiskIdRpc}, which members with an empty disk use, over the peer transport. */
public final class PeerQuestions implements DiskIdRpc {
    private static final int SERVICE = 4;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final byte[] NOTHING = {};

    private final PeerTransport transport;
    private final int engineService;

    /**
     * Creates the RPC endpoint.
     *
     * @param engineService a service that every member serves once its engine runs, and that refuses an empty request
     */
    public PeerQuestions(PeerTransport transport, int engineService) {
        this.transport = transport;
        this.engineService = engineService;
    }

    @Override
    public void serve(BiFunction<MemberId, byte[], CompletableFuture<byte[]>> answers) {
        transport.serve(SERVICE, answers::apply);
    }

    /**
     * Sends the request. A member serves these requests before its engine starts. So if its engine runs and it still
     * does not serve them, it runs an older version of Attune, and the result is empty.
     */
    @Override
    public CompletableFuture<byte[]> ask(MemberId member, byte[] request) {
        return transport.call(member, SERVICE, request, TIMEOUT).exceptionallyCompose(failure -> isEngineRunning(member)
                .thenCompose(running -> running
                        ? transport.call(member, SERVICE, request, TIMEOUT).exceptionallyCompose(this::unlessUnknown)
                        : CompletableFuture.failedFuture(failure)));
    }

    private CompletableFuture<Boolean> isEngineRunning(MemberId member) {
        return transport
                .call(member, engineService, NOTHING, TIMEOUT)
                .handle((unused, refusal) -> codeOf(refusal) == ErrorCode.INVALID_ARGUMENT);
    }

    private CompletableFuture<byte[]> unlessUnknown(Throwable failure) {
        return codeOf(failure) == ErrorCode.UNAVAILABLE
                ? CompletableFuture.completedFuture(NOTHING)
                : CompletableFuture.failedFuture(failure);
    }

    private static @Nullable ErrorCode codeOf(@Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof AttuneException known ? known.code() : null;
    }
}
