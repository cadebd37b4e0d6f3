package dev.attune.rollout.coordinate;

import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.VerdictRecord;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The coordinator's input besides the rollout's own keys.
 *
 * @param concerned connected instances that read one of the files; after {@code PENDING}, only the {@link
 *     FleetCensus.Poll#findNewcomers newcomers}
 * @param absentMillis for each target without a connection: for how long, as {@link Presence} counts it; {@link
 *     Presence#FLAPPING} for one that keeps reconnecting
 * @param elapsedMillis since the leader first saw the record's current step, on a monotonic clock (R7)
 * @param nowMillis epoch milliseconds, for display and for the end of a short test
 * @param files the pointers of the rollout's files; used in {@code QUEUED} only
 * @param waits see {@link dev.attune.rollout.record.ActiveRollouts#waits}
 * @param verdict the latest verdict of the guards; null if there is none
 * @param atSwitch see {@link FleetCensus#findAtSwitch}; null until they are known
 * @param replacing see {@link FleetCensus#listReplacing}
 * @param busy the targets of a protected write that have work; empty if that is unknown
 * @param nonVoters those of the concerned instances that do not vote
 */
public record CoordinatorInput(
        SortedSet<InstanceRef> concerned,
        Map<InstanceRef, Long> absentMillis,
        long elapsedMillis,
        long nowMillis,
        List<FilePointerState> files,
        boolean waits,
        @Nullable VerdictRecord verdict,
        Timers timers,
        @Nullable SortedSet<InstanceRef> atSwitch,
        Set<String> replacing,
        Set<InstanceRef> busy,
        Set<InstanceRef> nonVoters) {
    /**
     * The times that {@link Presence} measures within a step.
     *
     * @param restartMillis for how long each restarting target has been restarting
     * @param votedMillis since every application has given its first vote in a checked rollout
     * @param idleMillis since the step began, or a target was last restarting
     */
    public record Timers(Map<InstanceRef, Long> restartMillis, long votedMillis, long idleMillis) {
        public Timers {
            restartMillis = Collections.unmodifiableMap(new TreeMap<>(restartMillis));
        }
    }

    /** Creates the input for a rollout in which restarts and first votes have taken no time. */
    public CoordinatorInput(
            SortedSet<InstanceRef> concerned,
            Map<InstanceRef, Long> absentMillis,
            long elapsedMillis,
            long nowMillis,
            List<FilePointerState> files,
            boolean waits,
            @Nullable VerdictRecord verdict) {
        this(
                concerned,
                absentMillis,
                elapsedMillis,
                nowMillis,
                files,
                waits,
                verdict,
                new Timers(Map.of(), elapsedMillis, elapsedMillis),
                Collections.emptySortedSet(),
                Set.of(),
                Set.of(),
                Set.of());
    }

    public CoordinatorInput {
        concerned = Collections.unmodifiableSortedSet(new TreeSet<>(concerned));
        absentMillis = Collections.unmodifiableMap(new TreeMap<>(absentMillis));
        files = List.copyOf(files);
        replacing = Collections.unmodifiableSortedSet(new TreeSet<>(replacing));
        busy = Collections.unmodifiableSortedSet(new TreeSet<>(busy));
        nonVoters = Collections.unmodifiableSortedSet(new TreeSet<>(nonVoters));
        if (elapsedMillis < 0)
            throw new IllegalArgumentException("elapsedMillis: " + elapsedMillis + " (expected: >= 0)");
    }

    /** Returns this input without some newcomers. */
    CoordinatorInput without(Set<InstanceRef> hidden) {
        if (hidden.isEmpty()) return this;
        return new CoordinatorInput(
                subtract(concerned, hidden),
                absentMillis,
                elapsedMillis,
                nowMillis,
                files,
                waits,
                verdict,
                timers,
                atSwitch == null ? null : subtract(atSwitch, hidden),
                replacing,
                busy,
                nonVoters);
    }

    private static SortedSet<InstanceRef> subtract(SortedSet<InstanceRef> all, Set<InstanceRef> hidden) {
        SortedSet<InstanceRef> rest = new TreeSet<>(all);
        rest.removeAll(hidden);
        return rest;
    }
}
