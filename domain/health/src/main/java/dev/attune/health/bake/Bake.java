package dev.attune.health.bake;

import static dev.attune.health.bake.BakedChange.NEVER;

import dev.attune.health.bake.BakedChange.Kind;
import dev.attune.health.compare.Found;
import dev.attune.health.compare.Harm;
import dev.attune.health.work.PackedTable;
import dev.attune.health.work.Period;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.Work;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The bake time of one application. It lasts while one of its writes is recent, in progress or hidden by an incident, and while harm has not ended.
 * Writes and tuning steps are known by their numbers. Not thread-safe.
 */
public final class Bake {
    /** Five minutes. */
    public static final int DEFAULT_STEPS = 30;

    /** A write is watched for at least this long by a new leader, and after its incident has eased. */
    public static final int CONTINUED_STEPS = 18;

    private static final int LATE_STEPS = 3;
    private static final int DAY_STEPS = 24 * TrafficLog.HOUR_STEPS;

    private final RecentChanges changes = new RecentChanges();
    private final BakeReference past;
    private @Nullable Blame blame;
    private @Nullable Outage outage;
    // The last undo or rollback, until other harm is found.
    private @Nullable UndoCheck undo;
    private boolean hasRecovered;
    private boolean hasUnreached;
    // The undos whose outcome an earlier leader has seen.
    private List<Long> inheritedUndos = List.of();
    // Earlier steps are no evidence: they came before the first write, an undo or a recovery.
    private long fromStep = NEVER;
    private long checkedStep;
    private Alarm alarm = new Alarm(null, 0, List.of());
    // Since when harm has been waiting for more evidence.
    private long waitingStep = NEVER;

    /**
     * Harm that has not ended.
     *
     * @param suspects the write or the tuning steps that are blamed for it; empty if it only remains after an undo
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
     * @param write the newest of those writes
     */
    public record Deaths(@Nullable Harm harm, long write, boolean hasInstances) {
        public static final Deaths NONE = new Deaths(null, 0, true);
    }

    /**
     * What the guards of the team say.
     *
     * @param harm null unless one has begun to fire after a write
     * @param unsettled the names of those that are not known to be quiet
     */
    public record Alarm(@Nullable Harm harm, long onsetStep, List<String> unsettled) {}

    /**
     * Begins a bake time for a write in a recent step.
     *
     * @param stored what an earlier leader knew, for as long as the log is too short; null for nothing
     */
    public Bake(TrafficLog log, long step, @Nullable ReferenceSummary stored) {
        past = new BakeReference(log, step, stored);
    }

    /**
     * Continues the bake time of an earlier leader. The caller adds its writes again.
     *
     * @param pastUndos what {@link #listPastUndos} returned there
     */
    public static Bake resume(TrafficLog log, ReferenceSummary stored, List<Long> pastUndos) {
        Bake bake = new Bake(log, log.step(), stored);
        bake.past.reference = stored.toReference(bake.past.reference.stepSeconds());
        bake.inheritedUndos = List.copyOf(pastUndos);
        return bake;
    }

    /** Continues with the finding of an earlier leader. */
    public void adopt(Finding open, long step) {
        blame = new Blame(open, UndoRule.onlyIfSure(open.harm));
        fromStep = step;
    }

    /** Returns whether harm is too old to be reported. What is not an error may be meant, as a redirect can be, and ends sooner. */
    public static boolean isExpired(Harm harm, long ageSteps) {
        boolean isError = harm.symptom().compareTo(Symptom.FAILS) <= 0 && !harm.mayBeRetries();
        return ageSteps > (isError ? DAY_STEPS : TrafficLog.HOUR_STEPS);
    }

    /** Notes a write that some instances may use already. Its rollout judges it, but it is a suspect if another change is followed by harm. */
    public void begin(TrafficLog log, long write, long step, boolean isOnCanary) {
        begin(log, write, step, isOnCanary, WriteFacts.NONE);
    }

    /** Works like {@link #begin(TrafficLog, long, long, boolean)}, for a write of which more is known. */
    public void begin(TrafficLog log, long write, long step, boolean isOnCanary, WriteFacts facts) {
        admit(log, write, step, facts).enter(isOnCanary ? Kind.ON_CANARY : Kind.IN_PROGRESS, step, NEVER);
    }

    /** Starts the time of a write. */
    public void takeEffect(TrafficLog log, long write, long step, int steps, boolean isUndo) {
        takeEffect(log, write, step, steps, isUndo, WriteFacts.NONE);
    }

    /** Starts the time of a write of which more is known. */
    public void takeEffect(TrafficLog log, long write, long step, int steps, boolean isUndo, WriteFacts facts) {
        boolean isPast = inheritedUndos.contains(write);
        boolean undoes =
                isPast || (isUndo && (blame != null || !changes.values().isEmpty()));
        boolean wasKnown = changes.contains(write);
        BakedChange change = undoes ? changes.add(write) : admit(log, write, step, facts);
        change.enter(undoes ? Kind.UNDO : Kind.RELEASED, step, step + steps);
        changes.awaitVerdict(change, step + steps);
        if (undoes && !isPast) noteUndo(step, false);
        else fromStep = Math.min(fromStep, step + 1);
        if (outage == null || !change.isHidden) return;
        outage.noteWrite(step, past.reference);
        if (wasKnown && !change.mayHaveRepaired() && outage.hasEndedBefore(log, step))
            reveal(step, each -> each.equals(change));
    }

    /** Only the first look at the traffic counts, because the write itself can start an incident. */
    private BakedChange admit(TrafficLog log, long write, long step, WriteFacts facts) {
        boolean isNew = !changes.contains(write);
        Harm incident = isNew ? IncidentRule.findBefore(log, step).orElse(null) : null;
        boolean isRepair = incident != null || (isNew && facts.isRepair());
        // The reference of a repair shows the incident, which would hide the harm of the next write.
        if (outage != null && isNew && !isRepair && blame == null && step > past.reference.step()) {
            endOutage();
            past.replace(log, step);
        }
        if (blame == null) past.refresh(log, step, fromStep != NEVER || changes.has(BakedChange::isOpen));
        if (isRepair && outage == null) outage = new Outage(incident, log, step);
        BakedChange change = changes.add(write);
        change.facts = facts;
        change.isRepair |= isRepair;
        change.isHidden |= isRepair;
        return change;
    }

    /** Notes the step of a tuning policy. It gets no verdict, but it can be a suspect. */
    public void noteTuningStep(long number, long step) {
        changes.add(number).enter(Kind.TUNING_STEP, step, step + CONTINUED_STEPS);
        fromStep = Math.min(fromStep, step + 1);
    }

    /** Notes that a write in progress was rolled back. It gets a verdict only if the application does not recover. */
    public void rollBack(long write, long step, int steps) {
        BakedChange change = changes.add(write);
        boolean wasOnCanary = change.kind == Kind.ON_CANARY;
        change.enter(Kind.UNDO, step, step + steps);
        change.isHidden = false;
        if (blame != null) blame.withdraw(write);
        if (!inheritedUndos.contains(write)) noteUndo(step, wasOnCanary);
    }

    /** Forgets a write that no instance has used. */
    public void refuse(long write) {
        changes.values().removeIf(each -> each.number == write);
    }

    /** Ends the time of a write that has been undone. It is no suspect for later harm. */
    public void withdraw(long write) {
        if (blame != null) blame.withdraw(write);
        changes.drop(write, "it was undone before its bake time ended");
    }

    /** Notes that the finding's tuning steps were taken back. If the harm lasts, the writes before it become the suspects. */
    public void takeStepsBack(long step) {
        changes.list(each -> each.kind == Kind.TUNING_STEP).forEach(this::withdraw);
        noteUndo(step, false);
    }

    /** Blames the next suspect, in place of tuning steps. Returns false if there is none. */
    public boolean suspectWrites() {
        return blame != null && blameNext(blame, blame.finding().harm);
    }

    private boolean blameNext(Blame open, Harm harm) {
        if (!open.moveOn(harm)) return false;
        changes.markWorse(open.finding().suspects, harm.describe());
        undo = null;
        return true;
    }

    private void noteUndo(long step, boolean isOfCanary) {
        undo = new UndoCheck(step, isOfCanary);
        fromStep = step + 1;
        if (blame != null) blame.update(blame.finding().harm, false);
    }

    /** Returns whether a step has finished since the last {@link #check}. */
    public boolean isDue(long step) {
        return step > checkedStep;
    }

    /** Takes the state of the team's guards, for the next {@link #check}. */
    public void noteAlarm(Alarm present) {
        alarm = present;
    }

    /** Sets whether an undo may leave some instances with the value. Harm that outlasts it then clears no write. */
    public void noteUnreached(boolean present) {
        hasUnreached = present;
    }

    /** Evaluates the steps that have finished. */
    public void check(TrafficLog log, Deaths deaths) {
        long now = log.step();
        checkedStep = now;
        if (now - TrafficLog.MINUTE_STEPS > waitingStep) waitingStep = NEVER;
        changes.values().forEach(each -> each.observe(log, past.reference));
        if (outage != null) follow(outage, log);
        List<Period> steps = log.readSince(fromStep);
        if (blame != null) follow(blame, log, steps, deaths);
        else if (isBaking(now)) findHarm(log, steps, deaths).ifPresent(found -> report(found, now, steps));
        if (blame != null) log.ignoreSince(past.reference.step());

        for (BakedChange each : changes.values())
            if (now > each.verdictStep) changes.decide(each.number, decideResult(each, log));
        // Harm that began in the time of a write takes up to two minutes to confirm.
        changes.values()
                .removeIf(each ->
                        each.hasEnded(now - HarmRule.LASTING_STEPS) && (blame == null || !blame.concerns(each.number)));
        if (!isBaking(now) && blame == null) {
            fromStep = NEVER;
            undo = null;
        }
    }

    /** Makes suspects of the writes whose harm an incident can no longer hide. Harm that a repair has only lessened is still the incident's. */
    private void follow(Outage open, TrafficLog log) {
        long now = log.step();
        for (BakedChange each : changes.values()) if (each.isRepair) IncidentRule.acceptRepair(log, each.step);
        switch (open.follow(log, past.reference)) {
            case ENDS -> {
                reveal(now, each -> each.isHidden);
                endOutage();
            }
            case EASES -> reveal(now, each -> each.isRepair && !each.hasEnded(now) && !each.mayHaveRepaired());
            case LASTS -> {
                Predicate<BakedChange> mayHaveHarmed = each -> each.isHidden
                        && each.mayHaveRepaired()
                        && (each.facts.test() == WriteFacts.Test.NOT_JUDGED || open.leavesOneRoute(log));
                if (changes.has(mayHaveHarmed)) reveal(now, mayHaveHarmed);
                else if (open.isExpired(now)) endOutage();
            }
        }
    }

    private void reveal(long now, Predicate<BakedChange> selected) {
        for (BakedChange each : changes.values())
            if (each.kind == Kind.RELEASED && selected.test(each)) each.reveal(now);
        past.reference = past.reference.withoutIncident();
        if (blame == null) fromStep = now;
    }

    private void endOutage() {
        outage = null;
        changes.values().forEach(each -> each.isHidden = false);
    }

    private boolean isBaking(long now) {
        return waitingStep != NEVER || changes.isBaking(now);
    }

    /** Returns the harm to report. */
    private Optional<Sighting> findHarm(TrafficLog log, List<Period> steps, Deaths deaths) {
        return findEffect(log, steps, deaths).filter(each -> !each.excuse().isIntended());
    }

    private Optional<Sighting> findEffect(TrafficLog log, List<Period> steps, Deaths deaths) {
        long last = log.step() - 1;
        if (deaths.harm != null)
            return Optional.of(Sighting.of(deaths.harm, last).naming(deaths.write));
        HarmRule rule = new HarmRule(past.reference, steps);
        Optional<Sighting> ofAll = apply(rule, log, steps)
                .map(found -> Sighting.of(found, last))
                .map(found -> past.effects.examine(found, changes.listExcuses(found), rule, log));
        Optional<Sighting> own = findRelapse(log)
                .map(relapse -> ofAll.map(each -> each.naming(relapse.write())).orElse(relapse))
                .or(() -> ofAll);
        return own.filter(each -> each.harm().isUndoable()).or(this::findAlarm).or(() -> own);
    }

    /** Nobody knows what a guard measures, so any excuse of a write covers it. */
    private Optional<Sighting> findAlarm() {
        if (alarm.harm == null) return Optional.empty();
        WriteExcuse excuse = changes.listExcuses(Sighting.of(alarm.harm, alarm.onsetStep)).stream()
                .max(Comparator.naturalOrder())
                .orElse(WriteExcuse.NONE);
        return Optional.of(new Sighting(alarm.harm, alarm.onsetStep, excuse, 0));
    }

    private Optional<Sighting> findRelapse(TrafficLog log) {
        if (changes.has(each -> each.kind == Kind.ON_CANARY)) return Optional.empty();
        return changes.values().stream()
                .filter(each -> each.kind == Kind.RELEASED)
                .flatMap(each ->
                        Relapse.find(each, past.reference, log, log.readSince(Math.max(fromStep, each.step + 1)))
                                .stream())
                .filter(found -> isLikeliest(found, log))
                .findFirst();
    }

    /** A failed test puts a write before the newer ones, undone or not, only while the harm stays on its canary. */
    private boolean isLikeliest(Sighting relapse, TrafficLog log) {
        Period recent = Period.sum(log.readSince(log.step() - TrafficLog.MINUTE_STEPS));
        boolean isOwn = relapse.harm().symptom() == Symptom.NEW_ERROR
                || HarmSpread.isConfined(relapse.harm(), recent, past.reference.usual());
        if (!isOwn && blame != null && !blame.concerns(relapse.write())) return false;
        return changes.rank(isOwn ? relapse : relapse.naming(0)).stream()
                .limit(1)
                .anyMatch(each -> each.number == relapse.write());
    }

    private Optional<Found> apply(HarmRule rule, TrafficLog log, List<Period> steps) {
        UndoCheck last = undo;
        boolean isOverdue = last != null && last.isOverdue(log.step());
        // An intended effect shows on some instances before the others.
        HarmRule ofInstances = changes.hasIntendedWrite() ? rule.beyond(WriteExcuse.INTENDED) : rule;
        Optional<Found> remaining = isOverdue ? ofInstances.findOnInstances() : Optional.empty();
        return remaining
                .filter(each -> isLimited(each.harm(), steps) && mayOutlastUndo(each, log))
                .or(() -> rule.find(log.errors())
                        .filter(each -> last == null || isOverdue || hasCauseBesideUndo(last, each.harm(), steps))
                        .filter(each -> !isLeftToStage(each.harm(), steps)));
    }

    /** Single instances are judged only for an undo. A later write must not be blamed for one that is stopped. */
    private boolean mayOutlastUndo(Found found, TrafficLog log) {
        return blame != null
                || undo == null
                || !changes.hasWriteSince(undo.step)
                || Sighting.of(found, log.step() - 1).onsetStep() <= undo.step + TrafficLog.MINUTE_STEPS;
    }

    /** The stage of a protected write judges its own canaries. Their harm says nothing about the writes before it. */
    private boolean isLeftToStage(Harm harm, List<Period> steps) {
        return blame == null
                && changes.has(each -> each.kind == Kind.ON_CANARY)
                && HarmSpread.movesAlone(harm, steps, past.reference);
    }

    /** Returns whether other instances serve requests. If none does, the application is harmed, and not some of its instances. */
    private static boolean isLimited(Harm harm, List<Period> steps) {
        PackedTable<Work> all = Period.sum(steps).instances();
        return all.names().stream()
                .anyMatch(each ->
                        !harm.instances().contains(each) && all.get(each).done() > 0);
    }

    /** The rollback of a canary was never meant to repair what a released write does to all instances. */
    private boolean hasCauseBesideUndo(UndoCheck last, Harm harm, List<Period> steps) {
        return changes.hasWriteSince(last.step)
                || (last.isOfCanary
                        && changes.has(each -> each.kind == Kind.RELEASED && each.verdictStep != NEVER)
                        && harm.isUndoable()
                        && !HarmSpread.isConfined(
                                harm, Period.sumNewest(steps, TrafficLog.MINUTE_STEPS), past.reference.usual()));
    }

    /**
     * Returns whether more evidence is about to come. The harm may grow or end with a write that has just been made. And lesser harm that began well
     * after a write had passed its test is more likely a short outage, so it must fill the whole two minutes.
     */
    private boolean awaitsEvidence(Sighting found, List<BakedChange> ranked, long now) {
        waitingStep = Math.min(waitingStep, now);
        long onset = found.onsetStep();
        boolean hasNewer = changes.has(each -> each.isWrite()
                && each.kind != Kind.ON_CANARY
                && each.trend == null
                && each.step > Math.max(onset, now - TrafficLog.MINUTE_STEPS));
        boolean isLate = !found.harm().sure()
                && found.write() == 0
                && ranked.stream()
                        .limit(1)
                        .anyMatch(each -> each.facts.test() == WriteFacts.Test.PASSED && !each.isPrompt(onset));
        return now < waitingStep + (hasNewer ? TrafficLog.MINUTE_STEPS : isLate ? LATE_STEPS : 0);
    }

    private void report(Sighting found, long now, List<Period> steps) {
        List<BakedChange> ranked = changes.rank(found);
        if (awaitsEvidence(found, ranked, now)) return;
        waitingStep = NEVER;
        Harm harm = found.harm();
        UndoRule rule = UndoRule.of(found, past.reference, steps);
        // An application can recover while one of its many instances does not. And a value that only a canary had is
        // taken back during any outage, and says nothing about the other instances.
        boolean followsUndo = undo != null
                && harm.kind().isOwn()
                && (!undo.hasRecovered || !harm.instances().isEmpty())
                && (!undo.isOfCanary || rule.isLimited())
                && !hasCauseBesideUndo(undo, harm, steps);
        if (followsUndo && rule.isLimited()) ranked = List.of();
        if (blame == null && ranked.isEmpty() && !followsUndo) return;
        if (blame == null) blame = new Blame(new Finding(harm, List.of(), now, false), rule);
        else clearIfInVain(blame, false);
        blame.accuse(ranked, rule);
        List<Long> accused = blame.listAccused();
        blame.update(harm, followsUndo || (accused.isEmpty() && blame.finding().outlastsUndo));
        changes.markWorse(accused, harm.describe());
        if (followsUndo) markUndosFailed(harm);
        else if (!accused.isEmpty()) undo = null;
    }

    private void follow(Blame open, TrafficLog log, List<Period> steps, Deaths deaths) {
        long now = log.step();
        Finding finding = open.finding();
        if (undo != null) undo.observe(finding.harm, log, past.reference);
        // Harm is found after a minute at the earliest. Older steps may be from before it.
        List<Period> sinceHarm = log.readSince(Math.max(fromStep, finding.step - TrafficLog.MINUTE_STEPS));
        boolean recovered = switch (finding.harm.symptom()) {
            case DIES ->
                deaths.harm == null
                        && deaths.hasInstances
                        && (steps.size() >= TrafficLog.MINUTE_STEPS || !log.isReporting());
            case GUARD -> !alarm.unsettled.contains(finding.harm.subject());
            default -> RecoveryRule.hasRecovered(finding.harm, sinceHarm, log);
        };
        recovered = recovered && !RecoveryRule.showsSymptom(past.reference, steps);
        if (recovered || isExpired(finding.harm, now - finding.step) || isNowIntended(log, steps, deaths)) {
            end(open, log, recovered);
        } else if (undo != null && undo.isOverdue(now) && !finding.outlastsUndo) {
            checkUndo(open, findHarm(log, steps, deaths).orElse(null), now, steps, deaths);
        } else if (isBaking(now) && (undo == null || changes.hasWriteSince(undo.step))) {
            findHarm(log, steps, deaths)
                    .filter(each -> replaces(each, open, steps))
                    .ifPresent(each -> report(each, now, steps));
        }
    }

    private void end(Blame open, TrafficLog log, boolean recovered) {
        hasRecovered = recovered;
        if (recovered) {
            clearIfInVain(open, false);
            // The undo of another write has helped while the suspects stayed.
            if (undo != null && !undo.isOfCanary)
                changes.values()
                        .removeIf(each -> each.kind == Kind.RELEASED
                                && open.finding().suspects.contains(each.number));
            // The next write that causes these errors must be noticed too.
            log.errors().forgetSince(past.reference.step());
        }
        if (undo != null) undo.hasRecovered = true;
        blame = null;
        fromStep = Math.max(fromStep, log.step() - TrafficLog.MINUTE_STEPS);
    }

    /** Decides what it means that the application has not recovered two minutes after an undo. */
    private void checkUndo(Blame open, @Nullable Sighting found, long now, List<Period> steps, Deaths deaths) {
        // Without new evidence, the application may only be too quiet to show its recovery.
        if (found == null && (open.finding().harm.symptom() != Symptom.DIES || deaths.hasInstances)) return;
        if (found != null && !UndoRule.of(found, past.reference, steps).isLimited()) {
            clearIfInVain(open, true);
            if (open.hasNewSuspect(changes.rank(found))) {
                report(found, now, steps);
                return;
            }
            if (open.listAccused().isEmpty() && blameNext(open, found.harm())) return;
        }
        open.update(found == null ? open.finding().harm : found.harm(), true);
        markUndosFailed(open.finding().harm);
    }

    /** A later write may hide what the undo has done, if it came at the same time or has made the application worse. */
    private void clearIfInVain(Blame open, boolean harmRemains) {
        UndoCheck last = undo;
        if (last == null || hasUnreached || !last.wasInVain(harmRemains)) return;
        if (changes.has(each -> each.kind == Kind.RELEASED
                && each.step > open.rule().found().onsetStep()
                && (each.trend == Trend.WORSE
                        || Math.abs(each.step - last.step) < Trend.countSteps(past.reference.stepsPerReport()))))
            return;
        open.clearUndone().forEach(each -> changes.decide(each, BakeVerdict.CLEARED));
    }

    /** Returns whether somebody has declared the harm of the open finding as intended. */
    private boolean isNowIntended(TrafficLog log, List<Period> steps, Deaths deaths) {
        return changes.hasIntendedWrite()
                && findEffect(log, steps, deaths)
                        .filter(each -> each.excuse().isIntended())
                        .isPresent();
    }

    private boolean replaces(Sighting found, Blame open, List<Period> steps) {
        UndoRule before = open.rule();
        UndoRule rule = UndoRule.of(found, past.reference, steps);
        // Late harm shows first on the former canary, which has had the value longest.
        boolean hasSpread = before.isConfined() && !rule.isConfined();
        return (!rule.isLimited() && open.hasNewSuspect(changes.rank(found)))
                || found.harm().exceeds(open.finding().harm)
                || (found.write() != 0 && before.found().write() == 0)
                || (found.harm().isUndoable() && (hasSpread || (before.found().isExcused() && !found.isExcused())));
    }

    private void markUndosFailed(Harm harm) {
        changes.markWorse(changes.list(each -> each.kind == Kind.UNDO), "not recovered: " + harm.describe());
    }

    private BakeVerdict decideResult(BakedChange write, TrafficLog log) {
        if (blame != null) return BakeVerdict.notJudged("the application was already worse");
        if (!past.isFitFor(write.step)) return BakeVerdict.notJudged(BakeVerdict.TOO_LITTLE_HISTORY);
        if (write.isRepair && !write.facts.excuse().isIntended())
            return IncidentRule.find(log).isPresent()
                    ? BakeVerdict.notJudged("the application was already failing, and still is")
                    : new QuietResult(past.reference, log.readSince(log.step() - HarmRule.LASTING_STEPS), log)
                            .decide()
                            .withRemark("the application was failing before the write");
        List<Period> steps = log.readSince(Math.max(write.step + 1, fromStep == NEVER ? 0 : fromStep));
        return past.effects.explain(new QuietResult(past.reference, steps, log).decide());
    }

    /** Returns what the writes are compared with. */
    public BakeReference past() {
        return past;
    }

    /** Returns the undos and rollbacks that were followed by a recovery or by the harm of a later write, for the next leader. */
    public List<Long> listPastUndos() {
        long pendingStep = undo == null || undo.hasRecovered ? NEVER : undo.step;
        return changes.list(each -> each.kind == Kind.UNDO && each.step < pendingStep);
    }

    /** Returns the harm that has not ended. */
    public Optional<Finding> finding() {
        return Optional.ofNullable(blame).map(Blame::finding);
    }

    /** Returns the recent writes that are in effect and that the finding does not blame, oldest first. */
    public List<Long> listOthers() {
        return changes.list(each ->
                each.isWrite() && (blame == null || !blame.finding().suspects.contains(each.number)));
    }

    /** Returns the write that the automatic undo should take back for the finding, or why there is none. */
    public UndoChoice chooseUndo() {
        return chooseUndo(write -> false);
    }

    /** @param isSelective whether a write is meant for only some instances, so that harm to a single one fits it */
    public UndoChoice chooseUndo(LongPredicate isSelective) {
        if (blame == null || blame.finding().outlastsUndo || blame.listAccused().isEmpty())
            return UndoChoice.refuse("no write is a suspect");
        long write = blame.listAccused().getLast();
        return blame.rule().choose(write, changes.get(write), isSelective.test(write));
    }

    /** Returns whether {@link WriteExcuse#INTENDED} would have covered the finding. */
    public boolean mayBeIntended() {
        return blame != null && blame.rule().mayBeIntended();
    }

    /** Returns the recent writes that were made during an incident. */
    public List<Long> listRepairs() {
        return changes.list(each -> each.isRepair);
    }

    /** Returns whether the last finding ended with a recovery. Otherwise it has expired, or was declared as intended. */
    public boolean hasRecovered() {
        return hasRecovered;
    }

    /** Removes and returns the verdicts that have changed, by write. */
    public Map<Long, BakeVerdict> takeVerdicts() {
        return changes.takeVerdicts();
    }

    /** Returns whether a write or a tuning step is recent, in progress or a suspect. */
    public boolean concerns(long number) {
        return changes.contains(number) || (blame != null && blame.concerns(number));
    }

    public boolean isOver() {
        return blame == null && !changes.has(each -> each.kind != Kind.TUNING_STEP);
    }
}
