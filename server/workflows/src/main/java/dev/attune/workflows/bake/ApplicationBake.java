package dev.attune.workflows.bake;

import dev.attune.api.rollouts.IntentAdvice;
import dev.attune.config.audit.TestRecord;
import dev.attune.config.audit.WriteResult;
import dev.attune.config.instance.CrashReport;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.record.Excerpts;
import dev.attune.config.settings.BakeSettings;
import dev.attune.health.bake.Bake;
import dev.attune.health.bake.BakeVerdict;
import dev.attune.health.bake.ReferenceSummary;
import dev.attune.health.bake.UndoChoice;
import dev.attune.health.bake.WriteExcuse;
import dev.attune.health.bake.WriteFacts;
import dev.attune.health.compare.Harm;
import dev.attune.health.work.TrafficLog;
import dev.attune.model.config.FlagSources;
import dev.attune.services.base.audit.BakeRecord;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.rules.RuleChecker;
import dev.attune.services.instances.OpenCrashes;
import dev.attune.services.instances.bake.HarmReport;
import dev.attune.signals.series.Steps;
import dev.attune.workflows.history.TracedWrite;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Connects the {@link Bake} of one application to its writes, its report of deaths and its stored results. Not thread-safe; blocks. */
final class ApplicationBake {
    // A version that arrived this shortly before the write may still be spreading.
    private static final int DEPLOYMENT_STEPS = 12;

    // The harm of a flag that changed this shortly before a write cannot be told from the write's.
    private static final int FLAG_STEPS = 3;

    private static final int REACTION_LENGTH_MAX = 160;

    private final InstanceScope application;
    private final BakeContext context;
    private final Steps steps;
    private final Bake bake;
    private final HarmReporter reporter;
    private final BakedGuards guards;
    private final Map<Long, TracedWrite> writes = new LinkedHashMap<>();
    private final Map<Long, Long> untilMillis = new HashMap<>();
    // The first tuning step after each write.
    private final Map<Long, TracedWrite> reactions = new HashMap<>();
    private final Map<Long, Update> deferred = new LinkedHashMap<>();
    private final @Nullable BakeCheckpoint inherited;
    private @Nullable BakeCheckpoint stored;
    private boolean hasHadInstances;

    /** An outcome that the metrics do not show yet. */
    private record Update(TracedWrite write, WriteResult result, BakeSettings settings, long dueMillis) {}

    private ApplicationBake(
            InstanceScope application, BakeContext context, Bake bake, @Nullable BakeCheckpoint inherited) {
        this.application = application;
        this.context = context;
        this.steps = context.traffic().steps();
        this.bake = bake;
        this.reporter = new HarmReporter(application, context);
        this.guards = new BakedGuards(application, context.traffic());
        this.inherited = inherited;
        this.stored = inherited;
    }

    /**
     * Begins a bake time for a recent write.
     *
     * @param earlier what an earlier leader knew of the application; null for nothing
     */
    static ApplicationBake begin(
            InstanceScope application,
            BakeContext context,
            long writeMillis,
            @Nullable ReferenceSummary earlier,
            long nowMillis) {
        long step = context.traffic().steps().at(Math.min(nowMillis, writeMillis));
        Bake bake = context.traffic().read(application, nowMillis, log -> new Bake(log, step, earlier));
        return new ApplicationBake(application, context, bake, null);
    }

    /** Continues the bake time of an earlier leader. The caller passes its writes to {@link #update} again. */
    static ApplicationBake resume(
            InstanceScope application, BakeContext context, BakeCheckpoint checkpoint, long nowMillis) {
        Bake bake = context.traffic()
                .read(
                        application,
                        nowMillis,
                        log -> Bake.resume(log, checkpoint.reference(), checkpoint.pastRepairs()));
        return new ApplicationBake(application, context, bake, checkpoint);
    }

    /** Continues with the finding of an earlier leader. */
    void adopt(HarmReport open, List<TracedWrite> suspects, long nowMillis) {
        bake.adopt(
                new Bake.Finding(
                        open.harm(),
                        suspects.stream().map(TracedWrite::revision).toList(),
                        steps.at(open.foundMillis()),
                        open.state() == HarmReport.State.NOT_RECOVERED),
                steps.at(nowMillis));
        reporter.adopt(open);
        suspects.forEach(each -> writes.put(each.revision(), each));
    }

    boolean concerns(TracedWrite write) {
        return bake.concerns(write.revision());
    }

    /** Takes the outcome of a write or a tuning step that the application uses. */
    void update(StoreView view, TracedWrite write, WriteResult result, BakeSettings settings, long nowMillis) {
        long number = write.revision();
        long atMillis = Math.max(write.timeMillis(), result.timeMillis());
        long delayMillis = context.traffic().readDelayMillis(application);
        // Late metrics go on showing a value that is gone, which must count neither as lasting harm nor as a test.
        boolean isDeferred = delayMillis > 0 && (concerns(write) || write.isUndo(view));
        if (isDeferred) atMillis += delayMillis;
        if (isDeferred && atMillis > nowMillis) {
            deferred.put(number, new Update(write, result, settings, atMillis));
            return;
        }
        deferred.remove(number);
        long step = steps.at(Math.min(nowMillis, atMillis));
        writes.put(number, write);
        if (write.isTuningStep()) {
            if (result.outcome() != WriteResult.Outcome.RELEASED) return;
            bake.noteTuningStep(number, step);
            untilMillis.keySet().forEach(each -> reactions.putIfAbsent(each, write));
            return;
        }
        int usual = Steps.DEFAULT.count(TimeUnit.SECONDS.toMillis(settings.seconds()))
                + (isDeferred ? 0 : (int) (delayMillis / steps.millis()));
        int length = (int) Math.max(usual, measureContinuation(write, result, step));
        untilMillis.put(number, (step + length + 1) * steps.millis());
        WriteFacts facts = readFacts(view, write, result);
        switch (result.outcome()) {
            case IN_PROGRESS -> {
                boolean isOnCanary = write.isOnCanary(view);
                changeBake(nowMillis, log -> bake.begin(log, number, step, isOnCanary, facts));
            }
            case REFUSED -> bake.refuse(number);
            case ROLLED_BACK -> bake.rollBack(number, step, length);
            case RELEASED -> {
                boolean isUndo = write.isUndo(view);
                changeBake(nowMillis, log -> bake.takeEffect(log, number, step, length, isUndo, facts));
                if (isUndo) withdrawUndone(view);
            }
        }
    }

    private WriteFacts readFacts(StoreView view, TracedWrite write, WriteResult result) {
        WriteExcuse excuse = WriteExcuse.NONE;
        if (write.isIntended()) excuse = WriteExcuse.INTENDED;
        // Only an undo needs to know the switches, which are expensive to find.
        else if (undoesHarm(view) && write.turnsOff(view)) excuse = WriteExcuse.SWITCH_OFF;
        boolean isRepair = write.isRepairOf(application.application())
                || (inherited != null && inherited.hasRepair(write.revision()));
        List<TestRecord> tests = result.tests();
        WriteFacts.Test last = tests.isEmpty()
                ? WriteFacts.Test.NONE
                : tests.getLast().outcome() == TestRecord.Outcome.PASSED
                        ? WriteFacts.Test.PASSED
                        : WriteFacts.Test.NOT_JUDGED;
        return new WriteFacts(
                excuse,
                isRepair,
                last,
                tests.stream()
                        .flatMap(each -> toFailure(each).stream())
                        .findFirst()
                        .orElse(null),
                isRepair && !tests.isEmpty()
                        ? new WriteFacts.Release(
                                listCanaries(tests.getLast()),
                                (double) tests.getLast().endMillis() / steps.millis())
                        : null);
    }

    private List<String> listCanaries(TestRecord test) {
        String prefix = application.application() + "/";
        return test.canaries().stream()
                .filter(each -> each.startsWith(prefix))
                .map(each -> each.substring(prefix.length()))
                .toList();
    }

    /** Returns empty unless a test has failed in this application. */
    private Optional<WriteFacts.Failure> toFailure(TestRecord test) {
        List<String> canaries = listCanaries(test);
        boolean isOwn =
                !canaries.isEmpty() && (test.harmed().isEmpty() || test.harmed().contains(application.application()));
        return test.outcome() == TestRecord.Outcome.FAILED && isOwn
                ? Optional.of(
                        new WriteFacts.Failure(canaries, steps.at(test.startMillis()), steps.at(test.endMillis())))
                : Optional.empty();
    }

    /** Returns the least length of a write's time, which is 0 unless it took effect under an earlier leader. */
    private long measureContinuation(TracedWrite write, WriteResult result, long step) {
        long since = context.traffic().sinceMillis();
        return Math.max(write.timeMillis(), result.timeMillis()) < since
                ? steps.at(since) + Bake.CONTINUED_STEPS - step
                : 0;
    }

    private void withdrawUndone(StoreView view) {
        reporter.noteUndo();
        writes.forEach((number, write) -> write.findUndoer(view).ifPresent(any -> bake.withdraw(number)));
    }

    private <T> T readTraffic(long nowMillis, Function<TrafficLog, T> reader) {
        return context.traffic().read(application, nowMillis, reader);
    }

    private void changeBake(long nowMillis, Consumer<TrafficLog> change) {
        readTraffic(nowMillis, log -> {
            change.accept(log);
            return bake;
        });
    }

    boolean hasReference() {
        return bake.past().hasWork();
    }

    /** Evaluates the steps that have finished. It may undo a write. */
    void check(StoreView view, boolean hasInstances, long nowMillis) {
        hasHadInstances |= hasInstances;
        for (Update each : List.copyOf(deferred.values()))
            if (each.dueMillis <= nowMillis) update(view, each.write, each.result, each.settings, nowMillis);
        if (bake.isDue(steps.at(nowMillis))) {

            Bake.Deaths deaths = readDeaths(view, hasInstances, nowMillis);
            bake.noteUnreached(context.traffic().countRefreshing(application) > 0);
            bake.noteAlarm(guards.check(view, writes.values(), nowMillis));
            changeBake(nowMillis, log -> bake.check(log, deaths));
        }
        bake.finding()
                .filter(reporter::isNew)
                .ifPresent(
                        found -> reporter.setRemark((describeRepair(found) + react(view, found, nowMillis)).strip()));
    }

    /** An undo is urgent, and would replace a write of its file whose outcome is open. It leaves a stage alone. */
    private boolean isRepairInProgress(StoreView view) {
        return bake.listRepairs().stream()
                .flatMap(each -> Stream.ofNullable(writes.get(each)))
                .anyMatch(each ->
                        each.readResult(view).outcome() == WriteResult.Outcome.IN_PROGRESS && !each.isOnCanary(view));
    }

    private String describeRepair(Bake.Finding found) {
        return found.suspects().stream()
                .filter(bake.listRepairs()::contains)
                .findFirst()
                .map(each -> "It was already failing before write " + each + ". ")
                .orElse("");
    }

    private boolean undoesHarm(StoreView view) {
        return RuleChecker.readSettings(view, application.environment()).undoesHarm();
    }

    private Bake.Deaths readDeaths(StoreView view, boolean hasInstances, long nowMillis) {
        CrashReport crash = view.get(CrashReport.key(application))
                .map(each -> CrashReport.decode(each.value()))
                .orElse(null);
        if (crash == null) return Bake.Deaths.NONE;
        hasHadInstances = true;
        long write = writes.values().stream()
                .filter(each -> crash.offersUndo() && crash.times().contains(each.timeMillis()))
                .mapToLong(TracedWrite::revision)
                .max()
                .orElse(0);
        boolean isOpen = write > 0 && OpenCrashes.isOpen(view.store(), crash, nowMillis, hasInstances);
        return new Bake.Deaths(
                isOpen
                        ? Harm.ofDeaths(
                                crash.died(), crash.instances(), crash.times().size() == 1 && !crash.restarted())
                        : null,
                write,
                hasInstances);
    }

    /** Undoes the suspect if the environment wants that, and returns what a reader of the report should know. */
    private String react(StoreView view, Bake.Finding found, long nowMillis) {
        List<TracedWrite> suspects = listWrites(found.suspects());
        if (!found.outlastsUndo()
                && suspects.stream().allMatch(each -> each.findUndoer(view).isPresent())) return "";
        long firstStep = steps.at(findFirstMillis(suspects, nowMillis));
        Optional<String> deployment = findDeployment(suspects, nowMillis)
                .map(each -> "There was also a deployment: " + each + ".")
                .or(() -> Optional.of("Most of its instances were also replaced.")
                        .filter(any ->
                                readTraffic(nowMillis, log -> bake.past().areInstancesReplaced(log, firstStep))));
        if (found.outlastsUndo() || !undoesHarm(view)) return deployment.orElse("");
        String reason = application.application() + " got worse after it";
        Optional<String> objection;
        if (suspects.stream().anyMatch(each -> !isAffectedBy(each))) {
            objection = Optional.of("the application has no connected instance, so it may not have the value");
        } else if (suspects.stream().anyMatch(TracedWrite::isTuningStep)) {
            if (takeStepsBack(view, suspects, reason, nowMillis)) return "";
            if (bake.suspectWrites()) return react(view, bake.finding().orElseThrow(), nowMillis);
            objection = Optional.of("the tuning step could not be undone");
        } else {
            objection = undo(view, deployment.isPresent(), reason);
        }
        return objection
                .map(each ->
                        ("Nothing was undone automatically, because " + each + ". " + deployment.orElse("")).strip())
                .orElse("");
    }

    /** Returns why nothing was undone. */
    private Optional<String> undo(StoreView view, boolean deployed, String reason) {
        UndoChoice choice = bake.chooseUndo(number -> Stream.ofNullable(writes.get(number))
                .anyMatch(each -> each.files().get(0).changesOnlyRule()));
        if (choice.write().isEmpty()) return Optional.of(choice.objection());
        TracedWrite write = Objects.requireNonNull(writes.get(choice.write().getAsLong()));
        boolean followsRepair = bake.listRepairs().stream().anyMatch(each -> each > write.revision());
        Optional<String> objection = AutomaticUndo.findObjection(view, write, deployed)
                .or(() -> findDoubtOfFlags(view, write))
                .or(() -> Optional.of("a repair is still being delivered").filter(any -> isRepairInProgress(view)))
                .or(() -> context.undo().run(write, reason, followsRepair));
        if (objection.isEmpty()) {
            AutomaticUndo.limitStops(view, write, application.application());
            if (bake.mayBeIntended()) reporter.offerRepetition(write.revision());
        }
        return objection;
    }

    /** Clients of OFREP and flagd are known only by their tokens. */
    private Optional<String> findDoubtOfFlags(StoreView view, TracedWrite write) {
        FileUsers users = new FileUsers(view, application.environment());
        String name = application.application();
        if (write.files().stream().noneMatch(each -> users.surelyUses(name, each.file()))
                && write.files().stream().anyMatch(each -> users.uses(name, each.file())))
            return Optional.of("it may not read these flags: other applications have the same token");
        return users.mayHaveNewFlags(name, write.timeMillis() - steps.times(FLAG_STEPS))
                ? Optional.of("it may read flags that have changed too (see: attune history "
                        + application.environment() + "/" + FlagSources.SHARED_APPLICATION + ")")
                : Optional.empty();
    }

    /** Anybody who may report can claim harm. That alone must not undo the files of other applications. */
    private boolean isAffectedBy(TracedWrite write) {
        return hasHadInstances
                || write.files().stream()
                        .allMatch(each -> each.file().application().equals(application.application()));
    }

    /** A step is cheaper to take back than a person's write, so any reported harm is enough. */
    private boolean takeStepsBack(StoreView view, List<TracedWrite> suspects, String reason, long nowMillis) {
        List<TracedWrite> tuningSteps =
                suspects.stream().filter(TracedWrite::isTuningStep).toList();
        boolean hasReverted = false;
        for (TracedWrite each : tuningSteps) hasReverted |= context.undo().takeBack(view, each, reason);
        if (!hasReverted) return false;
        tuningSteps.forEach(each -> reporter.noteRevert(each.revision()));
        reactions.values().removeAll(tuningSteps);
        bake.takeStepsBack(steps.at(nowMillis));
        return true;
    }

    private List<TracedWrite> listWrites(List<Long> numbers) {
        return numbers.stream()
                .flatMap(each -> Stream.ofNullable(writes.get(each)))
                .toList();
    }

    private Optional<String> findDeployment(List<TracedWrite> beside, long nowMillis) {
        if (inherited != null
                && !inherited.deployment().isEmpty()
                && beside.stream().anyMatch(each -> inherited.writes().contains(each.revision())))
            return Optional.of(inherited.deployment());
        long since = findFirstMillis(beside, nowMillis) - steps.times(DEPLOYMENT_STEPS);
        return context.traffic().findDeployment(application, since);
    }

    private static long findFirstMillis(List<TracedWrite> recent, long nowMillis) {
        return recent.stream().mapToLong(TracedWrite::timeMillis).min().orElse(nowMillis);
    }

    /** Stores what has changed. */
    void publish(StoreView view, long nowMillis) {
        Map<Long, BakeVerdict> verdicts = bake.takeVerdicts();
        verdicts.forEach((number, verdict) -> {
            if (verdict.equals(BakeVerdict.CLEARED)) reporter.clear(number);
        });
        bake.finding()
                .ifPresentOrElse(
                        found -> reporter.publish(
                                view, found, listWrites(found.suspects()), listWrites(bake.listOthers()), nowMillis),
                        () -> reporter.end(bake.hasRecovered()));

        boolean reports = bake.past().hasWork()
                || !guards.isEmpty()
                || readTraffic(nowMillis, TrafficLog::isReporting)
                || context.traffic().findGap(application, nowMillis, nowMillis).isPresent();
        verdicts.forEach((number, verdict) -> {
            TracedWrite write = writes.get(number);
            // An application that reports nothing is followed only for its deaths.
            if (verdict.result() == BakeVerdict.Result.BAKING && !reports) untilMillis.remove(number);
            else if (write != null && verdict.equals(BakeVerdict.CLEARED)) storeCleared(view, write);
            else if ((write == null || !write.isTuningStep())
                    && (untilMillis.containsKey(number) || verdict.result() == BakeVerdict.Result.WORSE))
                storeResult(
                        view,
                        number,
                        write == null ? verdict : guards.complete(number, requireTraffic(verdict, write, nowMillis)));
        });
        writes.keySet().removeIf(each -> !bake.concerns(each));
        untilMillis.keySet().retainAll(writes.keySet());
        reactions.keySet().retainAll(writes.keySet());
        if (!bake.isOver()) storeCheckpoint(nowMillis);
    }

    private void storeCleared(StoreView view, TracedWrite write) {
        if (write.isTuningStep()) return;
        BakeVerdict shown = BakeVerdict.CLEARED;
        if (write.findUndoer(view).filter(AutomaticUndo.AUTHOR::equals).isPresent()) {
            shown = BakeVerdict.notJudged(IntentAdvice.append(
                    shown.detail(), IntentAdvice.retestWrite(application.environment(), write.revision())));
            context.clear().accept(write);
        }
        storeResult(view, write.revision(), shown);
    }

    /** Harm may have gone unseen while Prometheus could not be read. */
    private BakeVerdict requireTraffic(BakeVerdict verdict, TracedWrite write, long nowMillis) {
        if (verdict.result() == BakeVerdict.Result.BAKING || verdict.result() == BakeVerdict.Result.WORSE)
            return verdict;
        return context.traffic()
                .findGap(application, write.timeMillis(), nowMillis)
                .map(reason -> new BakeVerdict(BakeVerdict.Result.NOT_JUDGED, reason))
                .orElse(verdict);
    }

    private void storeResult(StoreView view, long write, BakeVerdict verdict) {
        TracedWrite reaction = verdict.result() == BakeVerdict.Result.BAKING ? null : reactions.get(write);
        BakeVerdict shown = reaction == null ? verdict : verdict.withRemark(describeReaction(view, reaction));
        if (verdict.result() == BakeVerdict.Result.WORSE && reporter.offersRepetition(write))
            shown = new BakeVerdict(
                    shown.result(),
                    IntentAdvice.append(shown.detail(), IntentAdvice.repeatWrite(application.environment(), write)));
        context.store()
                .accept(new BakeRecord(application.application(), shown, untilMillis.getOrDefault(write, 0L))
                        .store(write));
    }

    /** A policy that turns a feature off can end the harm before it is reported. */
    private static String describeReaction(StoreView view, TracedWrite step) {
        String keys = String.join(", ", step.listKeys(view, any -> true).first());
        return Excerpts.truncate("after it, " + step.readAuthor(view) + " changed " + keys, REACTION_LENGTH_MAX);
    }

    private void storeCheckpoint(long nowMillis) {
        String deployment =
                findDeployment(List.copyOf(writes.values()), nowMillis).orElse("");
        List<Long> pastUndos = bake.listPastUndos();
        BakeCheckpoint before = stored;
        if (before != null
                && before.reference().step() == bake.past().step()
                && before.writes().containsAll(writes.keySet())
                && before.pastRepairs().containsAll(pastUndos)
                && (deployment.isEmpty() || !before.deployment().isEmpty())) return;
        stored = new BakeCheckpoint(
                bake.past().summarize(), List.copyOf(writes.keySet()), pastUndos, bake.listRepairs(), deployment);
        context.store().accept(stored.store(application));
    }

    boolean isOver() {
        return bake.isOver() && deferred.isEmpty();
    }
}
