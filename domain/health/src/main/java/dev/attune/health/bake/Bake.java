package dev.attune.health.bake;

import dev.attune.health.bake.BakedChange.Kind;
import dev.attune.health.compare.Found;
import dev.attune.health.compare.Harm;
import dev.attune.health.work.ErrorHistory;
import dev.attune.health.work.PackedTable;
import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.Work;
import dev.attune.health.work.WorkKind;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The bake time of one application. It lasts while one of its writes is recent or in progress, and while harm has not ended. Writes and tuning
 * steps are known by their numbers. Not thread-safe.
 */
public final class Bake {
    /** Five minutes. */
    public static final int DEFAULT_STEPS = 30;

    /** A new leader watches a write for at least this long, because it lacks what its predecessor saw. */
    public static final int CONTINUED_STEPS = 18;

    private static final int CHANGES_MAX = 50;
    private static final int DAY_STEPS = 24 * TrafficLog.HOUR_STEPS;
    private static final long NEVER = Long.MAX_VALUE;

    // In the order in which they began.
    private final Map<Long, BakedChange> changes = new LinkedHashMap<>();
    private final Map<Long, BakeVerdict> verdicts = new LinkedHashMap<>();
    private final ExcusedEffects effects = new ExcusedEffects();
    private final @Nullable ReferenceSummary stored;
    private Reference reference;
    private @Nullable Finding finding;
    private UndoRule undoRule = UndoRule.ONLY_SURE;
    private boolean mayBeIntended;
    private boolean hasRecovered;
    private boolean hadRepair;
    // The undos whose outcome an earlier leader has seen.
    private List<Long> inheritedUndos = List.of();
    // The writes that become the suspects if taking the finding's suspects back does not help.
    private List<Long> nextSuspects = List.of();
    // The finding's suspects that have been undone.
    private final SortedSet<Long> undoneSuspects = new TreeSet<>();
    // Earlier steps are no evidence: they came before the first write, an undo or a recovery.
    private long fromStep = NEVER;
    private long undoStep = NEVER;
    private boolean undoHasHelped;
    private boolean undoWasOfCanary;
    // The reference already shows the effect of earlier writes.
    private long comparableFromStep = Long.MIN_VALUE;
    private long checkedStep;

    /** What the environment does about harm. */
    public enum Reaction {
        REPORT,
        UNDO,
        /** Also clears earlier writes if harm follows a later one promptly. The undo would otherwise be off on every busy day. */
        PROTECT
    }

    /**
     * Harm that has not ended.
     *
     * @param suspects the writes and tuning steps that took effect before it began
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

    /**
     * Begins a bake time for a write in a recent step.
     *
     * @param stored what an earlier leader knew, for as long as the log is too short; null for nothing
     */
    public Bake(TrafficLog log, long step, @Nullable ReferenceSummary stored) {
        this.stored = stored;
        reference = readReference(log, step);
    }

    /**
     * Continues the bake time of an earlier leader. The caller adds its writes again.
     *
     * @param pastUndos what {@link #listPastUndos} returned there
     */
    public static Bake resume(TrafficLog log, ReferenceSummary stored, List<Long> pastUndos) {
        Bake bake = new Bake(log, log.step(), stored);
        bake.reference = stored.toReference(bake.reference.stepSeconds());
        bake.inheritedUndos = List.copyOf(pastUndos);
        return bake;
    }

    private Reference readReference(TrafficLog log, long step) {
        Reference own = log.readReference(step);
        return own.isTooShort() && stored != null && stored.isCurrent(step) ? stored.complete(own) : own;
    }

    /** Continues with the finding of an earlier leader. */
    public void adopt(Finding open, long step) {
        finding = open;
        fromStep = step;
    }

    /** Returns whether harm is too old to be reported. What is not an error may be meant, as a redirect can be, and ends sooner. */
    public static boolean isExpired(Harm harm, long ageSteps) {
        boolean isError = harm.symptom().compareTo(Symptom.FAILS) <= 0 && !harm.mayBeRetries();
        return ageSteps > (isError ? DAY_STEPS : TrafficLog.HOUR_STEPS);
    }

    /** Notes a write that some instances may use already. Its rollout judges it, but it is a suspect if another change is followed by harm. */
    public void begin(TrafficLog log, long write, long step, boolean isOnCanary) {
        begin(log, write, step, isOnCanary, WriteExcuse.NONE);
    }

    /** Works like {@link #begin(TrafficLog, long, long, boolean)}, for a write that may have an excuse. */
    public void begin(TrafficLog log, long write, long step, boolean isOnCanary, WriteExcuse claimed) {
        WriteExcuse excuse = admit(log, write, step, claimed);
        put(write, new BakedChange(isOnCanary ? Kind.ON_CANARY : Kind.IN_PROGRESS, step, NEVER, true, excuse));
    }

    /** Starts the time of a write. */
    public void takeEffect(TrafficLog log, long write, long step, int steps, boolean isUndo) {
        takeEffect(log, write, step, steps, isUndo, WriteExcuse.NONE);
    }

    /** Starts the time of a write that may have an excuse. During an incident, any write is a repair. */
    public void takeEffect(TrafficLog log, long write, long step, int steps, boolean isUndo, WriteExcuse claimed) {
        WriteExcuse excuse = admit(log, write, step, claimed);
        boolean isPast = inheritedUndos.contains(write);
        boolean undoes = isPast || (isUndo && (finding != null || !changes.isEmpty()));
        put(write, new BakedChange(undoes ? Kind.UNDO : Kind.RELEASED, step, step + steps, false, excuse));
        verdicts.put(write, new BakeVerdict(BakeVerdict.Result.BAKING, ""));
        if (undoes && !isPast) noteUndo(step);
        else fromStep = Math.min(fromStep, step + 1);
    }

    /** Returns the excuse of a write. Only the first look at the traffic counts, because the write itself can start an incident. */
    private WriteExcuse admit(TrafficLog log, long write, long step, WriteExcuse claimed) {
        BakedChange known = changes.get(write);
        boolean isRepair = claimed.isRepair()
                || (known == null ? hasIncident(log, step) : known.excuse().isRepair());
        // The reference of a repair shows the incident, which would hide the harm of the next write.
        if (hadRepair && !isRepair && known == null && finding == null && step > reference.step())
            replaceReference(log, step);
        refreshReference(log, step);
        refreshOtherWork(log, step);
        hadRepair |= isRepair;
        return isRepair ? claimed.inIncident() : claimed;
    }

    private boolean hasIncident(TrafficLog log, long step) {
        boolean hadCanary = undoWasOfCanary || changes.values().stream().anyMatch(BakedChange::isOpen);
        return IncidentRule.findBefore(log, step)
                .filter(each -> !each.isOnOneInstance() || !hadCanary)
                .isPresent();
    }

    /** A long rollout, or one write after another, must not keep a reference for ever, or one without history. */
    private void refreshReference(TrafficLog log, long step) {
        boolean isPoor = reference.isTooShort() || !reference.knowsLatest();
        if (finding != null || step - reference.step() <= (isPoor ? 0 : TrafficLog.HOUR_STEPS)) return;
        if (reference.isTooShort()) comparableFromStep = step;
        replaceReference(log, step);
    }

    /**
     * Other work may have begun later than the requests, and would lack a reference for as long as writes follow each other. And a poison
     * message that has arrived since the last write's time ended is already being retried.
     */
    private void refreshOtherWork(TrafficLog log, long step) {
        if (finding != null || step <= reference.step()) return;
        boolean isWatching = fromStep != NEVER || changes.values().stream().anyMatch(BakedChange::isOpen);
        Reference fresh = log.readReference(step);
        for (WorkKind kind : WorkKind.OTHERS) {
            boolean isOutdated = !reference.select(kind).covers(Period.ALL) || (kind.isRetried() && !isWatching);
            if (isOutdated && fresh.select(kind).covers(Period.ALL)) reference = reference.withKindOf(fresh, kind);
        }
    }

    private void replaceReference(TrafficLog log, long step) {
        reference = readReference(log, step);
        effects.forget();
        hadRepair = false;
    }

    /** Notes the step of a tuning policy. It gets no verdict, but it can be a suspect. */
    public void noteTuningStep(long number, long step) {
        put(number, new BakedChange(Kind.TUNING_STEP, step, step + CONTINUED_STEPS, true, WriteExcuse.NONE));
        fromStep = Math.min(fromStep, step + 1);
    }

    /** Notes that a write in progress was rolled back. It gets a verdict only if the application does not recover. */
    public void rollBack(long write, long step, int steps) {
        BakedChange before = changes.get(write);
        put(write, new BakedChange(Kind.UNDO, step, step + steps, true, WriteExcuse.NONE));
        if (inheritedUndos.contains(write)) return;
        noteUndo(step);
        undoWasOfCanary = before != null && before.kind() == Kind.ON_CANARY;
    }

    /** Forgets a write that no instance has used. */
    public void refuse(long write) {
        changes.remove(write);
    }

    /** Ends the time of a write that has been undone. It is no suspect for later harm. */
    public void withdraw(long write) {
        BakedChange undone = changes.remove(write);
        if (finding != null && finding.suspects.contains(write)) undoneSuspects.add(write);
        nextSuspects = nextSuspects.stream().filter(each -> each != write).toList();
        if (undone != null && !undone.judged())
            verdicts.put(write, BakeVerdict.notJudged("it was undone before its bake time ended"));
    }

    /** Notes that the finding's tuning steps were taken back. If the harm lasts, the writes before it become the suspects. */
    public void takeStepsBack(long step) {
        changes.values().removeIf(each -> each.kind() == Kind.TUNING_STEP);
        noteUndo(step);
    }

    /** Makes the writes before the harm its suspects, in place of tuning steps. Returns false if there are none. */
    public boolean suspectWrites() {
        if (finding == null || nextSuspects.isEmpty()) return false;
        blameNextSuspects(finding.harm, finding.step);
        return true;
    }

    private void blameNextSuspects(Harm harm, long foundStep) {
        finding = new Finding(harm, nextSuspects, foundStep, false);
        nextSuspects.forEach(each -> markWorse(each, harm.describe()));
        nextSuspects = List.of();
        undoStep = NEVER;
    }

    private void noteUndo(long step) {
        undoStep = step;
        undoHasHelped = false;
        undoWasOfCanary = false;
        fromStep = step + 1;
        if (finding != null) finding = new Finding(finding.harm, finding.suspects, finding.step, false);
    }

    private void put(long number, BakedChange change) {
        changes.merge(number, change, BakedChange::continueAs);
        if (changes.size() <= CHANGES_MAX) return;
        long oldest = changes.entrySet().stream()
                .min(Comparator.comparing(each -> each.getValue().kind() != Kind.TUNING_STEP))
                .orElseThrow()
                .getKey();
        if (!Objects.requireNonNull(changes.remove(oldest)).judged())
            verdicts.put(oldest, BakeVerdict.notJudged("too many writes followed it"));
    }

    /** Returns whether a step has finished since the last {@link #check}. */
    public boolean isDue(long step) {
        return step > checkedStep;
    }

    /** Evaluates the steps that have finished. */
    public void check(TrafficLog log, Deaths deaths, Reaction reaction) {
        long now = log.step();
        checkedStep = now;
        List<Period> steps = log.readSince(fromStep);
        changes.replaceAll((number, each) -> isWorsening(each, log) ? each.markWorsened() : each);
        changes.values().stream()
                .filter(each -> each.excuse().isRepair())
                .forEach(each -> IncidentRule.acceptRepair(log, each.step()));
        if (finding != null) follow(finding, log, steps, deaths, reaction);
        else if (isBaking(now))
            findHarm(log, steps, deaths, reaction).ifPresent(found -> report(found, now, steps, reaction));
        if (finding != null) log.ignoreSince(reference.step());

        changes.replaceAll((number, each) -> each.judged() || now <= each.endStep() ? each : judge(number, each, log));
        // Harm that began in the time of a write takes up to two minutes to confirm.
        changes.values().removeIf(each -> now - HarmRule.LASTING_STEPS > each.endStep());
        if (!isBaking(now) && finding == null) {
            fromStep = NEVER;
            undoStep = NEVER;
        }
    }

    private static boolean isWorsening(BakedChange change, TrafficLog log) {
        return change.isBlameless()
                && log.step() >= change.step() + IncidentRule.REACTION_STEPS
                && IncidentRule.hasCollapsedWith(log, change.step());
    }

    /** A tuning step counts only beside a write in progress, which would otherwise be rolled back for the step's harm. */
    private boolean isBaking(long now) {
        boolean hasOpenWrite = changes.values().stream().anyMatch(BakedChange::isOpen);
        return changes.values().stream()
                .anyMatch(each -> !each.isOpen()
                        && now <= each.endStep() + 1
                        && (hasOpenWrite || each.kind() != Kind.TUNING_STEP));
    }

    /** Returns the harm to report. */
    private Optional<Sighting> findHarm(TrafficLog log, List<Period> steps, Deaths deaths, Reaction reaction) {
        return findEffect(log, steps, deaths, reaction)
                .filter(each -> !each.excuse().isIntended());
    }

    private Optional<Sighting> findEffect(TrafficLog log, List<Period> steps, Deaths deaths, Reaction reaction) {
        long last = log.step() - 1;
        if (deaths.harm != null) return Optional.of(new Sighting(deaths.harm, last, WriteExcuse.NONE));
        HarmRule rule = new HarmRule(reference, steps);
        return apply(rule, log, steps)
                .map(found -> Sighting.of(found, last))
                .map(found -> effects.examine(found, listExcuses(found, reaction), rule, log));
    }

    private List<WriteExcuse> listExcuses(Sighting found, Reaction reaction) {
        return Suspects.select(changes, found.onsetStep(), true, clearsEarlier(found.harm(), reaction), false)
                .writes()
                .stream()
                .map(each -> Objects.requireNonNull(changes.get(each)).excuse())
                .toList();
    }

    private static boolean clearsEarlier(Harm harm, Reaction reaction) {
        return reaction == Reaction.PROTECT && harm.isUndoable();
    }

    private Optional<Found> apply(HarmRule rule, TrafficLog log, List<Period> steps) {
        boolean isOverdue = isUndoOverdue(log.step());
        // An intended effect shows on some instances before the others.
        HarmRule ofInstances = hasIntendedWrite() ? rule.beyond(WriteExcuse.INTENDED) : rule;
        Optional<Found> remaining = isOverdue ? ofInstances.findOnInstances() : Optional.empty();
        return remaining
                .filter(each -> isLimited(each.harm(), steps) && mayOutlastUndo(each, log))
                .or(() -> rule.find(log.errors())
                        .filter(each -> undoStep == NEVER || isOverdue || hasCauseBesideUndo(each.harm(), steps))
                        .filter(each -> !isLeftToStage(each.harm(), steps)));
    }

    /** Single instances are judged only for an undo. A later write must not be blamed for one that is stopped. */
    private boolean mayOutlastUndo(Found found, TrafficLog log) {
        return finding != null
                || !hasWriteSinceUndo()
                || Sighting.of(found, log.step() - 1).onsetStep() <= undoStep + TrafficLog.MINUTE_STEPS;
    }

    /** The stage of a protected write judges its own canaries. Their harm says nothing about the writes before it. */
    private boolean isLeftToStage(Harm harm, List<Period> steps) {
        return finding == null
                && changes.values().stream().anyMatch(each -> each.kind() == Kind.ON_CANARY)
                && HarmSpread.movesAlone(harm, steps, reference);
    }

    /** Returns whether other instances serve requests. If none does, the application is harmed, and not some of its instances. */
    private static boolean isLimited(Harm harm, List<Period> steps) {
        PackedTable<Work> all = Period.sum(steps).instances();
        return all.names().stream()
                .anyMatch(each ->
                        !harm.instances().contains(each) && all.get(each).done() > 0);
    }

    private boolean isUndoOverdue(long now) {
        return undoStep != NEVER && now > undoStep + HarmRule.LASTING_STEPS;
    }

    private boolean hasIntendedWrite() {
        return changes.values().stream().anyMatch(each -> each.excuse().isIntended());
    }

    private boolean hasWriteSinceUndo() {
        return changes.values().stream().anyMatch(each -> each.isWrite() && each.step() >= undoStep);
    }

    /** The rollback of a canary was never meant to repair what a released write does to all instances. */
    private boolean hasCauseBesideUndo(Harm harm, List<Period> steps) {
        return hasWriteSinceUndo()
                || (undoWasOfCanary
                        && changes.values().stream().anyMatch(each -> each.kind() == Kind.RELEASED && !each.judged())
                        && RecoveryRule.isWidespread(harm, steps));
    }

    private void report(Sighting found, long now, List<Period> steps, Reaction reaction) {
        Harm harm = found.harm();
        // An application can recover while one of its many instances does not.
        boolean isOld = !undoHasHelped || !harm.instances().isEmpty();
        UndoRule rule = UndoRule.of(found, reference, steps);
        // A value that only a canary had is taken back during any outage, and says nothing about the other instances.
        boolean mayRemain =
                !undoWasOfCanary || rule.isConfined() || !harm.instances().isEmpty();
        boolean followsUndo = undoStep != NEVER && isOld && mayRemain && !hasCauseBesideUndo(harm, steps);
        Suspects recent = Suspects.select(
                changes,
                found.onsetStep(),
                harm.symptom() == Symptom.DIES,
                clearsEarlier(harm, reaction),
                RecoveryRule.isWidespread(harm, steps));
        SortedSet<Long> suspects =
                new TreeSet<>(finding == null || finding.harm.mayBeRetries() ? List.of() : finding.suspects);
        // The report of deaths names the write itself.
        boolean suspectsSteps =
                harm.symptom() != Symptom.DIES && !recent.tuningSteps().isEmpty();
        if (suspectsSteps) {
            suspects.addAll(recent.tuningSteps());
            nextSuspects = recent.writes();
        } else if (!recent.testedWrites().isEmpty()) nextSuspects = recent.testedWrites();
        if (!suspectsSteps || reaction == Reaction.REPORT || !recent.onlyStepsArePrompt())
            suspects.addAll(recent.writes());
        if (!undoneSuspects.containsAll(suspects)) suspects.removeAll(undoneSuspects);
        if (suspects.isEmpty() && !followsUndo) return;
        finding = new Finding(harm, List.copyOf(suspects), finding == null ? now : finding.step, followsUndo);
        undoRule = rule;
        mayBeIntended = WriteExcuse.INTENDED.mayCover(harm)
                && new HarmRule(reference, steps)
                        .beyond(WriteExcuse.INTENDED)
                        .find(new ErrorHistory())
                        .isEmpty();
        suspects.forEach(each -> markWorse(each, harm.describe()));
        if (followsUndo) markUndosFailed(harm);
        else undoStep = NEVER;
    }

    private void follow(Finding open, TrafficLog log, List<Period> steps, Deaths deaths, Reaction reaction) {
        long now = log.step();
        // Harm is found after a minute at the earliest. Older steps may be from before it.
        List<Period> sinceHarm = log.readSince(Math.max(fromStep, open.step - TrafficLog.MINUTE_STEPS));
        boolean recovered = open.harm.symptom() == Symptom.DIES
                ? deaths.harm == null
                        && deaths.hasInstances
                        && (steps.size() >= TrafficLog.MINUTE_STEPS || !log.isReporting())
                : RecoveryRule.hasRecovered(open.harm, sinceHarm, log);
        recovered = recovered && !RecoveryRule.showsSymptom(reference, steps);
        if (recovered || isExpired(open.harm, now - open.step) || isNowIntended(log, steps, deaths, reaction)) {
            hasRecovered = recovered;
            // An undo has helped while the other suspects stayed active.
            if (recovered && undoStep != NEVER && !undoWasOfCanary)
                changes.entrySet()
                        .removeIf(each ->
                                each.getValue().kind() == Kind.RELEASED && open.suspects.contains(each.getKey()));
            finding = null;
            undoneSuspects.clear();
            nextSuspects = List.of();
            fromStep = Math.max(fromStep, now - TrafficLog.MINUTE_STEPS);
            // The next write that causes these errors must be noticed too.
            if (recovered) log.errors().forgetSince(reference.step());
            undoHasHelped = true;
            return;
        }
        if (isUndoOverdue(now) && !open.outlastsUndo) {
            Harm harm =
                    findHarm(log, steps, deaths, reaction).map(Sighting::harm).orElse(null);
            // Without new evidence, the application may only be too quiet to show its recovery.
            if (harm == null && (open.harm.symptom() != Symptom.DIES || deaths.hasInstances)) return;
            if (harm != null && reaction != Reaction.REPORT && !nextSuspects.isEmpty()) {
                blameNextSuspects(harm, open.step);
                return;
            }
            finding = new Finding(harm == null ? open.harm : harm, open.suspects, open.step, true);
            markUndosFailed(finding.harm);
        } else if (isBaking(now) && (undoStep == NEVER || hasWriteSinceUndo())) {
            findHarm(log, steps, deaths, reaction)
                    .filter(each -> replaces(each, open, steps))
                    .ifPresent(each -> report(each, now, steps, reaction));
        }
    }

    /** Returns whether somebody has declared the harm of the open finding as intended. */
    private boolean isNowIntended(TrafficLog log, List<Period> steps, Deaths deaths, Reaction reaction) {
        return hasIntendedWrite()
                && findEffect(log, steps, deaths, reaction)
                        .filter(each -> each.excuse().isIntended())
                        .isPresent();
    }

    private boolean replaces(Sighting found, Finding open, List<Period> steps) {
        boolean hasNewSuspect = changes.entrySet().stream()
                .anyMatch(each -> each.getValue().worsened()
                        && each.getValue().step() <= found.onsetStep()
                        && found.onsetStep() < each.getValue().endStep()
                        && !open.suspects.contains(each.getKey()));
        // Late harm shows first on the former canary, which has had the value longest.
        boolean hasSpread = undoRule.isConfined()
                && found.harm().isUndoable()
                && !UndoRule.of(found, reference, steps).isConfined();
        return hasNewSuspect
                || hasSpread
                || found.harm().exceeds(open.harm)
                || (undoRule.isExcused() && !found.isExcused() && found.harm().isUndoable());
    }

    private void markUndosFailed(Harm harm) {
        for (long number : List.copyOf(changes.keySet()))
            if (Objects.requireNonNull(changes.get(number)).kind() == Kind.UNDO)
                markWorse(number, "not recovered: " + harm.describe());
    }

    private void markWorse(long number, String detail) {
        changes.computeIfPresent(number, (same, change) -> change.markJudged());
        verdicts.put(number, new BakeVerdict(BakeVerdict.Result.WORSE, detail));
    }

    private BakedChange judge(long number, BakedChange write, TrafficLog log) {
        verdicts.put(number, decideResult(write, log));
        return write.markJudged();
    }

    private BakeVerdict decideResult(BakedChange write, TrafficLog log) {
        if (finding != null) return BakeVerdict.notJudged("the application was already worse");
        if (reference.isTooShort() || write.step() < comparableFromStep)
            return BakeVerdict.notJudged(BakeVerdict.TOO_LITTLE_HISTORY);
        long first = Math.max(write.step() + 1, fromStep == NEVER ? 0 : fromStep);
        List<Period> steps = log.readSince(first);
        if (write.excuse().isRepair() && !write.excuse().isIntended())
            return IncidentRule.find(log).isPresent()
                    ? BakeVerdict.notJudged("the application was already failing, and still is")
                    : new QuietResult(reference, Period.takeNewest(steps, HarmRule.LASTING_STEPS), log)
                            .decide()
                            .withRemark("the application was failing before the write");
        return effects.explain(new QuietResult(reference, steps, log).decide());
    }

    /** Returns what the writes are compared with, for the next leader. */
    public ReferenceSummary summarizeReference() {
        return ReferenceSummary.of(reference);
    }

    /** Returns the undos and rollbacks that were followed by a recovery or by the harm of a later write, for the next leader. */
    public List<Long> listPastUndos() {
        long pendingStep = undoHasHelped ? NEVER : undoStep;
        return changes.entrySet().stream()
                .filter(each ->
                        each.getValue().kind() == Kind.UNDO && each.getValue().step() < pendingStep)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the step at which the reference ends. */
    public long referenceStep() {
        return reference.step();
    }

    /** Returns whether the application had enough requests to compare the writes with. */
    public boolean hasReference() {
        return reference.coversAnyKind();
    }

    /** Returns the harm that has not ended. */
    public Optional<Finding> finding() {
        return Optional.ofNullable(finding);
    }

    /** Returns the write that the automatic undo should take back for the finding, or why there is none. */
    public UndoChoice chooseUndo() {
        return chooseUndo(write -> false);
    }

    /** @param isSelective whether a write is meant for only some instances, so that harm to a single one fits it */
    public UndoChoice chooseUndo(LongPredicate isSelective) {
        return finding == null || finding.outlastsUndo
                ? UndoChoice.refuse("no write is a suspect")
                : undoRule.choose(finding.harm, finding.suspects, changes, isSelective);
    }

    /** Returns whether {@link WriteExcuse#INTENDED} would have covered the finding. */
    public boolean mayBeIntended() {
        return mayBeIntended;
    }

    /** Returns the recent writes that were made during an incident. */
    public List<Long> listRepairs() {
        return changes.entrySet().stream()
                .filter(each -> each.getValue().excuse().isRepair())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns whether the last finding ended with a recovery. Otherwise it has expired, or was declared as intended. */
    public boolean hasRecovered() {
        return hasRecovered;
    }

    /** Returns whether other instances than those before a write in this step serve most requests, as after a deployment. */
    public boolean areInstancesReplaced(TrafficLog log, long writeStep) {
        WorkKind kind = reference.usual().listKinds().stream().findFirst().orElse(WorkKind.REQUESTS);
        Period newest =
                Period.sum(log.readSince(log.step() - TrafficLog.MINUTE_STEPS)).select(kind);
        // A stored reference has only the busiest instances.
        Period usual = reference.usual().select(kind);
        SortedSet<String> known = new TreeSet<>(usual.instances().names());
        double usualShare = usual.total().all() == 0
                ? 1
                : usual.limitTo(known).total().all() / usual.total().all();
        // The reference is from before the first of the recent writes.
        List<Period> sinceBefore = log.readSince(writeStep - TrafficLog.MINUTE_STEPS);
        if (sinceBefore.size() > log.step() - writeStep)
            known.addAll(sinceBefore.get(0).instances().names());
        return 2 * newest.limitTo(known).total().all()
                        <= usualShare * newest.total().all()
                && newest.total().all() > 0;
    }

    /** Removes and returns the verdicts that have changed, by write. */
    public Map<Long, BakeVerdict> takeVerdicts() {
        Map<Long, BakeVerdict> changed = new LinkedHashMap<>(verdicts);
        verdicts.clear();
        return changed;
    }

    /** Returns whether a write or a tuning step is recent, in progress or a suspect. */
    public boolean concerns(long number) {
        return changes.containsKey(number)
                || nextSuspects.contains(number)
                || (finding != null && finding.suspects.contains(number));
    }

    public boolean isOver() {
        return finding == null && changes.values().stream().allMatch(each -> each.kind() == Kind.TUNING_STEP);
    }
}
