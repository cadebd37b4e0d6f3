package dev.attune.facades.consul;

import dev.attune.access.Principal;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.OperationResult;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keys.KeyService;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.store.CommandResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Checks that a session is active and that a key is not in its lock delay. The delay starts when the holder's session ends. It is derived
 * from the key's history, so every node enforces it without storing anything. Thread-safe; blocks.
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
    LockState check(Principal caller, TxnStep lock, long revision) {
        Optional<ConsulSession> session = ConsulSession.find(lock.session());
        if (session.isEmpty()) return LockState.INVALID_SESSION;
        if (isDelayed(caller, lock.key(), revision)) return LockState.DELAYED;
        ConsulSessionStore.Listing found = Futures.await(sessions.find(caller, session.get(), ReadLevel.STALE));
        return found.sessions().isEmpty() ? LockState.INVALID_SESSION : LockState.ALLOWED;
    }

    private boolean isDelayed(Principal caller, Bytes key, long revision) {
        KeyRange holder = KeyRange.key(ConsulEntry.holder(key));
        long changed = Futures.await(keys.lastChanges(caller, List.of(holder), revision))
                .getFirst();
        if (clock.hasAge(changed, RevisionClock.AGE_MAX)) return false;
        Duration delay = findDelay(caller, holder, changed);
        return delay.compareTo(NEGLIGIBLE_DELAY) > 0 && !clock.hasAge(changed, delay);
    }

    /** Returns the lock delay that began in this revision, or zero. */
    private Duration findDelay(Principal caller, KeyRange holder, long revision) {
        try {
            Operation before = Operation.Range.of(holder).atRevision(revision - 1);
            CommandResult read = Futures.await(keys.read(caller, before, ReadLevel.STALE));
            return ConsulReader.result(read, OperationResult.Range.class).keyValues().stream()
                    .findFirst()
                    .flatMap(held -> sessions.findEndedAt(caller, held.leaseId(), revision))
                    .map(SessionSettings::lockDelay)
                    .orElse(Duration.ZERO);
        } catch (AttuneException e) {
            if (e.code() != ErrorCode.COMPACTED) throw e;
            return Duration.ZERO;
        }
    }
}
