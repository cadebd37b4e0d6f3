package dev.attune.config.release;

import dev.attune.model.rollout.Directive;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The lock of a rollout or of an open checked write on a file, with the release that it delivers and the instances that already get it.
 *
 * @param rollout the number of the rollout in the file's environment, or that of the write
 * @param release the release being delivered; 0 if the file is being deleted
 * @param former the previously current release, which a rollback restores; 0 for none
 * @param cohort the instances that get the release before all others; may be empty
 * @param copies maps each other version of the file, such as the release of a canary rule, to its copy with this change
 * @param rules null unless the write edits a canary rule. Unless it releases that rule, {@code release} and {@code former} are then equal
 */
public record RolloutLock(
        long rollout,
        long release,
        long former,
        Cohort cohort,
        Map<Long, Long> copies,
        @Nullable RuleSwitch rules) {
    /** The numbers of checked writes start here. Those of rollouts count from 1. */
    public static final long FIRST_WRITE = Directive.FIRST_WRITE;

    /** Creates the lock of a file that has no other version. */
    public RolloutLock(long rollout, long release, long former, Cohort cohort) {
        this(rollout, release, former, cohort, Map.of());
    }

    /** Creates the lock of a write that edits no canary rule. */
    public RolloutLock(long rollout, long release, long former, Cohort cohort, Map<Long, Long> copies) {
        this(rollout, release, former, cohort, copies, null);
    }

    public RolloutLock {
        copies = copies.isEmpty() ? Collections.emptyMap() : Collections.unmodifiableMap(new TreeMap<>(copies));
        if (rollout < 1) throw new IllegalArgumentException("rollout: " + rollout + " (expected: >= 1)");
        if (former < 0) throw new IllegalArgumentException("former: " + former + " (expected: >= 0)");
        if (release < 0 || (release == former && rules == null))
            throw new IllegalArgumentException("release: " + release + " (expected: >= 0 and not " + former + ")");
    }

    /** Returns a lock with an empty cohort. */
    public static RolloutLock of(long rollout, long release, long former) {
        return new RolloutLock(rollout, release, former, Cohort.NOBODY);
    }

    /** Returns whether a checked write holds the lock. Within seconds, it ends or passes the lock on to a rollout. */
    public boolean isOfWrite() {
        return rollout >= FIRST_WRITE;
    }

    /** Returns a copy with another cohort. */
    public RolloutLock with(Cohort now) {
        return new RolloutLock(rollout, release, former, now, copies, rules);
    }

    /** Returns this lock for the rollout that takes over its write. */
    public RolloutLock passTo(long number) {
        return new RolloutLock(number, release, former, cohort, copies, rules);
    }

    /** Returns the lock of a write that leads from one pointer to the other. */
    public static RolloutLock between(long number, Pointer before, Pointer after) {
        Map<Long, Long> copies = new TreeMap<>();
        copies.put(before.stable(), after.stable());
        pairReleases(before.gray(), after.gray(), copies);
        pairReleases(before.listOtherRules(), after.listOtherRules(), copies);
        RolloutLock old = before.hold();
        RolloutLock next = after.hold();
        if (old != null && next != null)
            new TreeMap<>(copies).forEach((from, to) -> {
                copies.put(old.apply(from), next.apply(to));
                copies.put(old.undo(from), next.undo(to));
            });
        copies.entrySet()
                .removeIf(each ->
                        each.getKey() == before.stable() || each.getKey().equals(each.getValue()));
        return new RolloutLock(number, after.stable(), before.stable(), Cohort.NOBODY, copies);
    }

    private static void pairReleases(List<GrayRule> before, List<GrayRule> after, Map<Long, Long> pairs) {
        for (GrayRule old : before)
            for (GrayRule next : after) if (old.name().equals(next.name())) pairs.put(old.release(), next.release());
    }

    /** Returns the lock of an edit of a canary rule, for the pointer after it. */
    public static RolloutLock ofRules(long number, Pointer before, Pointer after) {
        Map<Long, Long> copies = before.stable() == after.stable() ? Map.of() : between(number, before, after).copies;
        return new RolloutLock(
                number, after.stable(), before.stable(), Cohort.NOBODY, copies, new RuleSwitch(true, before.gray()));
    }

    /** Returns whether the write leaves the current release as it is. */
    public boolean changesOnlyRules() {
        return release == former;
    }

    RolloutLock with(RuleSwitch now) {
        return new RolloutLock(rollout, release, former, cohort, copies, now);
    }

    /** Returns the release that is this version with the change. */
    public long apply(long version) {
        return version == former ? release : copies.getOrDefault(version, version);
    }

    /** Returns the release that is this version without the change. */
    public long undo(long version) {
        if (version == release) return former;
        for (Map.Entry<Long, Long> each : copies.entrySet()) if (each.getValue() == version) return each.getKey();
        return version;
    }

    /** Returns this lock after another change has replaced its releases. */
    RolloutLock replaceReleases(LongUnaryOperator next) {
        Map<Long, Long> moved = new TreeMap<>();
        copies.forEach((from, to) -> moved.put(next.applyAsLong(from), next.applyAsLong(to)));
        return new RolloutLock(
                rollout,
                next.applyAsLong(release),
                next.applyAsLong(former),
                cohort,
                moved,
                rules == null ? null : rules.replaceReleases(next));
    }

    /** Returns this lock after another change has made one of its copies current. */
    RolloutLock follow(long current) {
        Map<Long, Long> others = new TreeMap<>(copies);
        others.put(former, release);
        others.remove(undo(current));
        return new RolloutLock(rollout, apply(current), undo(current), cohort, others);
    }

    /** Returns this lock with only the copies that these rules need. */
    RolloutLock retainCopies(List<GrayRule> served) {
        Map<Long, Long> needed = new TreeMap<>(copies);
        needed.keySet()
                .retainAll(served.stream().map(each -> undo(each.release())).toList());
        return new RolloutLock(rollout, release, former, cohort, needed);
    }

    void writeWithCopies(Encoder out) {
        write(out);
        out.varint(copies.size());
        copies.forEach((from, to) -> out.varint(from).varint(to));
    }

    /** @param rules those that the pointer has stored for this lock */
    static RolloutLock readWithCopies(Decoder in, @Nullable RuleSwitch rules) {
        long rollout = in.varint();
        long release = in.varint();
        long former = in.varint();
        Cohort cohort = Cohort.read(in);
        Map<Long, Long> copies = new TreeMap<>();
        for (int left = in.count(2); left > 0; left--) copies.put(in.varint(), in.varint());
        return new RolloutLock(rollout, release, former, cohort, copies, rules);
    }

    void write(Encoder out) {
        out.varint(rollout).varint(release).varint(former);
        cohort.write(out);
    }

    static RolloutLock read(Decoder in) {
        return new RolloutLock(in.varint(), in.varint(), in.varint(), Cohort.read(in));
    }
}
