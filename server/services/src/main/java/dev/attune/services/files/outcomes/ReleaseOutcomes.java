package dev.attune.services.files.outcomes;

import dev.attune.config.audit.WriteResult;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.Promotion;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyValue;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.outcomes.ReleaseOutcome.Deletion;
import dev.attune.services.files.outcomes.ReleaseOutcome.State;
import dev.attune.services.files.outcomes.RolloutIndexCache.Delivery;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which releases of one file were ever current. The evidence is the rollout of a release, its promotion, and the stored result of its write.
 * Without these, it is the parents of later releases: a release names the one that was current when it was written. Not thread-safe.
 */
public final class ReleaseOutcomes {
    /** Later releases that are read as evidence. */
    private static final int LOOKAHEAD = 4;

    private final Coordinate file;
    private final Pointer pointer;
    private final NavigableMap<Long, Entry> releases = new TreeMap<>();
    private final Set<Long> replaced = new HashSet<>();
    private final Map<Long, Promotion> promotions = new HashMap<>();
    private final Map<Long, Delivery> rollouts = new HashMap<>();
    private final Map<Long, Long> activations = new HashMap<>();

    private final Map<Long, ReleaseOutcome.Copy> copies = new HashMap<>();

    private record Entry(long number, long parent, boolean gray, long timeMillis, long revision) {}

    public ReleaseOutcomes(Coordinate file, Pointer pointer) {
        this.file = file;
        this.pointer = pointer;
    }

    /** Adds a release whose outcome is wanted. The releases that are added must be consecutive. */
    public ReleaseOutcomes add(StoredRelease stored) {
        var release = stored.release();
        releases.put(
                release.number(),
                new Entry(release.number(), release.parent(), stored.gray(), release.timeMillis(), release.revision()));
        if (stored.mergedWith() > 0)
            copies.put(release.number(), new ReleaseOutcome.Copy(stored.copyOf(), stored.mergedWith()));
        // A merged copy names a parent that may never become current.
        if (!stored.gray()) replaced.add(release.parent());
        return this;
    }

    /** Reads the remaining evidence and returns the outcomes by release number. */
    public Map<Long, ReleaseOutcome> resolve(KeyspaceClient reads, ReadLevel level, RolloutIndexCache index) {
        if (releases.isEmpty()) return Map.of();
        List<Entry> wanted = List.copyOf(releases.values());
        if (releases.lastKey() < pointer.latest())
            reads.each(
                    FileKeys.releases(file, releases.lastKey() + 1, pointer.latest() + 1),
                    LOOKAHEAD,
                    level,
                    each -> add(StoredRelease.decode(each)));
        addActivations(reads, level, index);

        Map<Long, ReleaseOutcome> outcomes = new HashMap<>();
        for (Entry each : wanted) outcomes.put(each.number, decide(each, readFailure(reads, level, each)));
        return outcomes;
    }

    /** Returns the times at which promotions and rollouts made releases current, by release number. Reads no release. */
    public static Map<Long, Long> readActivations(
            KeyspaceClient reads, ReadLevel level, RolloutIndexCache index, Coordinate file, Pointer pointer) {
        ReleaseOutcomes outcomes = new ReleaseOutcomes(file, pointer);
        outcomes.addActivations(reads, level, index);
        return outcomes.activations;
    }

    private void addActivations(KeyspaceClient reads, ReadLevel level, RolloutIndexCache index) {
        reads.range(Promotion.all(file), level).forEach(this::addPromotion);
        index.find(file, level).forEach(this::addRollout);
    }

    private void addPromotion(KeyValue stored) {
        Promotion promotion = Promotion.decode(stored.value());
        promotions.put(promotion.release(), promotion);
        replaced.add(promotion.replaced());
        activations.put(promotion.release(), promotion.timeMillis());
    }

    private void addRollout(long release, Delivery delivery) {
        rollouts.put(release, delivery);
        if (release > 0 && stateOf(delivery.rollout()) == State.RELEASED)
            activations.put(release, delivery.rollout().times().phaseMillis());
    }

    /** Returns the result of a release's write if that has failed, and its rollout is no longer retained. */
    private Optional<WriteResult> readFailure(KeyspaceClient reads, ReadLevel level, Entry release) {
        if (release.gray || release.number == pointer.stable() || rollouts.containsKey(release.number))
            return Optional.empty();
        return reads.one(WriteResult.key(release.revision), level)
                .map(stored -> WriteResult.decode(stored.value()))
                .filter(WriteResult::hasFailed);
    }

    private ReleaseOutcome decide(Entry release, Optional<WriteResult> failure) {
        Delivery delivery = rollouts.get(release.number);
        Promotion promotion = promotions.get(release.number);
        State state = failure.isPresent() ? State.ABORTED : decideByParents(release);
        long before = release.parent;
        if (delivery != null) {
            state = stateOf(delivery.rollout());
            if (state == State.RELEASED) before = delivery.replaced();
        } else if (promotion != null) {
            state = State.RELEASED;
            before = promotion.replaced();
        }
        return new ReleaseOutcome(
                state,
                activations.getOrDefault(release.number, release.timeMillis),
                before,
                findDeletion(release, state),
                delivery == null
                        ? failure.map(WriteResult::outcome).orElse(null)
                        : WriteResults.toOutcome(delivery.rollout().phase()),
                delivery == null
                        ? failure.filter(WriteResults::hasFailedTest).isPresent()
                        : delivery.rollout().isStopped(),
                copies.get(release.number),
                isHidden(release.number, state));
    }

    private boolean isHidden(long release, State state) {
        if (copies.containsKey(release)) return state != State.RELEASED;
        return release != pointer.stable()
                && !replaced.contains(release)
                && copies.entrySet().stream()
                        .anyMatch(
                                each -> each.getValue().original() == release && promotions.containsKey(each.getKey()));
    }

    private static State stateOf(RolloutRecord rollout) {
        Phase phase = rollout.phase();
        if (phase == Phase.COMMITTED || phase == Phase.DO_COMMIT) return State.RELEASED;
        return phase.isEnd() || phase.isUndo() ? State.ABORTED : State.PENDING;
    }

    /** Returns the deletion between this release and the next, or null. A release without a parent shows that the file was absent. */
    private @Nullable Deletion findDeletion(Entry release, State state) {
        Map.Entry<Long, Entry> higher = releases.higherEntry(release.number);
        Entry next = higher == null ? null : higher.getValue();
        if ((next == null ? pointer.stable() : next.parent) != 0) return null;
        long untilMillis = next == null ? Long.MAX_VALUE : next.timeMillis;
        long current = state == State.RELEASED && activations.getOrDefault(release.number, 0L) <= untilMillis
                ? release.number
                : release.parent;
        // If the releases in between were purged, the deleted content is unknown.
        long newest = next == null ? pointer.latest() : next.number - 1;
        if (current != 0 && newest > release.number) current = newest;
        long sinceMillis = release.timeMillis;
        for (Map.Entry<Long, Long> each : activations.entrySet())
            if (each.getValue() >= sinceMillis && each.getValue() <= untilMillis) {
                current = each.getKey();
                sinceMillis = each.getValue();
            }
        if (current == 0) return null;

        Delivery deleting = rollouts.get(0L);
        if (deleting != null && deleting.replaced() == current && stateOf(deleting.rollout()) == State.RELEASED) {
            RolloutRecord by = deleting.rollout();
            return new Deletion(
                    current,
                    by.times().phaseMillis(),
                    by.plan().author(),
                    by.plan().message(),
                    by.number());
        }
        if (next == null) return new Deletion(current, pointer.timeMillis(), pointer.author(), "", 0);
        return new Deletion(
                current,
                untilMillis - 1,
                "",
                "Deleted before this time. The audit log has the exact time and the author.",
                0);
    }

    /** Old rollouts are not retained. The next release shows whether an older release stayed current. */
    private State decideByParents(Entry release) {
        if (release.number == pointer.stable() || replaced.contains(release.number)) return State.RELEASED;
        if (pointer.gray().stream().anyMatch(rule -> rule.release() == release.number)) return State.GRAY;
        if (release.gray)
            return pointer.locks().stream().anyMatch(lock -> lock.undo(release.number) != release.number)
                            || pointer.listRules(true).stream().anyMatch(rule -> rule.release() == release.number)
                    ? State.PENDING
                    : State.GRAY;
        // Copies are stored with their write, so they do not show what became of it.
        long currentAfter = releases.tailMap(release.number, false).values().stream()
                .filter(each -> !each.gray || each.timeMillis != release.timeMillis)
                .findFirst()
                .map(Entry::parent)
                .orElse(pointer.stable());
        return currentAfter > 0 && currentAfter < release.number ? State.ABORTED : State.RELEASED;
    }
}
