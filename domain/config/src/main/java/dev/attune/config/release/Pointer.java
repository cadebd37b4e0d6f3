package dev.attune.config.release;

import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Audience;
import dev.attune.model.config.Digests;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.model.wire.MalformedException;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Records which release of a file is current. It outlives the deletion of its file, so that release numbers continue
 * and a subscriber that reconnects later learns of the deletion.
 *
 * @param stable the number of the current release; 0 if the file is deleted
 * @param latest the number of the newest release
 * @param sha256 the digest of the current release's content; empty if the file is deleted
 * @param author the principal that last moved the pointer
 * @param timeMillis the time of that move, in epoch milliseconds
 * @param revision the store revision of that move, which the next move compares
 * @param gray the canary rules, in order; empty for none
 * @param hold the lock of a write or rollout in progress, or null
 * @param second the lock of a change of other keys that started during the rollout of {@code hold}, or null. Each of the two can be applied,
 *     undone and ended without the other
 */
public record Pointer(
        long stable,
        long latest,
        String sha256,
        String author,
        long timeMillis,
        long revision,
        List<GrayRule> gray,
        @Nullable RolloutLock hold,
        @Nullable RolloutLock second) {
    /** The maximum number of canary rules of a file. */
    public static final int GRAY_MAX = 32;

    private static final int FORM = 1;
    private static final int FORM_WITH_RULES = 2;
    private static final int FORM_HELD = 3;
    private static final int FORM_WITH_COPIES = 4;
    private static final int FORM_WITH_RULE_SWITCH = 5;
    private static final Audience NOBODY = new Audience(Set.of(), List.of(), Map.of(), 0);

    /** A pointer without gray rules. */
    public Pointer(long stable, long latest, String sha256, String author, long timeMillis, long revision) {
        this(stable, latest, sha256, author, timeMillis, revision, List.of());
    }

    /** Creates a pointer without a rollout lock. */
    public Pointer(
            long stable,
            long latest,
            String sha256,
            String author,
            long timeMillis,
            long revision,
            List<GrayRule> gray) {
        this(stable, latest, sha256, author, timeMillis, revision, gray, null, null);
    }

    /** Creates a pointer with at most one lock. */
    public Pointer(
            long stable,
            long latest,
            String sha256,
            String author,
            long timeMillis,
            long revision,
            List<GrayRule> gray,
            @Nullable RolloutLock hold) {
        this(stable, latest, sha256, author, timeMillis, revision, gray, hold, null);
    }

    public Pointer {
        if (hold == null && second != null)
            throw new IllegalArgumentException("hold: none (expected: a lock before the second)");
        gray = List.copyOf(gray);
        if (gray.size() > GRAY_MAX) throw new IllegalArgumentException(describeExcess(gray));
        if (latest < 1) throw new IllegalArgumentException("latest: " + latest + " (expected: >= 1)");
        if (stable < 0 || stable > latest)
            throw new IllegalArgumentException("stable: " + stable + " (expected: 0.." + latest + ")");
        if (hold != null && Math.max(hold.release(), hold.former()) > latest)
            throw new IllegalArgumentException("held release: " + hold.release() + " (expected: <= " + latest + ")");
        if (sha256.length() != (stable == 0 ? 0 : 64))
            throw new IllegalArgumentException("sha256: " + sha256.length() + " digits (expected: 64, 0 if deleted)");
    }

    /**
     * Returns whether the file has no current release, because it was deleted or its first rollout has not committed.
     */
    public boolean isDeleted() {
        return stable == 0;
    }

    /** Returns the locks, oldest first. */
    public List<RolloutLock> locks() {
        if (hold == null) return List.of();
        return second == null ? List.of(hold) : List.of(hold, second);
    }

    /** Returns the lock of this write or rollout. */
    public Optional<RolloutLock> findLock(long number) {
        if (hold != null && hold.rollout() == number) return Optional.of(hold);
        return second != null && second.rollout() == number ? Optional.of(second) : Optional.empty();
    }

    /** Returns this pointer with one more lock, or with a lock in place of that with the same number. */
    public Pointer withLock(RolloutLock lock) {
        if (hold == null || hold.rollout() == lock.rollout()) return withLocks(lock, second);
        if (second != null && second.rollout() != lock.rollout())
            throw new IllegalStateException("locks: 3 (expected: <= 2)");
        return withLocks(hold, lock);
    }

    /** Returns this pointer without a lock, whose change stays as it is. No canary rule outlives its file. */
    public Pointer withoutLock(long number) {
        if (second != null) return withLocks(second.rollout() == number ? hold : second.retainCopies(gray), null);
        return new Pointer(stable, latest, sha256, author, timeMillis, revision, stable == 0 ? List.of() : gray);
    }

    private Pointer withLocks(@Nullable RolloutLock first, @Nullable RolloutLock next) {
        return new Pointer(stable, latest, sha256, author, timeMillis, revision, gray, first, next);
    }

    /**
     * Returns this pointer with the change of a lock applied to every version, or undone in every version.
     *
     * @param hashes returns the digest of a release; called only if another one becomes current
     */
    public Pointer switchChange(long number, boolean applied, LongFunction<String> hashes) {
        RolloutLock lock = findLock(number).orElseThrow();
        if (hasApplied(lock) == applied) return this;
        LongUnaryOperator next = applied ? lock::apply : lock::undo;
        long current = next.applyAsLong(stable);
        RuleSwitch rules = lock.rules();
        RolloutLock own = rules == null ? hold : lock.with(new RuleSwitch(applied, gray));
        return new Pointer(
                current,
                latest,
                current == stable ? sha256 : current == 0 ? "" : hashes.apply(current),
                author,
                timeMillis,
                revision,
                rules == null ? GrayRule.replaceReleases(gray, next) : rules.other(),
                hold == null || hold.rollout() == number ? own : hold.replaceReleases(next),
                second == null ? null : second.follow(current));
    }

    /** Returns whether all instances get the change of a lock. */
    public boolean hasApplied(RolloutLock lock) {
        RuleSwitch rules = lock.rules();
        return rules == null ? stable == lock.release() : rules.applied();
    }

    /** Returns the rules on the other side of an open edit of a canary rule; none without such an edit. */
    public List<GrayRule> listOtherRules() {
        RuleSwitch rules = findRuleSwitch();
        return rules == null ? List.of() : rules.other();
    }

    /** Returns the rules with an open edit of a canary rule, or without it. */
    public List<GrayRule> listRules(boolean edited) {
        RuleSwitch rules = findRuleSwitch();
        return rules == null || rules.applied() == edited ? gray : rules.other();
    }

    /** Returns whether an edit of a canary rule is open. It has the first lock, because it is merged into no rollout. */
    public boolean isEditingRules() {
        return findRuleSwitch() != null;
    }

    private @Nullable RuleSwitch findRuleSwitch() {
        return hold == null ? null : hold.rules();
    }

    /** Returns this pointer without the locks of these writes and rollouts, and with their changes undone or left as they are. */
    public Pointer endChanges(Set<Long> numbers, boolean undone, LongFunction<String> hashes) {
        Pointer next = this;
        for (RolloutLock each : locks())
            if (numbers.contains(each.rollout()))
                next = (undone ? next.switchChange(each.rollout(), false, hashes) : next).withoutLock(each.rollout());
        return next;
    }

    /** Returns this pointer and its locks, with the author and time of {@code metadata}. */
    Pointer movedBy(ReleaseMetadata metadata, long newLatest) {
        return new Pointer(stable, newLatest, sha256, metadata.author(), metadata.timeMillis(), 0, gray, hold, second);
    }

    /** Returns a moved pointer, with the author and time of {@code metadata}. */
    Pointer with(long newStable, long newLatest, String newSha256, List<GrayRule> rules, ReleaseMetadata metadata) {
        if (rules.size() > GRAY_MAX) throw new AttuneException(ErrorCode.TOO_LARGE, describeExcess(rules));
        return new Pointer(newStable, newLatest, newSha256, metadata.author(), metadata.timeMillis(), 0, rules);
    }

    private static String describeExcess(List<GrayRule> rules) {
        return "canary rules: " + rules.size() + " (expected: <= " + GRAY_MAX + ")";
    }

    /**
     * Returns the release that an instance gets, or 0 for none: that of the first matching canary rule, else the
     * stable release. In the cohort of a rollout, it is that version with the rollout's change.
     */
    public long releaseFor(InstanceSpec instance) {
        if (hold != null && hold.cohort().contains(instance)) return findRelease(instance, hold, true);
        return findCanaryRelease(instance).orElse(stable);
    }

    /** Returns the release that an instance gets with the change of a lock, or without it. */
    public long findRelease(InstanceSpec instance, RolloutLock lock, boolean applied) {
        if (lock.rules() != null)
            return GrayRule.select(listRules(applied), instance).orElse(applied ? lock.release() : lock.former());
        long version = hold != null && lock.rollout() == hold.rollout()
                ? findCanaryRelease(instance).orElse(stable)
                : releaseFor(instance);
        return applied ? lock.apply(version) : lock.undo(version);
    }

    /** Returns the release of the first canary rule that matches an instance. */
    public OptionalLong findCanaryRelease(InstanceSpec instance) {
        return GrayRule.select(gray, instance);
    }

    /** Returns the number of the rollout that has locked the file; 0 if it is free, or only a checked write has locked it. */
    public long findRollout() {
        return hold == null || hold.isOfWrite() ? 0 : hold.rollout();
    }

    /** Returns whether every instance gets the same release from both pointers. */
    public boolean servesSameAs(Pointer other) {
        return stable == other.stable
                && gray.equals(other.gray)
                && ((!hasCohort() && !other.hasCohort()) || Objects.equals(hold, other.hold));
    }

    private boolean hasCohort() {
        return hold != null && !hold.cohort().isEmpty();
    }

    /** Returns whether every instance gets the stable release, and no open edit of a canary rule tells them apart. */
    public boolean isSameForAll() {
        return gray.isEmpty() && !hasCohort() && !isEditingRules();
    }

    /** Returns the numbers of all releases that an instance gets, or may get from a rollout in progress. */
    public Set<Long> served() {
        if (hold == null && gray.isEmpty()) return stable > 0 ? Set.of(stable) : Set.of();
        Set<Long> numbers = new LinkedHashSet<>();
        if (stable > 0) numbers.add(stable);
        for (GrayRule rule : gray) numbers.add(rule.release());
        for (GrayRule rule : listOtherRules()) numbers.add(rule.release());
        for (RolloutLock each : locks()) {
            if (each.release() > 0) numbers.add(each.release());
            if (each.former() > 0) numbers.add(each.former());
            if (each.copies().isEmpty()) continue;
            numbers.addAll(each.copies().keySet());
            numbers.addAll(each.copies().values());
        }
        return numbers;
    }

    /** Returns the stored form, which omits the revision. */
    public Bytes encode() {
        int form = chooseForm();
        Encoder out = new Encoder(96)
                .byteValue(form)
                .varint(stable)
                .varint(latest)
                .bytes(HexFormat.of().parseHex(sha256))
                .text(author)
                .varint(timeMillis);
        if (form != FORM) GrayCodec.write(out, gray);
        RuleSwitch rules = findRuleSwitch();
        if (rules != null) GrayCodec.write(out.bool(rules.applied()), rules.other());
        if (form >= FORM_WITH_COPIES) locks().forEach(each -> each.writeWithCopies(out));
        else if (hold != null) hold.write(out);
        return out.toBytes();
    }

    private int chooseForm() {
        if (hold == null) return gray.isEmpty() ? FORM : FORM_WITH_RULES;
        if (isEditingRules()) return FORM_WITH_RULE_SWITCH;
        return second == null && hold.copies().isEmpty() ? FORM_HELD : FORM_WITH_COPIES;
    }

    /**
     * Returns a copy whose canary rules and rollout select no instance. Their conditions can take a megabyte, so code that retains many
     * pointers and needs only their releases uses this copy.
     */
    public Pointer withoutAudiences() {
        if (isSameForAll()) return this;
        RolloutLock lock = hold == null ? null : hold.with(Cohort.NOBODY);
        RuleSwitch rules = findRuleSwitch();
        if (lock != null && rules != null)
            lock = lock.with(new RuleSwitch(rules.applied(), selectNobody(rules.other())));
        return new Pointer(stable, latest, sha256, author, timeMillis, revision, selectNobody(gray), lock, second);
    }

    private static List<GrayRule> selectNobody(List<GrayRule> rules) {
        return rules.stream()
                .map(each -> new GrayRule(each.name(), NOBODY, each.release(), ""))
                .toList();
    }

    /** Returns the stored size of the canary rules and the rollout lock, which can list thousands of instances. */
    public int measureRules() {
        Encoder out = GrayCodec.write(new Encoder(hold == null ? 16 : 64), gray);
        if (hold != null) hold.write(out);
        if (isEditingRules()) GrayCodec.write(out, listOtherRules());
        return out.size();
    }

    /** Reads what {@link #encode} wrote under this key. */
    public static Pointer decode(KeyValue stored) {
        return decode(stored.value(), stored.modRevision());
    }

    /** Reads what {@link #encode} wrote at this revision. */
    static Pointer decode(Bytes stored, long revision) {
        Decoder in = new Decoder(stored);
        int form = in.byteValue();
        if (form < FORM || form > FORM_WITH_RULE_SWITCH)
            throw new MalformedException("pointer form: " + form + " (expected: 1..5)");
        try {
            long stable = in.varint();
            long latest = in.varint();
            String sha256 = Digests.toHex(in.byteArray());
            String author = in.text();
            long timeMillis = in.varint();
            List<GrayRule> gray = form == FORM ? List.of() : GrayCodec.read(in);
            RuleSwitch rules = form == FORM_WITH_RULE_SWITCH ? new RuleSwitch(in.bool(), GrayCodec.read(in)) : null;
            if (form >= FORM_WITH_COPIES)
                return new Pointer(
                        stable,
                        latest,
                        sha256,
                        author,
                        timeMillis,
                        revision,
                        gray,
                        RolloutLock.readWithCopies(in, rules),
                        in.remaining() > 0 ? RolloutLock.readWithCopies(in, null) : null);
            RolloutLock hold = form == FORM_HELD ? RolloutLock.read(in) : null;
            return new Pointer(stable, latest, sha256, author, timeMillis, revision, gray, hold);
        } catch (IllegalArgumentException e) {
            throw new MalformedException(String.valueOf(e.getMessage()), e);
        }
    }
}
