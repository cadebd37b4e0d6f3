package dev.attune.config.release;

import dev.attune.model.config.Release;
import dev.attune.model.kv.Operation;
import java.util.List;
import java.util.Set;

/** The store operations that a request on a file needs, given the file's current state. */
public sealed interface FilePlan {
    /** Returns the transaction to run, which is empty if the plan changes nothing. */
    default Operation.Txn transaction() {
        if (this instanceof Publish publish) return publish.txn;
        if (this instanceof Delete delete) return delete.txn;
        if (this instanceof Move move) return move.txn;
        return new Operation.Txn(List.of(), List.of(), List.of());
    }

    /** No write is needed, because the current release already has the requested content. */
    record Unchanged(long release) implements FilePlan {}

    /**
     * Writes a release. If the compares of {@code txn} fail, the file was modified concurrently and the caller must
     * plan again.
     *
     * @param release the release to write; its revision is 0 until the store assigns one
     * @param open the placeholders that neither the file nor its imports resolve
     */
    record Publish(Operation.Txn txn, Release release, Set<String> open) implements FilePlan {
        /** Returns the release as it is stored after the transaction has succeeded at {@code revision}. */
        public Release at(long revision) {
            return new Release(
                    release.number(),
                    release.kind(),
                    release.author(),
                    release.message(),
                    release.timeMillis(),
                    revision,
                    release.parent(),
                    release.sha256(),
                    release.md5(),
                    release.text());
        }
    }

    /** Deletes the file and retains its releases. If the compares of {@code txn} fail, the caller must plan again. */
    record Delete(Operation.Txn txn) implements FilePlan {}

    /** Changes which instances get which release, without writing a new release. */
    record Move(Operation.Txn txn, long stable) implements FilePlan {}
}
