package dev.attune.services.delivery.crashes;

import dev.attune.config.instance.GoodStarts;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.record.Records;
import dev.attune.config.release.Lookup;
import dev.attune.model.Bytes;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.rollout.Answer;
import dev.attune.rollout.agent.ClientTraits;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.services.delivery.votes.Voters;
import dev.attune.services.instances.subscribe.SubscriptionService;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * The subscriptions of this node that have recently ended, and those of new processes. They stay in memory, so a node that stops leaves none
 * behind. Thread-safe; never blocks.
 */
public final class LostConnections {
    // All of them fit in one message between nodes.
    private static final int LOSSES_MAX = 5_000;
    private static final int DEPARTURES_MAX = 1_000;
    // A supervisor outlives the failed start of its program, and may stop in an orderly way later.
    private static final long FAILED_EXIT_MILLIS = 5_000;

    private final Clock clock;
    // Guarded by this.
    private final Map<InstanceScope, Set<Loss>> losses = new HashMap<>();
    private final Deque<Map.Entry<InstanceScope, Loss>> departures = new ArrayDeque<>();
    private final Set<NewProcess> newProcesses = ConcurrentHashMap.newKeySet();
    private int count;

    /**
     * One lost connection. Times are epoch milliseconds.
     *
     * @param overlays the overlays in which the instance looks for files
     * @param newProcess whether it was the first connection of its process
     * @param failedStart whether the process ended after it had reported a failed start
     * @param portInUse whether that start failed because a port was in use
     * @param exited whether it ended itself, with an exit code that is not known
     * @param cutOff whether the node closed it because of its token
     * @param departed whether the process stopped in an orderly way
     * @param version the version of its code, or empty
     */
    public record Loss(
            String instance,
            List<String> overlays,
            boolean newProcess,
            long connectedMillis,
            long lostMillis,
            boolean failedStart,
            boolean portInUse,
            boolean exited,
            boolean cutOff,
            boolean departed,
            String version) {
        boolean endsAStart() {
            return newProcess && uptimeMillis() < GoodStarts.PROVEN_MILLIS;
        }

        long uptimeMillis() {
            return lostMillis - connectedMillis;
        }

        Start toStart() {
            return new Start(instance, newProcess, connectedMillis, version);
        }
    }

    /** The beginning of a connection, with the fields of a {@link Loss}. */
    record Start(String instance, boolean newProcess, long connectedMillis, String version) {}

    /** A process on its first connection. */
    record NewProcess(InstanceSpec spec, long connectedMillis) {
        InstanceScope application() {
            return new InstanceScope(spec.environment(), spec.application());
        }
    }

    record LossQuery(String environment, String application, boolean onlyStarts) {}

    public LostConnections(Clock clock) {
        this.clock = clock;
    }

    /** Returns where subscriptions register. Use it only for a protocol in which a client can say that it leaves. */
    public Voters inFrontOf(Voters next) {
        return new Registration(this, next, false);
    }

    /** Responds to the request of another node. */
    public Bytes respond(Bytes request) {
        LossQuery query = Records.read(request, LossQuery.class);
        InstanceScope application = new InstanceScope(query.environment, query.application);
        if (query.onlyStarts) return Records.write(listStarts(application));
        List<Loss> all = new ArrayList<>(list(application));
        all.addAll(listDepartures(application));
        return Records.write(all);
    }

    synchronized List<Loss> listDepartures(InstanceScope application) {
        return departures.stream()
                .filter(each -> each.getKey().equals(application))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Returns the instances that were told to stop within a time. A job that has ended by itself is not among them. */
    synchronized List<InstanceRef> listStopped(String environment, long withinMillis) {
        long since = clock.millis() - withinMillis;
        return departures.stream()
                .filter(each -> each.getKey().environment().equals(environment)
                        && !each.getValue().exited
                        && each.getValue().lostMillis > since)
                .map(each -> new InstanceRef(each.getKey().application(), each.getValue().instance))
                .toList();
    }

    /** Returns the starts of the running processes that are up to ten minutes old. */
    List<Start> listStarts(InstanceScope application) {
        return newProcesses.stream()
                .filter(each -> each.application().equals(application))
                .map(each -> new Start(each.spec.id(), true, each.connectedMillis, GoodStarts.readVersion(each.spec)))
                .toList();
    }

    Set<NewProcess> listNewProcesses() {
        return Set.copyOf(newProcesses);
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

    void forget(NewProcess process) {
        newProcesses.remove(process);
    }

    private synchronized void add(InstanceScope application, Loss loss) {
        if (loss.departed) {
            if (departures.size() == DEPARTURES_MAX) departures.removeFirst();
            departures.addLast(Map.entry(application, loss));
            return;
        }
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
        private volatile boolean departed;
        private volatile boolean exited;
        private volatile boolean cutOff;
        private volatile long failedMillis;
        private volatile boolean portInUse;

        WatchedSeat(InstanceSpec spec, boolean newProcess, Voters.Seat next) {
            this.spec = spec;
            this.newProcess = newProcess;
            this.next = next;
            if (newProcess) newProcesses.add(new NewProcess(spec, connectedMillis));
        }

        @Override
        public boolean offer(Answer answer) {
            return next.offer(answer);
        }

        @Override
        public void startFailed(String cause) {
            failedMillis = clock.millis();
            // Spring, the JDK and Netty have different exceptions for this, and Spring has another BindException for
            // values.
            portInUse = cause.contains("already in use");
            forget(new NewProcess(spec, connectedMillis));
            next.startFailed(cause);
        }

        private boolean hasJustFailed() {
            return clock.millis() - failedMillis < FAILED_EXIT_MILLIS;
        }

        @Override
        public void left() {
            if (!ended) {
                forget(new NewProcess(spec, connectedMillis));
                Loss now = new Loss(
                        spec.id(),
                        Lookup.order(spec.cluster(), spec.dataCentre()),
                        newProcess,
                        connectedMillis,
                        clock.millis(),
                        hasJustFailed(),
                        hasJustFailed() && portInUse,
                        exited,
                        cutOff,
                        departed,
                        GoodStarts.readVersion(spec));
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
            if (!hasJustFailed()) departed = true;
            next.departed();
        }
    }
}
