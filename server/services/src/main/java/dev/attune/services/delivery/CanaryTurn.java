package dev.attune.services.delivery;

import dev.attune.api.rollouts.ProtectedWrites;
import dev.attune.config.layers.KeySet;
import dev.attune.config.release.RolloutLock;
import dev.attune.http.RequestIdentity;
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
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.services.delivery.WriteQueue.Presence;
import dev.attune.services.delivery.WriteQueue.Ticket;
import dev.attune.services.keyspace.StoreView;
import dev.attune.services.outcomes.WriteResults;
import dev.attune.services.pipeline.InstanceDelivery;
import dev.attune.services.pipeline.PlannedWrites;
import dev.attune.services.pipeline.PreparedWrite;
import dev.attune.services.pipeline.ReleaseGate;
import dev.attune.services.rollouts.RecentRollouts;
import java.util.Collections;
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
 * The position of a write in a protected environment, for one attempt. The write waits for the stages that it overlaps, and for the
 * overlapping writes that joined the {@link WriteQueue} before it. Each wait ends the attempt. Not thread-safe; blocks.
 */
final class CanaryTurn {
    // Every protected write reads all tickets of its environment.
    private static final int TICKETS_MAX = 1_000;
    // More keys count as the whole file.
    private static final int KEYS_MAX = 100;

    private final Parts parts;
    private final StoreView view;
    private final InstanceDelivery.Order order;
    private final ReleaseGate.AdmittedPlan plan;
    private final Set<String> files;
    private final List<Ticket> earlier;
    // Null if the write has not had to wait.
    private final @Nullable Ticket own;
    // These are null until they are needed.
    private @Nullable List<RolloutRecord> stages;
    private @Nullable SortedSet<String> users;

    record Parts(WriteQueue queue, WriteTurns turns, AffectedApplications applications) {}

    /** Reads the queue, and renews the write's ticket if it has one. */
    CanaryTurn(Parts parts, StoreView view, InstanceDelivery.Order order) {
        this.parts = parts;
        this.view = view;
        this.order = order;
        this.plan = order.plan();
        this.files = plan.files().stream().map(each -> each.file().toString()).collect(Collectors.toSet());
        List<Ticket> all = parts.queue.list(view, plan.environment());
        int position =
                all.isEmpty() ? -1 : all.stream().map(Ticket::key).toList().indexOf(toKey());
        this.earlier = (position < 0 ? all : all.subList(0, position))
                .stream().filter(each -> each.write().replacedBy().isEmpty()).toList();
        this.own = position < 0 ? null : all.get(position);
        if (own == null) return;
        users = new TreeSet<>(own.write().applications());
        parts.queue.renew(own);
    }

    /** A scheduled change has no request. */
    private Bytes toKey() {
        String id = RequestIdentity.find()
                .orElseGet(() -> Digests.sha256(
                        Bytes.utf8(order.change() + " " + plan.metadata().author() + " " + new TreeSet<>(files))));
        return WriteQueue.toKey(plan.environment(), id);
    }

    /** Returns whether the write is in the queue, or was decided long ago as a scheduled change. */
    boolean hasWaited() {
        return own != null || isScheduled();
    }

    private boolean isScheduled() {
        return !order.change().isEmpty() && RequestIdentity.find().isEmpty();
    }

    /** Returns whether the write changes a key that is on a canary, or has waited for that reason. */
    boolean isBlockedOrQueued() {
        List<Long> locks = plan.listLocks().stream().map(RolloutLock::rollout).toList();
        return own != null
                || (!locks.isEmpty() && listStages().stream().anyMatch(each -> locks.contains(each.number())));
    }

    /** Waits for the earlier writes that have one of its files. */
    void awaitFiles() {
        if (own != null && !own.write().replacedBy().isEmpty())
            throw refuse("Nothing was published: while this write waited, a later write by "
                    + own.write().replacedBy() + " set the same key. Repeat it if you still want it.");
        if (own != null && own.write().presence() == Presence.AWAY)
            parts.queue.markPresence(view, own, Presence.RETRYING);
        await(
                stage -> stage.plan().files().stream()
                        .anyMatch(each -> files.contains(each.file().toString())),
                ticket -> ticket.write().files().keySet().stream().anyMatch(files::contains));
    }

    private AttuneException refuse(String reason) {
        // An optimistic attempt would be repeated, without the ticket.
        view.requireCurrent();
        if (own != null) parts.queue.leave(own);
        return new AttuneException(ErrorCode.FAILED_PRECONDITION, reason);
    }

    /** Returns a write that keeps the earlier writes of its keys, which are still in the queue, from overwriting it. */
    PreparedWrite overtake(PreparedWrite write) {
        if (earlier.isEmpty()) return write;
        Map<String, List<String>> keys = listKeys();
        PlannedWrites writes = write.writes();
        for (Ticket ticket : earlier)
            if (keys.entrySet().stream().anyMatch(each -> ticket.write().overlaps(each.getKey(), each.getValue())))
                writes = WriteQueue.markReplaced(writes, ticket, plan.metadata().author());
        return new PreparedWrite(write.plan(), writes, write.statusWithoutVote(), write.committer());
    }

    /** Waits for the earlier writes that reach one of its applications, because guards cannot tell which of two writes has done harm. */
    void awaitApplications() {
        await(
                stage -> !Collections.disjoint(listUsers(), listTested(stage)),
                ticket -> !Collections.disjoint(listUsers(), ticket.write().applications()));
    }

    /** Waits for the rollouts that change other keys of its files, because a file has only one set of canaries. */
    void awaitRollouts(List<Long> numbers) {
        Optional<RolloutRecord> running = numbers.stream()
                .flatMap(number -> view.get(RolloutKeys.record(plan.environment(), number)).stream())
                .map(stored -> RolloutRecordCodec.decodeRecord(stored.value()))
                .findFirst();
        if (running.filter(RolloutRecord::paused).isPresent())
            throw refuse("Nothing was published: the write can be tested only after rollout "
                    + running.get().number()
                    + " of the same file, which is paused. Resume or stop it, or skip the test with --intended.");
        await(running, List.of());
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

    private Map<String, List<String>> listKeys() {
        Map<String, List<String>> keys = new TreeMap<>();
        plan.listWrittenKeys()
                .forEach((file, written) -> keys.put(
                        file.toString(),
                        written.names().size() > KEYS_MAX ? KeySet.WHOLE_FILE.names() : written.names()));
        return keys;
    }

    /** Returns the applications that use its files. */
    SortedSet<String> listUsers() {
        if (users == null) users = parts.applications.listUsers(view, plan.files());
        return users;
    }

    private Set<String> listTested(RolloutRecord stage) {
        // A pending rollout does not have all its targets yet.
        if (stage.phase() == Phase.PENDING || stage.phase() == Phase.QUEUED)
            return parts.applications.listConnected(view, listFiles(stage));
        return view.firstKeys(RolloutKeys.instances(plan.environment(), stage.number()), 0).stream()
                .flatMap(key -> RolloutKeys.parse(key).stream())
                .map(each -> ((RolloutKeys.Address.OfInstance) each).instance().application())
                .collect(Collectors.toSet());
    }

    private void await(Predicate<RolloutRecord> overlapsStage, Predicate<Ticket> overlapsTicket) {
        await(
                listStages().stream().filter(overlapsStage).findFirst(),
                earlier.stream().filter(overlapsTicket).toList());
    }

    private void await(Optional<RolloutRecord> stage, List<Ticket> overlapping) {
        if (stage.isEmpty() && overlapping.isEmpty()) return;
        view.beforeWaiting();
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
        if (!isScheduled() && parts.turns.awaitChange(view, awaited)) throw view.outdated();
        // The writers that are away have had the rest of this attempt to come back.
        if (stage.isEmpty() && ahead.isEmpty()) return;
        // An optimistic attempt would be repeated, and look like a retry.
        view.requireCurrent();
        if (own.write().presence() == Presence.ARRIVED) parts.queue.markPresence(view, own, Presence.AWAY);
        throw new WriteQueuedException(describeWait(stage, ahead));
    }

    private void join() {
        if (earlier.size() >= TICKETS_MAX)
            throw new AttuneException(
                    ErrorCode.OVERLOADED, "Too many writes are waiting for a canary (limit: " + TICKETS_MAX + ").");
        parts.queue.join(
                toKey(),
                new WriteQueue.Entry(
                        plan.metadata().author(), listKeys(), List.copyOf(listUsers()), Presence.ARRIVED, ""));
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

    /** Returns a write that leaves the queue when it is committed or refused. */
    PreparedWrite leaveAfter(PreparedWrite write) {
        if (own == null) return write;
        PreparedWrite.Committer committer = write.committer();
        return new PreparedWrite(
                write.plan(),
                write.writes(),
                (all, onRefusal) -> leaveAfter(() -> committer != null
                        ? committer.commit(all, onRefusal)
                        : write.statusWithoutVote()
                                .at(
                                        all.operations().isEmpty()
                                                ? view.revision()
                                                : view.commit(all.conditions(), all.operations()))));
    }

    /** Leaves the queue when a commit succeeds or is refused. */
    <T> T leaveAfter(Supplier<T> commit) {
        if (own == null) return commit.get();
        T result;
        try {
            result = commit.get();
        } catch (AttuneException e) {
            if (e.code().retry() != ErrorCode.Retry.SAFE) parts.queue.leave(own);
            throw e;
        }
        parts.queue.leave(own);
        return result;
    }
}
