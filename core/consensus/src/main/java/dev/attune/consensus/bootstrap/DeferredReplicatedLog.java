package dev.attune.consensus.bootstrap;

import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.consensus.Membership;
import dev.attune.consensus.MembershipChange;
import dev.attune.consensus.ReplicatedLog;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A log whose engine starts later. Until then, it reports a follower without a leader and refuses all requests. */
final class DeferredReplicatedLog implements ReplicatedLog {
    private final MemberId self;
    private final Membership voters;
    private final Runnable beforeClose;
    private volatile @Nullable ReplicatedLog engine;

    /** @param beforeClose returns when the engine has started or never will */
    DeferredReplicatedLog(MemberId self, Membership voters, Runnable beforeClose) {
        this.self = self;
        this.voters = voters;
        this.beforeClose = beforeClose;
    }

    void begin(ReplicatedLog started) {
        engine = started;
    }

    boolean hasBegun() {
        return engine != null;
    }

    private <T> CompletableFuture<T> with(Function<ReplicatedLog, CompletableFuture<T>> call) {
        ReplicatedLog begun = engine;
        return begun != null
                ? call.apply(begun)
                : CompletableFuture.failedFuture(new AttuneException(
                        ErrorCode.UNAVAILABLE, "member " + self + " waits for the others before it begins"));
    }

    @Override
    public CompletableFuture<byte[]> propose(byte[] command) {
        return with(log -> log.propose(command));
    }

    @Override
    public CompletableFuture<Long> readBarrier() {
        return with(ReplicatedLog::readBarrier);
    }

    @Override
    public LogStatus status() {
        ReplicatedLog begun = engine;
        return begun != null
                ? begun.status()
                : new LogStatus(self, LogStatus.Role.FOLLOWER, Optional.empty(), 0, 1, 0, 0, 0, voters);
    }

    @Override
    public CompletableFuture<Void> changeMembership(MembershipChange change) {
        return with(log -> log.changeMembership(change));
    }

    @Override
    public CompletableFuture<Void> transferLeadership(MemberId to) {
        return with(log -> log.transferLeadership(to));
    }

    @Override
    public CompletableFuture<Long> snapshot() {
        return with(ReplicatedLog::snapshot);
    }

    @Override
    public void close() {
        beforeClose.run();
        ReplicatedLog begun = engine;
        if (begun != null) begun.close();
    }
}
