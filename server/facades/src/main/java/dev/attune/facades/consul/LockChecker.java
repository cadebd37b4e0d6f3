package dev.attune.facades.consul;

import dev.attune.access.Principal;
import dev.attune.http.Problems;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.OperationResult;
import dev.attune.services.base.keys.KeyService;
import dev.attune.services.base.keyspace.ReadLevel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Checks that a session is active and that a key is not in its lock delay. The delay starts when the holder's session ends. It is derived
 * from the key's history, so every node enforces it without storing anything. Thread-safe.
 */
final class LockChecker {
    // Clients that cannot send a delay of zero send this one.
    private static final Duration NEGLIGIBLE_DELAY = Duration.ofMillis(1);

    private final KeyService keys;
    private final ConsulSessionStore sessions;
    private final RevisionClock clock;

    /** The result of a check. Whether another session holds the lock is not part of it. */
    enum LockState {
        ALLOWED,
        DELAYED,
        INVALID_SESSION
    }

    LockChecker(KeyService keys, RevisionClock clock) {
        this.keys = keys;
        this.sessions = new ConsulSessionStore(keys);
        this.clock = clock;
    }

    /** Checks a step that locks, as of a revision that this node has applied. */
    CompletableFuture<LockState> check(Principal caller, TxnStep lock, long revision) {
        Optional<ConsulSession> session = ConsulSession.find(lock.session());
        if (session.isEmpty()) return CompletableFuture.completedFuture(LockState.INVALID_SESSION);
        return sessions.find(caller, session.get(), ReadLevel.STALE)
                .thenCombine(isDelayed(caller, lock.key(), revision), (found, delayed) -> {
                    if (delayed) return LockState.DELAYED;
                    return found.sessions().isEmpty() ? LockState.INVALID_SESSION : LockState.ALLOWED;
                });
    }

    private CompletableFuture<Boolean> isDelayed(Principal caller, Bytes key, long revision) {
        KeyRange holder = KeyRange.key(ConsulEntry.holder(key));
        return keys.lastChanges(caller, List.of(holder), revision).thenCompose(changes -> {
            long changed = changes.get(0);
            if (clock.hasAge(changed, RevisionClock.AGE_MAX)) return CompletableFuture.completedFuture(false);
            return findDelay(caller, holder, changed)
                    .thenApply(delay -> delay.compareTo(NEGLIGIBLE_DELAY) > 0 && !clock.hasAge(changed, delay));
        });
    }

    /** Returns the lock delay that began in this revision, or zero. */
    private CompletableFuture<Duration> findDelay(Principal caller, KeyRange holder, long revision) {
        return keys.read(caller, Operation.Range.of(holder).atRevision(revision - 1), ReadLevel.STALE)
                .thenCompose(done -> {
                    List<KeyValue> held = ConsulReader.result(done, OperationResult.Range.class)
                            .keyValues();
                    if (held.isEmpty()) return CompletableFuture.completedFuture(Duration.ZERO);
                    return sessions.findEndedAt(caller, held.get(0).leaseId(), revision)
                            .thenApply(ended ->
                                    ended.map(SessionSettings::lockDelay).orElse(Duration.ZERO));
                })
                .exceptionally(failure -> {
                    if (Problems.unwrap(failure) instanceof AttuneException known
                            && known.code() == ErrorCode.COMPACTED) return Duration.ZERO;
                    throw new CompletionException(Problems.unwrap(failure));
                });
    }
}
