package dev.attune.tuning.bake;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The bake time of one application. It lasts while one of its writes is recent or in progress, and while harm has not ended. Writes are known by
 * their numbers. Not thread-safe.
 */
public final class Bake {
    /** Five minutes. */
    public static final int DEFAULT_STEPS = 30;

    private static final int WRITES_MAX = 50;
    private static final int PROMPT_STEPS = 3;
    private static final int DAY_STEPS = 24 * TrafficLog.HOUR_STEPS;
    private static final long OPEN = Long.MAX_VALUE;
    private static final long NEVER = Long.MAX_VALUE;

    // In the order in which they began.
    private final Map<Long, Write> writes = new LinkedHashMap<>();
    private final Map<Long, BakeVerdict> verdicts = new LinkedHashMap<>();
    private Reference reference;
    private @Nullable Finding finding;
    // Earlier steps are no evidence: they came before the first write, a repair or a recovery.
    private long fromStep = NEVER;
    private long repairStep = NEVER;
    private boolean repairHasHelped;
    private long checkedStep;
    private boolean clearsEarlierWrites;

    /**
     * @param step when it took effect, or began
     * @param endStep the end of its time; {@link #OPEN} while it is in progress
     * @param repairs whether it undoes something in this bake time
     * @param judged whether it needs no further verdict, unless it becomes a suspect
     */
    private record Write(long step, long endStep, boolean repairs, boolean judged) {}

    /**
     * Harm that has not ended.
     *
     * @param suspects the writes that took effect before it began
     * @param outlastsUndo whether it was still there two minutes after an undo
     */
    public record Finding(Harm harm, List<Long> suspects, long step, boolean outlastsUndo) {
        public Finding {
            suspects = List.copyOf(suspects);
        }
    }

    /**
     * What the report of deaths says.
     *
     * @param harm null without an open report about one of the writes
     */
    public record Deaths(@Nullable Harm harm, boolean hasInstances) {
        public static final Deaths NONE = new Deaths(null, true);
    }

    /** Begins a bake time for a write in a recent step. */
    public Bake(TrafficLog log, long step) {
        reference = log.readReference(step);
    }

    /** Continues with the finding of an earlier leader. */
    public static Bake resume(TrafficLog log, Finding open) {
        Bake bake = new Bake(log, log.step());
        bake.finding = open;
        bake.fromStep = log.step();
        return bake;
    }

    /** Returns whether harm is too old to be reported. What is not an error may be meant, as a redirect can be, and ends sooner. */
    public static boolean isExpired(Harm harm, long ageSteps) {
        boolean isError = harm.kind() == Harm.Kind.FAILS || harm.kind() == Harm.Kind.DIES;
        return ageSteps > (isError ? DAY_STEPS : TrafficLog.HOUR_STEPS);
    }

    /** Notes a write that some instances may use already. Its rollout judges it, but it is a suspect if another write is followed by harm. */
    public void begin(long write, long step) {
        put(write, new Write(step, OPEN, false, true));
    }

    /** Starts the time of a write. */
    public void takeEffect(TrafficLog log, long write, long step, int steps, boolean isUndo) {
        // A long rollout, or one write after another, must not keep a reference for ever, or one without history.
        if (finding == null && (reference.isTooShort() || step - reference.step() > TrafficLog.HOUR_STEPS))
            reference = log.readReference(step);
        boolean repairs = isUndo && (finding != null || !writes.isEmpty());
        put(write, new Write(step, step + steps, repairs, false));
        verdicts.put(write, new BakeVerdict(BakeVerdict.Result.BAKING, ""));
        if (repairs) noteRepair(step);
        else fromStep = Math.min(fromStep, step + 1);
    }

    /** Notes that a write in progress was rolled back. It gets a verdict only if the application does not recover. */
    public void rollBack(long write, long step, int steps) {
        put(write, new Write(step, step + steps, true, true));
        noteRepair(step);
    }

    /** Forgets a write that no instance has used. */
    public void refuse(long write) {
        writes.remove(write);
    }

    /** Ends the time of a write that has been undone. It is no suspect for later harm. */
    public void withdraw(long write) {
        Write undone = writes.remove(write);
        if (undone != null && !undone.judged)
            verdicts.put(write, BakeVerdict.notJudged("it was undone before its bake time ended"));
    }

    private void noteRepair(long step) {
        repairStep = step;
        repairHasHelped = false;
        fromStep = step + 1;
        if (finding != null) finding = new Finding(finding.harm, finding.suspects, finding.step, false);
    }

    private void put(long number, Write write) {
        writes.put(number, write);
        if (writes.size() <= WRITES_MAX) return;
        long oldest = writes.keySet().iterator().next();
        if (!Objects.requireNonNull(writes.remove(oldest)).judged)
            verdicts.put(oldest, BakeVerdict.notJudged("too many writes followed it"));
    }

    /**
     * Sets whether a write after which clear harm begins within 30 seconds is its only suspect, if the others had run for two minutes by then, or are on a canary that cannot explain it. A
     * protected environment needs that, or its undo would be off on every busy day.
     */
    public void clearEarlierWrites(boolean clears) {
        clearsEarlierWrites = clears;
    }

    /** Returns whether a step has finished since the last {@link #check}. */
    public boolean isDue(long step) {
        return step > checkedStep;
    }

    /** Evaluates the steps that have finished. */
    public void check(TrafficLog log, Deaths deaths) {
        long now = log.step();
        checkedStep = now;
        List<Period> steps = log.readSince(fromStep);
        if (finding != null) follow(finding, log, steps, deaths);
        else if (isBaking(now)) findHarm(log, steps, deaths).ifPresent(found -> report(found, now));
        if (finding != null) log.ignoreSince(reference.step());

        writes.replaceAll((number, write) -> write.judged || now <= write.endStep ? write : judge(number, write, log));
        // Harm that began in the time of a write takes up to two minutes to confirm.
        writes.values().removeIf(each -> now - HarmRule.LASTING_STEPS > each.endStep);
        if (!isBaking(now) && finding == null) {
            fromStep = NEVER;
            repairStep = NEVER;
        }
    }

    private boolean isBaking(long now) {
        return writes.values().stream().anyMatch(each -> each.endStep != OPEN && now <= each.endStep + 1);
    }

    private Optional<HarmRule.Found> findHarm(TrafficLog log, List<Period> steps, Deaths deaths) {
        if (deaths.harm != null) return Optional.of(new HarmRule.Found(deaths.harm, 0));
        HarmRule rule = new HarmRule(reference, steps);
        if (repairStep == NEVER) return rule.find(log.errors);
        if (!isRepairOverdue(log.step())) return rule.find(log.errors).filter(any -> hasWriteSinceRepair());
        return rule.findOnInstances()
                .filter(each -> isLimited(each.harm(), steps))
                .or(() -> rule.find(log.errors));
    }

    /** Returns whether other instances serve requests. If none does, the application is harmed, and not some of its instances. */
    private static boolean isLimited(Harm harm, List<Period> steps) {
        ResponseTable all = Period.sum(steps).instances();
        return all.names().stream()
                .anyMatch(each ->
                        !harm.instances().contains(each) && all.get(each).succeeded() > 0);
    }

    private boolean isRepairOverdue(long now) {
        return repairStep != NEVER && now > repairStep + HarmRule.LASTING_STEPS;
    }

    private boolean hasWriteSinceRepair() {
        return writes.values().stream().anyMatch(each -> !each.repairs && each.step >= repairStep);
    }

    private void report(HarmRule.Found found, long now) {
        long onset = now - 1 - found.stepsSinceOnset();
        // An application can recover while one of its many instances does not.
        boolean isOld = !repairHasHelped || !found.harm().instances().isEmpty();
        boolean followsUndo = repairStep != NEVER && isOld && !hasWriteSinceRepair();
        Set<Long> suspects = new LinkedHashSet<>(finding == null ? List.of() : finding.suspects);
        suspects.addAll(listSuspects(found.harm(), onset));
        if (suspects.isEmpty() && !followsUndo) return;
        finding = new Finding(found.harm(), List.copyOf(suspects), finding == null ? now : finding.step, followsUndo);
        suspects.forEach(each -> markWorse(each, found.harm().describe()));
        if (followsUndo) markRepairsFailed(found.harm());
        else repairStep = NEVER;
    }

    private List<Long> listSuspects(Harm harm, long onset) {
        Map<Long, Write> before = new LinkedHashMap<>(writes);
        before.values().removeIf(each -> each.repairs || each.step > onset || onset >= each.endStep);
        long latest = before.values().stream().mapToLong(Write::step).max().orElse(onset);
        if (clearsEarlierWrites && harm.sure() && onset - latest <= PROMPT_STEPS)
            before.values()
                    .removeIf(each -> each.endStep == OPEN
                            ? each.step < latest && harm.exceedsOneCanary()
                            : each.step <= latest - HarmRule.LASTING_STEPS);
        return List.copyOf(before.keySet());
    }

    private void follow(Finding open, TrafficLog log, List<Period> steps, Deaths deaths) {
        long now = log.step();
        boolean recovered = open.harm.kind() == Harm.Kind.DIES
                ? deaths.harm == null
                        && deaths.hasInstances
                        && (steps.size() >= TrafficLog.MINUTE_STEPS || !log.isReporting())
                : RecoveryRule.hasRecovered(open.harm, steps, log);
        if (recovered || isExpired(open.harm, now - open.step)) {
            finding = null;
            fromStep = Math.max(fromStep, now - TrafficLog.MINUTE_STEPS);
            // The next write that causes these errors must be noticed too.
            if (recovered) log.errors.forgetSince(reference.step());
            repairHasHelped = true;
            return;
        }
        // Somebody who repeats a redirect after its undo wants it, so the undo has not failed.
        boolean isRepeated = open.harm.mayBeIntended() && hasWriteSinceRepair();
        if (isRepairOverdue(now) && !open.outlastsUndo && !isRepeated) {
            Harm harm = findHarm(log, steps, deaths).map(HarmRule.Found::harm).orElse(null);
            // Without new evidence, the application may only be too quiet to show its recovery.
            if (harm == null && (open.harm.kind() != Harm.Kind.DIES || deaths.hasInstances)) return;
            finding = new Finding(harm == null ? open.harm : harm, open.suspects, open.step, true);
            markRepairsFailed(finding.harm);
        } else if (isBaking(now) && (repairStep == NEVER || hasWriteSinceRepair())) {
            findHarm(log, steps, deaths)
                    .filter(each -> each.harm().exceeds(open.harm))
                    .ifPresent(each -> report(each, now));
        }
    }

    private void markRepairsFailed(Harm harm) {
        for (long number : List.copyOf(writes.keySet()))
            if (Objects.requireNonNull(writes.get(number)).repairs)
                markWorse(number, "not recovered: " + harm.describe());
    }

    private void markWorse(long number, String detail) {
        writes.computeIfPresent(number, (same, write) -> new Write(write.step, write.endStep, write.repairs, true));
        verdicts.put(number, new BakeVerdict(BakeVerdict.Result.WORSE, detail));
    }

    private Write judge(long number, Write write, TrafficLog log) {
        verdicts.put(
                number,
                finding == null
                        ? BakeVerdict.ofQuiet(
                                reference, log.readSince(Math.max(write.step + 1, fromStep == NEVER ? 0 : fromStep)))
                        : BakeVerdict.notJudged("the application was already worse"));
        return new Write(write.step, write.endStep, write.repairs, true);
    }

    /** Returns the harm that has not ended. */
    public Optional<Finding> finding() {
        return Optional.ofNullable(finding);
    }

    /** Returns whether other instances than those of the reference serve most requests, as after a deployment. */
    public boolean areInstancesReplaced(TrafficLog log) {
        Period newest = Period.sum(log.readSince(log.step() - TrafficLog.MINUTE_STEPS));
        double known = reference.usual().instances().names().stream()
                .mapToDouble(each -> newest.instances().get(each).all())
                .sum();
        return 2 * known <= newest.total().all() && newest.total().all() > 0;
    }

    /** Removes and returns the verdicts that have changed, by write. */
    public Map<Long, BakeVerdict> takeVerdicts() {
        Map<Long, BakeVerdict> changed = new LinkedHashMap<>(verdicts);
        verdicts.clear();
        return changed;
    }

    /** Returns whether a write is recent, in progress or a suspect. */
    public boolean concerns(long write) {
        return writes.containsKey(write) || (finding != null && finding.suspects.contains(write));
    }

    public boolean isOver() {
        return writes.isEmpty() && finding == null;
    }
}
