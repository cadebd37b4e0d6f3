package dev.attune.consensus.raft;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.error.InvokeTimeoutException;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.InvokeContext;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.Message;
import dev.attune.consensus.MemberId;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** The library's RPC client, implemented on our transport, which manages the connections. */
final class PeerRpcClient implements RpcClient {
    // The library's own timeout assumes a fast network.
    private static final Duration SNAPSHOT_CHUNK_TIMEOUT = Duration.ofSeconds(60);

    private volatile @Nullable PeerNodeOptions settings;

    @Override
    public boolean init(RpcOptions options) {
        settings = (PeerNodeOptions) options;
        return true;
    }

    @Override
    public void shutdown() {
        settings = null;
    }

    @Override
    public boolean checkConnection(Endpoint endpoint) {
        return true;
    }

    @Override
    public boolean checkConnection(Endpoint endpoint, boolean createIfAbsent) {
        return true;
    }

    @Override
    public void closeConnection(Endpoint endpoint) {
        // All services of a member share one connection, so Raft must not close it.
    }

    @Override
    public void registerConnectEventListener(ReplicatorGroup replicatorGroup) {
        // Replicators retry automatically, and a call succeeds as soon as the member is reachable again.
    }

    @Override
    public Object invokeSync(Endpoint endpoint, Object request, InvokeContext context, long timeoutMs)
            throws RemotingException {
        throw new RemotingException("calls to members are asynchronous");
    }

    @Override
    public void invokeAsync(
            Endpoint endpoint, Object request, InvokeContext context, InvokeCallback callback, long timeoutMs)
            throws RemotingException {
        PeerNodeOptions open = settings;
        if (open == null) throw new RemotingException("the client is shut down");
        MemberId to = Peers.member(endpoint);
        AtomicBoolean asking = new AtomicBoolean(true);
        open.transport()
                .call(
                        to,
                        RaftLog.SERVICE,
                        RaftMessages.encode((Message) request),
                        request instanceof GetFileRequest ? SNAPSHOT_CHUNK_TIMEOUT : Duration.ofMillis(timeoutMs))
                // A malformed response counts as a failed call.
                .thenApply(RaftMessages::decode)
                .whenComplete((answer, failure) -> {
                    Runnable delivery = () -> {
                        callback.complete(answer, failure == null ? null : remoting(failure));
                        if (request instanceof AppendEntriesRequest append
                                && append.getEntriesCount() > 0
                                && succeeded(answer)) open.acknowledged().acknowledged(to, append);
                    };
                    // During invokeAsync, the library holds locks and has not yet registered the call.
                    if (!asking.get() && isQuick(request, answer)) delivery.run();
                    else handOver(callback.executor(), delivery);
                });
        asking.set(false);
    }

    /**
     * Returns whether the library handles the response in memory, so that a thread switch would cost more than the
     * work. A refusal may change the term, and the next entries for a lagging member are read from disk.
     */
    private static boolean isQuick(Object request, @Nullable Message answer) {
        if (!(request instanceof AppendEntriesRequest append)) return answer instanceof ReadIndexResponse;
        return succeeded(answer) && append.getPrevLogIndex() + append.getEntriesCount() >= append.getCommittedIndex();
    }

    private static boolean succeeded(@Nullable Message answer) {
        return answer instanceof AppendEntriesResponse response && response.getSuccess();
    }

    private static void handOver(Executor executor, Runnable delivery) {
        try {
            executor.execute(delivery);
        } catch (RejectedExecutionException e) {
            // Shutting down: the library has already abandoned its calls.
        }
    }

    private static Throwable remoting(@Nullable Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        String message = cause == null ? "no answer" : String.valueOf(cause.getMessage());
        boolean timedOut = cause instanceof AttuneException known && known.code() == ErrorCode.OUTCOME_UNKNOWN;
        return timedOut ? new InvokeTimeoutException(message) : new RemotingException(message);
    }
}
