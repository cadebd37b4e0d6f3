package dev.attune.services.instances.subscribe;

import dev.attune.access.Principal;
import dev.attune.http.memory.HeapSizes;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.Names;
import dev.attune.model.rollout.Directive;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads and watches the configuration of applications on behalf of callers. Files that a caller may not read are
 * refused at once or left out, and secrets are masked unless the caller may read them.
 *
 * <p>Thread-safe; never blocks.
 */
public interface SubscriptionService {
    /**
     * Returns a subscription to the files of an instance's application, which starts when it is given its sink. The
     * sink first gets the complete state at one revision, or, when resuming, one update with what changed since
     * (nothing, when nothing did), then an update for each revision that changes a file of this instance. Revisions
     * never go backwards: when this node is behind {@code resumeAfterRevision}, nothing is sent until it has caught
     * up. Fails with {@code OVERLOADED} if the node has no memory for another subscription.
     */
    Function<SubscriptionSink, Subscription> subscribe(Principal caller, Criteria criteria);

    /**
     * Completes with the first update of a subscription to one file, if it is small and already built for the newest revision. That is
     * much cheaper than subscribing, gives the same guarantees, and may complete on the calling thread.
     */
    default CompletableFuture<Optional<ConfigUpdate>> findCached(Principal caller, Criteria criteria) {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    /**
     * Completes with the unresolved files that an instance would have received at a past revision. Fails with {@code
     * COMPACTED} if that revision is no longer retained, and with {@code FUTURE_REVISION} if it does not exist yet.
     */
    CompletableFuture<ConfigUpdate> asOf(Principal caller, InstanceSpec instance, long revision);

    /**
     * Finds what an instance would get, and the layer that each key comes from.
     *
     * @param ownProfile whether to leave out the files of other profiles than the environment's, if the instance names no profiles
     * @param reveal whether the read of secrets is audited for every caller, before this completes
     * @param encode makes the response; the files count against the memory budget until it completes
     */
    <T> CompletableFuture<T> effective(
            Principal caller,
            InstanceSpec instance,
            boolean ownProfile,
            boolean reveal,
            Function<EffectiveFiles, CompletableFuture<T>> encode);

    /**
     * Finds the keys of an instance whose secrets the caller may not read, in this node's state.
     *
     * @param files names of interest; empty for every file of the application
     */
    default CompletableFuture<DeniedSecrets> findDeniedSecrets(
            Principal caller, InstanceSpec instance, Set<String> files) {
        return CompletableFuture.completedFuture(DeniedSecrets.NONE);
    }

    /**
     * The parameters of a subscription.
     *
     * @param files names of interest; empty for every file of the application
     * @param asWritten whether it takes layers and resolves placeholders itself
     * @param resumeAfterRevision the last revision that the client applied; 0 to start with the complete state
     * @param receipts whether it keeps receipts, and so gets each update as a {@link SubscriptionMessage.Step}
     * @param openWrites the ids of the undecided writes that it has; null unless it resumes with receipts
     */
    record Criteria(
            InstanceSpec instance,
            Set<String> files,
            boolean asWritten,
            long resumeAfterRevision,
            boolean receipts,
            @Nullable List<Long> openWrites) {
        // The subscriber, its stream, and its entries in the instance list and in rollouts.
        private static final int FIXED_BYTES = 2_560;
        private static final long ID_BYTES = 32;

        public Criteria(InstanceSpec instance, Set<String> files, boolean asWritten, long resumeAfterRevision) {
            this(instance, files, asWritten, resumeAfterRevision, false, null);
        }

        public Criteria {
            files = Set.copyOf(files);
            files.forEach(file -> Names.requireFile("file", file));
            if (resumeAfterRevision < 0)
                throw new IllegalArgumentException("resumeAfterRevision: " + resumeAfterRevision + " (expected: >= 0)");
        }

        /** Returns the memory of an open subscription, without the files that it receives. */
        public long estimateBytes() {
            return FIXED_BYTES
                    + HeapSizes.estimate(instance.labels())
                    + HeapSizes.estimate(files)
                    + (openWrites == null ? 0 : ID_BYTES * openWrites.size());
        }
    }

    /** A running subscription. */
    interface Subscription extends AutoCloseable {
        /**
         * Reports that the sink accepts messages again after a refusal. The missed updates are then sent as one
         * complete state.
         */
        void resume();

        /**
         * Sends a directive after every update up to its revision. If several directives of one rollout are pending,
         * only that of the latest step is sent. Only for subscribers that understand directives.
         */
        default void direct(Directive directive) {
            direct(new OwedDirective(directive, null));
        }

        /** Like {@link #direct(Directive)}, for a directive that depends on what its release changes for the subscriber. */
        void direct(OwedDirective directive);

        /** Reports that a proposed write was committed at this revision, in case the subscription has not seen its lock. */
        void published(long number, long revision);

        /** Drops the directive with this rollout number, if it has not been sent yet. */
        void withdraw(long number);

        /** Returns whether it was admitted to the queue for large contents, so that its first update may take seconds. */
        default boolean isLarge() {
            return false;
        }

        @Override
        void close();
    }
}
