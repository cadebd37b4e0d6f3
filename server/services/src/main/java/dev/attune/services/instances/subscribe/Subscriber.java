package dev.attune.services.instances.subscribe;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.rollout.Directive;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One subscription. Its state is confined to its follower's lane. Any thread may call {@link #resume} and {@link
 * #close}.
 */
final class Subscriber implements SubscriptionService.Subscription {
    private static final Logger LOG = LoggerFactory.getLogger(Subscriber.class);

    final ViewKey key;
    final InstanceSpec instance;
    final long resumeAfter;
    final boolean receipts;
    private final SubscriptionSink sink;
    private final ApplicationFollower follower;
    private final Runnable onClose;
    private volatile boolean closed;
    // Whether its application is served as large work.
    volatile boolean large;
    // Lane only. The minimum revision of its first update.
    long target;
    // Lane only. True once it was served for the first time.
    boolean started;
    // Lane only. True while it has missed an update and needs the newest complete state.
    boolean behind;
    // Lane only. The encoded size of the update that its sink refused last.
    long refusedBytes;
    // Lane only. The subscribers that wait with it for the same load or barrier.
    @Nullable Set<Subscriber> batch;
    // Completes when the follower has dropped its references.
    final CompletableFuture<Void> removed = new CompletableFuture<>();
    // One instance, so that the subscriber waits for memory only once.
    final Runnable wake = this::resume;
    // Lane only. Directives that it has not been sent yet, one of each rollout.
    final Map<Long, OwedDirective> owed = new LinkedHashMap<>();
    // Lane only. For each write that it votes on, the directive that follows the commit.
    final Map<Long, LongFunction<Directive>> commits = new HashMap<>();
    // Lane only. The revision of its first update, if it started without earlier values.
    long startRevision;
    // Lane only. The lock whose releases alone made up its last update; 0 for none.
    long lastLock;
    // Lane only. The ids of the undecided writes that it has; null before its first update, and without receipts.
    @Nullable List<Long> openWrites;

    Subscriber(
            ViewKey key,
            SubscriptionService.Criteria criteria,
            SubscriptionSink sink,
            ApplicationFollower follower,
            Runnable onClose) {
        this.key = key;
        this.instance = criteria.instance();
        this.resumeAfter = criteria.resumeAfterRevision();
        this.receipts = criteria.receipts();
        this.openWrites = criteria.openWrites();
        this.sink = sink;
        this.follower = follower;
        this.onClose = onClose;
    }

    /** Runs work that builds and offers updates. A failure, such as a secret that cannot be decrypted, ends only this subscription. */
    void serve(Runnable work) {
        try {
            work.run();
        } catch (LargeUpdateException e) {
            large = true;
            behind = true;
            follower.resumeAsLargeWork(this);
        } catch (AttuneException e) {
            end(e.code(), String.valueOf(e.getMessage()));
            owed.clear();
        }
    }

    /** Adds a directive to the unsent ones. */
    void owe(OwedDirective due) {
        long number = due.directive().rollout();
        owed.merge(number, due, OwedDirective::later);
        if (due.commit() != null) commits.put(number, due.commit());
    }

    /** Adds the directive that follows the commit of a write. Returns false if the subscriber did not vote on it, or has the directive. */
    boolean oweCommit(long number, long revision) {
        LongFunction<Directive> commit = commits.remove(number);
        if (commit != null) owe(new OwedDirective(commit.apply(revision), null));
        return commit != null;
    }

    /** Drops a directive whose release does not affect the subscriber. Returns true, like {@code send}, because it is done with. */
    boolean skip(OwedDirective due) {
        commits.remove(due.directive().rollout());
        Objects.requireNonNull(due.unaffected()).run();
        return true;
    }

    /** Offers a directive. Returns true if the sink accepted it or the subscription is closed. */
    boolean send(SubscriptionMessage.Directed directed) {
        return closed || offer(directed);
    }

    /** Offers an update or a step. Returns false if the sink refuses it; the subscriber then gets the complete state later. */
    boolean deliver(SubscriptionMessage update) {
        if (closed) return false;
        lastLock = 0;
        behind = !offer(update);
        if (behind) refusedBytes = update.findDelivered().orElseThrow().encodedBytes();
        else if (update instanceof SubscriptionMessage.Step step) openWrites = step.openWrites();
        return !behind;
    }

    void end(ErrorCode code, String message) {
        if (closed) return;
        offer(new SubscriptionMessage.Ended(code, message));
        close();
    }

    private boolean offer(SubscriptionMessage message) {
        try {
            return sink.offer(message);
        } catch (RuntimeException e) {
            // Sinks belong to other protocols. A failing sink must end only its own subscription.
            LOG.warn("event=subscription-sink-failed", e);
            close();
            return true;
        }
    }

    boolean isClosed() {
        return closed;
    }

    @Override
    public boolean isLarge() {
        return large;
    }

    @Override
    public void resume() {
        follower.resume(this);
    }

    @Override
    public void direct(OwedDirective directive) {
        follower.direct(this, directive);
    }

    @Override
    public void published(long number, long revision) {
        follower.published(this, number, revision);
    }

    @Override
    public void withdraw(long number) {
        follower.withdraw(this, number);
    }

    @Override
    public void close() {
        synchronized (this) {
            if (closed) return;
            closed = true;
        }
        follower.leave(this);
        onClose.run();
    }
}
