package dev.attune.facades;

import dev.attune.access.Principal;
import dev.attune.http.memory.MemoryPool;
import dev.attune.model.config.InstanceSpec;
import dev.attune.services.instances.InstanceRegistry;
import dev.attune.services.node.facade.Services;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Tracks instances that poll instead of staying connected. Each is listed until it stops polling. Thread-safe. */
public final class PollingInstances {

    // Between two long polls, a client fetches what has changed.
    private static final long POLL_GAP_MILLIS = 5_000;

    private final Vertx vertx;
    private final InstanceRegistry registry;
    private final MemoryPool memory;
    private final long expiryNanos;
    private final Map<InstanceSpec, Polling> all = new ConcurrentHashMap<>();

    // The instance that sent the latest read, by its spec without the labels that polls omit.
    private final Map<InstanceSpec, InstanceSpec> readers = new ConcurrentHashMap<>();

    private record Polling(ListedInstance listed, long polledNanos) {}

    /** @param expiry the expiry time of an entry; longer than the polling interval of the protocol */
    public PollingInstances(Services services, Duration expiry) {
        this.vertx = services.vertx();
        this.registry = services.instances();
        this.memory = services.streams().memory().subscriptions();
        this.expiryNanos = expiry.toNanos();
        vertx.setPeriodic(Math.max(1, expiry.toMillis() / 4), tick -> removeExpired());
    }

    /** Records a poll of a client that cannot be a canary, and returns the instance. */
    public ListedInstance recordPoll(Principal caller, InstanceSpec spec) {
        return recordPoll(caller, spec, "");
    }

    /** Records a poll whose connection comes from {@code peer}, and returns the instance. */
    public ListedInstance recordPoll(Principal caller, InstanceSpec spec, String peer) {
        Polling polling = all.compute(
                spec,
                (same, known) -> new Polling(
                        known == null ? new ListedInstance(registry, memory, caller, spec, peer) : known.listed,
                        System.nanoTime()));
        if (!polling.listed.isListed()) all.remove(spec, polling);
        return polling.listed;
    }

    /**
     * Records a read by a client that omits labels from its polls, and returns the instance.
     *
     * @param inPolls the client as its polls describe it
     */
    public ListedInstance recordRead(Principal caller, InstanceSpec spec, InstanceSpec inPolls, String peer) {
        ListedInstance listed = recordPoll(caller, spec, peer);
        if (listed.isListed() && readers.put(inPolls, spec) == null && !spec.equals(inPolls)) {
            // A poll that came before the first read was listed without the labels.
            Polling unlabeled = all.remove(inPolls);
            if (unlabeled != null) unlabeled.listed.left();
        }
        return listed;
    }

    /** Records that an instance waits for changes, during a long poll and until its next one is overdue. */
    public void recordLongPoll(ListedInstance listed, CompletableFuture<?> poll) {
        listed.addListener();
        poll.whenComplete((done, failure) -> vertx.setTimer(POLL_GAP_MILLIS, overdue -> listed.removeListener()));
    }

    /** Returns the instance that a poll comes from, with the labels of its latest {@linkplain #recordRead read}. */
    public InstanceSpec addOmittedLabels(InstanceSpec inPolls) {
        return readers.getOrDefault(inPolls, inPolls);
    }

    /** Returns an instance that does not expire. The caller must call {@link ListedInstance#left}. */
    public ListedInstance create(Principal caller, InstanceSpec spec) {
        return new ListedInstance(registry, memory, caller, spec);
    }

    private void removeExpired() {
        long now = System.nanoTime();
        for (InstanceSpec each : all.keySet())
            all.computeIfPresent(each, (spec, polling) -> {
                if (now - polling.polledNanos < expiryNanos) return polling;
                polling.listed.left();
                return null;
            });
        readers.values().removeIf(spec -> !all.containsKey(spec));
    }
}
