package dev.attune.store;

import dev.attune.model.RequestId;
import dev.attune.model.kv.Operation;
import org.jspecify.annotations.Nullable;

/** A command in the replicated log. Commands are the only inputs that change the state. */
public sealed interface Command {
    <R> R match(Cases<R> cases);

    /** Handles each kind of command in a separate method, so that an unhandled kind is a compile error. */
    interface Cases<R> {
        R mutate(Mutate mutate);

        R compact(Compact compact);

        R grantLease(GrantLease grant);

        R revokeLease(RevokeLease revoke);

        R keepLeases(KeepLeases keep);

        R expireLease(ExpireLease expire);

        R runStaged(RunStaged staged);
    }

    /**
     * Runs a put, delete or transaction.
     *
     * @param requestId if present, a retry returns the first result instead of running again (G4)
     */
    record Mutate(@Nullable RequestId requestId, Operation operation) implements Command {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.mutate(this);
        }
    }

    /** Compacts the history before {@code revision}. The state of each key at that revision stays readable. */
    record Compact(long revision) implements Command {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.compact(this);
        }
    }

    /**
     * Creates a lease.
     *
     * @param id chosen by the proposer; not 0
     * @param ttlMillis time to live without keep-alive, in milliseconds; only the leader's host measures it
     */
    record GrantLease(long id, long ttlMillis) implements Command {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.grantLease(this);
        }
    }

    /** Revokes a lease and deletes its keys at one revision. */
    record RevokeLease(long id) implements Command {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.revokeLease(this);
        }
    }

    /**
     * Makes the leader of {@code term} responsible for expiring leases. Late expiry commands of earlier leaders then
     * have no effect, because the lease may have been renewed since.
     */
    record KeepLeases(long term) implements Command {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.keepLeases(this);
        }
    }

    /** Revokes an expired lease, but only if the leader of {@code term} is still responsible for leases. */
    record ExpireLease(long id, long term) implements Command {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.expireLease(this);
        }
    }

    /** Runs a transaction that exceeds one command. {@link StagedTxn} has stored its parts under this lease. */
    record RunStaged(long leaseId) implements Command {
        @Override
        public <R> R match(Cases<R> cases) {
            return cases.runStaged(this);
        }
    }
}
