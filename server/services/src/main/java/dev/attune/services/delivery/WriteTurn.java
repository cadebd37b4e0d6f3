package dev.attune.services.delivery;

import dev.attune.api.rollouts.ProtectedWrites;
import dev.attune.config.layers.KeySet;
import dev.attune.config.release.RolloutLock;
import dev.attune.http.CallContext;
import dev.attune.http.WriteQueuedException;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Digests;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.RolloutKind;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.delivery.WriteQueue.Presence;
import dev.attune.services.delivery.WriteQueue.Ticket;
import dev.attune.services.delivery.rollouts.RecentRollouts;
import dev.attune.services.files.outcomes.WriteResults;
import dev.attune.services.write.course.DeliveryOrder;
import dev.attune.services.write.gate.ReleaseGate;
import dev.attune.services.write.plan.PlannedWrites;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The position of a write among the others, for one attempt. It finds what the write is behind, and waits for that. Each wait ends the attempt,
 * so that the write is planned again. A wait that can take longer than a request gets a ticket in the {@link WriteQueue}. Not thread-safe; blocks.
 */
final class WriteTurn {
    // Every protected write reads all tickets of its environment.
    private static final int TICKETS_MAX = 1_000;
    // More keys count as the whole file.
    private static final int KEYS_MAX = 100;

    private final WriteQueue queue;
    private final AffectedApplications applications;
    private final StoreView view;
    private final DeliveryOrder order;
    private final ReleaseGate.AdmittedPlan plan;
    private final List<Ticket> earlier;
    // The tickets whose writers have not come back in this attempt.
    private final Set<Ticket> passed = new HashSet<>();
    // Null if the write has not had to wait.
    private final @Nullable Ticket own;
    // These are null until they are needed.
    private @Nullable List<RolloutRecord> stages;
    private @Nullable SortedSet<String> users;

    /** What a write must wait for. */
    sealed interface Blocker {
        /** A write of the same keys, whose record is under this key. It usually ends within milliseconds. */
        record OpenWrite(Bytes record) implements Blocker {}

        /** A stage, and the writes that are ahead in the queue; at least one of the two. */
        record Tests(Optional<RolloutRecord> stage, List<Ticket> tickets) implements Blocker {}
    }

    WriteTurn(WriteQueue queue, AffectedApplications applications, StoreView view, DeliveryOrder order) {
        this.queue = queue;
        this.applications = applications;
        this.view = view;
        this.order = order;
        this.plan = order.plan();
        List<Ticket> all = order.isProtected() ? queue.list(view, plan.environment()) : List.of();
        int position =
                all.isEmpty() ? -1 : all.stream().map(Ticket::key).toList().indexOf(toKey());
        this.earlier = all.isEmpty()
                ? all
                : (position < 0 ? all : all.subList(0, position))
                        .stream()
                                .filter(each -> each.write().replacedBy().isEmpty())
                                .toList();
        this.own = position < 0 ? null : all.get(position);
        if (own != null) users = new TreeSet<>(own.write().applications());
    }

    private Set<String> listFileNames() {
        return plan.files().stream().map(each -> each.file().toString()).collect(Collectors.toCollection(TreeSet::new));
    }

    /** A scheduled change has no request. */
    private Bytes toKey() {
        String id = CallContext.findIdentity()
                .orElseGet(() -> Digests.sha256(
                        Bytes.utf8(order.change() + " " + plan.metadata().author() + " " + listFileNames())));
        return WriteQueue.toKey(plan.environment(), id);
    }

    boolean isInQueue() {
        return own != null;
    }

    /** Returns whether the write is in the queue, or was decided long ago as a scheduled change. */
    boolean hasWaited() {
        return own != null || isScheduled();
    }

    private boolean isScheduled() {
        return !order.change().isEmpty() && CallContext.findIdentity().isEmpty();
    }

    boolean isBlockedOrQueued() {
        List<Long> locks = plan.listLocks().stream().map(RolloutLock::rollout).toList();
        return own != null
                || (!locks.isEmpty() && listStages().stream().anyMatch(each -> locks.contains(each.number())));
    }

    Optional<String> findOvertaker() {
        return Optional.ofNullable(own).map(each -> each.write().replacedBy()).filter(each -> !each.isEmpty());
    }

    /** Returns the tests and the earlier writes that have one of its files. */
    Optional<Blocker> findSharingFiles() {
        Set<String> files = listFileNames();
        return find(
                stage -> listFiles(stage).stream().anyMatch(each -> files.contains(each.toString())),
                ticket -> !Collections.disjoint(files, ticket.write().files().keySet()));
    }

    /** Returns those that reach one of its applications. */
    Optional<Blocker> findSharingApplications() {
        return find(
                stage -> !Collections.disjoint(listUsers(), listTested(stage)),
                ticket -> !Collections.disjoint(listUsers(), ticket.write().applications()));
    }

    private Optional<Blocker> find(Predicate<RolloutRecord> overlapsStage, Predicate<Ticket> overlapsTicket) {
        Optional<RolloutRecord> stage =
                listStages().stream().filter(overlapsStage).findFirst();
        List<Ticket> tickets = earlier.stream()
                .filter(each -> !passed.contains(each))
                .filter(overlapsTicket)
                .toList();
        return stage.isEmpty() && tickets.isEmpty() ? Optional.empty() : Optional.of(new Blocker.Tests(stage, tickets));
    }

    /** A write that is queued behind a staged rollout may not begin for hours, and holds nobody up. */
    private List<RolloutRecord> listStages() {
        if (stages != null) return stages;
        List<RolloutRecord> open = RecentRollouts.list(view, plan.environment()).stream()
                .filter(each -> !each.phase().isEnd())
                .toList();
        Set<Coordinate> inRollouts = open.stream()
                .filter(each -> each.kind() == RolloutKind.RELEASE)
                .flatMap(each -> listFiles(each).stream())
                .collect(Collectors.toSet());
        stages = open.stream()
                .filter(each -> each.kind() == RolloutKind.PROTECTED_WRITE)
                .filter(each -> each.phase() != Phase.QUEUED
                        || (!each.paused() && Collections.disjoint(listFiles(each), inRollouts)))
                .toList();
        return stages;
    }

    private static List<Coordinate> listFiles(RolloutRecord rollout) {
        return rollout.plan().files().stream().map(FileMove::file).toList();
    }

    /** @param isWhole selects the files of which every key counts */
    private Map<String, List<String>> listKeys(Predicate<Coordinate> isWhole) {
        Map<String, List<String>> keys = new TreeMap<>();
        plan.listWrittenKeys()
                .forEach((file, written) -> keys.put(
                        file.toString(),
                        isWhole.test(file) || written.names().size() > KEYS_MAX
                                ? KeySet.WHOLE_FILE.names()
                                : written.names()));
        return keys;
    }

    /** Returns the applications that use its files. */
    SortedSet<String> listUsers() {
        if (users == null) users = applications.listUsers(view, plan.files());
        return users;
    }

    private Set<String> listTested(RolloutRecord stage) {
        // A pending rollout does not have all its targets yet.
        if (stage.phase() == Phase.PENDING || stage.phase() == Phase.QUEUED)
            return applications.listConnected(view, listFiles(stage));
        return view.firstKeys(RolloutKeys.instances(plan.environment(), stage.number()), 0).stream()
                .flatMap(key -> RolloutKeys.parse(key).stream())
                .map(each -> ((RolloutKeys.Address.OfInstance) each).instance().application())
                .collect(Collectors.toSet());
    }

    /** Tells the queue that the writer is still waiting. */
    void renew() {
        if (own == null) return;
        // After a refusal, an optimistic attempt would be repeated without the ticket.
        view.requireCurrent();
        queue.renew(own);
        if (own.write().presence() == Presence.AWAY && findOvertaker().isEmpty())
            queue.markPresence(view, own, Presence.RETRYING);
    }

    /** Waits, and ends the attempt. It returns only if the writers ahead have left, and the write may pass them. */
    void await(Blocker blocker) {
        switch (blocker) {
            case Blocker.OpenWrite(Bytes record) ->
                throw WriteQueue.endAttempt(view, queue.awaitChange(view, record, false));
            case Blocker.Tests(var stage, var tickets) -> awaitInQueue(stage, tickets);
        }
    }

    private void awaitInQueue(Optional<RolloutRecord> stage, List<Ticket> overlapping) {
        if (own == null) {
            join();
            throw view.outdated();
        }
        List<Ticket> ahead = overlapping.stream()
                .filter(each -> each.write().presence() != Presence.AWAY)
                .toList();
        List<Ticket> watched = ahead.isEmpty() && stage.isEmpty() ? overlapping : ahead;
        Bytes awaited = watched.isEmpty()
                ? RolloutKeys.record(plan.environment(), stage.orElseThrow().number())
                : watched.get(watched.size() - 1).key();
        // The scheduler has other changes to release, and tries again in a second.
        if (!isScheduled() && queue.awaitChange(view, awaited, false)) throw view.outdated();
        // The writers that are away have had the rest of this attempt to come back.
        if (stage.isEmpty() && ahead.isEmpty()) {
            passed.addAll(overlapping);
            return;
        }
        if (own.write().presence() == Presence.ARRIVED) queue.markPresence(view, own, Presence.AWAY);
        throw new WriteQueuedException(describeWait(stage, ahead));
    }

    private void join() {
        if (earlier.size() >= TICKETS_MAX)
            throw new AttuneException(
                    ErrorCode.OVERLOADED, "Too many writes are waiting for a canary (limit: " + TICKETS_MAX + ").");
        queue.join(
                toKey(),
                new WriteQueue.Entry(
                        plan.metadata().author(),
                        listKeys(order::replaces),
                        List.copyOf(listUsers()),
                        Presence.ARRIVED,
                        ""));
    }

    /** The CLI shows the message up to its last parenthesis. */
    private String describeWait(Optional<RolloutRecord> stage, List<Ticket> ahead) {
        String queue = ahead.isEmpty()
                ? ""
                : ahead.size() + (ahead.size() == 1 ? " write is" : " writes are") + " ahead in the queue, the next by "
                        + ahead.get(0).write().author();
        if (stage.isEmpty())
            return ProtectedWrites.WAITS + ", or waits for one (" + queue
                    + "). Try again at once to stay in the queue.";
        return ProtectedWrites.WAITS + " (write "
                + WriteResults.findWrite(view, plan.environment(), stage.get().number()) + " by "
                + stage.get().plan().author() + (queue.isEmpty() ? "" : "; " + queue)
                + "). Try again at once to stay in the queue, or replace it with an undo or --strategy immediate.";
    }

    /** Returns writes that keep the earlier writes of their keys, which are still in the queue, from overwriting them. */
    PlannedWrites overtake(PlannedWrites planned) {
        if (earlier.isEmpty() || !plan.setsValues()) return planned;
        Map<String, List<String>> keys = listKeys(_ -> false);
        PlannedWrites writes = planned;
        for (Ticket ticket : earlier)
            if (keys.entrySet().stream().anyMatch(each -> ticket.write().overlaps(each.getKey(), each.getValue())))
                writes = WriteQueue.markReplaced(writes, ticket, plan.metadata().author());
        return writes;
    }

    /** Runs a step, and leaves the queue if it refuses the write. */
    <T> T leaveIfRefused(Supplier<T> step) {
        try {
            return step.get();
        } catch (AttuneException e) {
            if (own != null && e.code().retry() != ErrorCode.Retry.SAFE) queue.leave(own);
            throw e;
        }
    }

    /** Runs the commit, and leaves the queue unless it must be repeated. */
    <T> T leaveAfter(Supplier<T> commit) {
        T result = leaveIfRefused(commit);
        if (own != null) queue.leave(own);
        return result;
    }
}
