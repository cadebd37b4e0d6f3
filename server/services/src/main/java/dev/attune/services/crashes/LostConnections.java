package dev.attune.services.crashes;

import dev.attune.config.instance.InstanceScope;
import dev.attune.config.record.Records;
import dev.attune.config.release.Lookup;
import dev.attune.model.Bytes;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.rollout.Answer;
import dev.attune.rollout.agent.ClientTraits;
import dev.attune.services.rollouts.Voters;
import dev.attune.services.subscribe.SubscriptionService;
import java.time.Clock;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The subscriptions of this node that ended although their client did not close them, or after a failed start. They stay in memory, so a node that stops leaves none
 * behind. Thread-safe; never blocks.
 */
public final class LostConnections {
    // All of them fit in one message between nodes.
    private static final int LOSSES_MAX = 5_000;
    // A supervisor outlives the failed start of its program, and may stop in an orderly way later.
    private static final long FAILED_EXIT_MILLIS = 5_000;

    private final Clock clock;
    // Guarded by this.
    private final Map<InstanceScope, Set<Loss>> losses = new HashMap<>();
    private int count;

    /**
     * One lost connection. Times are epoch milliseconds.
     *
     * @param overlays the overlays in which the instance looks for files
     * @param newProcess whether it was the first connection of its process
     * @param failedStart whether the process ended after it had reported a failed start
     * @param exited whether it ended itself, with an exit code that is not known
     * @param cutOff whether the node closed it because of its token
     */
    public record Loss(
            String instance,
            List<String> overlays,
            boolean newProcess,
            long connectedMillis,
            long lostMillis,
            boolean failedStart,
            boolean exited,
            boolean cutOff) {}

    public LostConnections(Clock clock) {
        this.clock = clock;
    }

    /** Returns where subscriptions register. Use it only for a protocol in which a client can say that it leaves. */
    public Voters inFrontOf(Voters next) {
        return new Registration(this, next, false);
    }

    /** Responds to the request of another node. */
    public Bytes respond(Bytes request) {
        return Records.write(list(Records.read(request, InstanceScope.class)));
    }

    synchronized List<Loss> list(InstanceScope application) {
        return List.copyOf(losses.getOrDefault(application, Set.of()));
    }

    synchronized Set<InstanceScope> listApplications() {
        losses.values().removeIf(Set::isEmpty);
        return Set.copyOf(losses.keySet());
    }

    synchronized void forget(InstanceScope application, Predicate<Loss> selected) {
        list(application).stream().filter(selected).forEach(each -> remove(application, each));
    }

    private synchronized void add(InstanceScope application, Loss loss) {
        if (count < LOSSES_MAX
                && losses.computeIfAbsent(application, absent -> new HashSet<>())
                        .add(loss)) count++;
    }

    private synchronized void remove(InstanceScope application, Loss loss) {
        Set<Loss> all = losses.get(application);
        if (all != null && all.remove(loss)) count--;
    }

    private record Registration(LostConnections lost, Voters next, boolean newProcess) implements Voters {
        @Override
        public Seat joined(InstanceSpec spec, SubscriptionService.Subscription subscription) {
            return lost.new WatchedSeat(spec, newProcess, next.joined(spec, subscription));
        }

        @Override
        public Seat joinedWithRestarts(InstanceSpec spec, SubscriptionService.Subscription subscription) {
            return lost.new WatchedSeat(spec, newProcess, next.joinedWithRestarts(spec, subscription));
        }

        @Override
        public Voters withDryRuns() {
            return new Registration(lost, next.withDryRuns(), newProcess);
        }

        @Override
        public Voters with(ClientTraits traits) {
            return new Registration(lost, next.with(traits), traits.newProcess());
        }
    }

    private final class WatchedSeat implements Voters.Seat {
        private final InstanceSpec spec;
        private final boolean newProcess;
        private final Voters.Seat next;
        private final long connectedMillis = clock.millis();
        private volatile boolean ended;
        private volatile boolean exited;
        private volatile boolean cutOff;
        private volatile long failedMillis;

        WatchedSeat(InstanceSpec spec, boolean newProcess, Voters.Seat next) {
            this.spec = spec;
            this.newProcess = newProcess;
            this.next = next;
        }

        @Override
        public boolean offer(Answer answer) {
            return next.offer(answer);
        }

        @Override
        public void startFailed(String cause) {
            failedMillis = clock.millis();
            next.startFailed(cause);
        }

        private boolean hasJustFailed() {
            return clock.millis() - failedMillis < FAILED_EXIT_MILLIS;
        }

        @Override
        public void left() {
            if (!ended) {
                Loss now = new Loss(
                        spec.id(),
                        Lookup.order(spec.cluster(), spec.dataCentre()),
                        newProcess,
                        connectedMillis,
                        clock.millis(),
                        hasJustFailed(),
                        exited,
                        cutOff);
                ended = true;
                add(new InstanceScope(spec.environment(), spec.application()), now);
            }
            next.left();
        }

        @Override
        public void exiting() {
            exited = true;
            next.exiting();
        }

        @Override
        public void cutOff() {
            cutOff = true;
            next.cutOff();
        }

        @Override
        public void departed() {
            if (!hasJustFailed()) ended = true;
            next.departed();
        }
    }
}
