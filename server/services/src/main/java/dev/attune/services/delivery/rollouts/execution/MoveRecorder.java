package dev.attune.services.delivery.rollouts.execution;

import dev.attune.api.rollouts.IntentAdvice;
import dev.attune.api.rollouts.StageAssessment;
import dev.attune.config.audit.StopRecord;
import dev.attune.config.audit.StopRecord.Repetition;
import dev.attune.config.audit.TestRecord;
import dev.attune.config.audit.TestRecord.Outcome;
import dev.attune.config.audit.WriteResult;
import dev.attune.config.record.Excerpts;
import dev.attune.http.Json;
import dev.attune.model.kv.Operation;
import dev.attune.model.rollout.Judgement;
import dev.attune.model.rollout.StopCause;
import dev.attune.rollout.coordinate.Transition;
import dev.attune.rollout.plan.RolloutKind;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.StepCause;
import dev.attune.rollout.record.StoredReasons;
import dev.attune.rollout.record.TargetCause;
import dev.attune.rollout.rules.FleetTally;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.outcomes.WriteCourses;
import dev.attune.services.files.outcomes.WriteResults;
import dev.attune.services.write.stops.StoppedWrite;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Plans what one move of a rollout adds to the record of its write: a test that starts or ends, the stop, and the outcome. Not thread-safe; blocks. */
public final class MoveRecorder {
    private static final int CANARIES_MAX = 10;
    private static final int HARMED_MAX = 100;
    private static final int TESTS_MAX = 10;
    private static final int REASON_LENGTH_MAX = RolloutRecord.REASON_MAX / 2;

    private final StoreView view;
    private final Rollout rollout;
    private final RolloutRecord before;
    private final Transition.Move move;
    private final long write;
    private final WriteResult stored;
    // The last finding of the guards in the step that ends; null if they have none.
    private final @Nullable StageAssessment assessment;

    /** @param next the record of the move, whose reason may have gained advice */
    record Recorded(RolloutRecord next, List<Operation> writes) {}

    /** @param view must have the rollout's record, whose revision also guards the result of its write */
    MoveRecorder(StoreView view, Rollout rollout, Transition.Move move) {
        this.view = view;
        this.rollout = rollout;
        this.before = rollout.record();
        this.move = move;
        this.write = WriteResults.findWrite(view, before.environment(), before.number());
        this.stored = WriteResults.complete(view, write, before, WriteResults.NO_REPORTS);
        this.assessment = before.phase() != Phase.STAGE
                ? null
                : view.get(RolloutKeys.evidence(before.environment(), before.number(), before.step()))
                        .map(each -> Json.readLeniently(Json.tree(each.value()), StageAssessment.class))
                        .orElse(null);
    }

    /** @param by the caller whose command the move follows, if it follows one */
    Recorded plan(String by) {
        StopCause cause = move.cause();
        StopRecord stop = cause == null ? null : toStop(cause, by);
        RolloutRecord next = move.next();
        List<Operation> writes = new ArrayList<>();
        String reason = next.reason();
        if (cause != null && stop != null) {
            String advice = WriteCourses.findRepeatCommand(before.environment(), write, stop)
                    .orElse(null);
            if (advice != null) reason = Excerpts.truncate(StoredReasons.stripAdvice(reason), REASON_LENGTH_MAX);
            // One short test in an incident is too little evidence to hold against a pipeline.
            boolean isUnproven = before.isShortTest() && (cause == StopCause.GUARD || cause == StopCause.FAILURE);
            if (cause.blocksRetry() && !isUnproven)
                writes.addAll(
                        StoppedWrite.planRecords(view, next.withReason(reason), cause, listBlocked(stop), advice));
            if (advice != null) next = next.withReason(IntentAdvice.append(reason, advice));
        }
        List<TestRecord> tests = listTests(stop, Excerpts.truncate(reason, REASON_LENGTH_MAX));
        boolean ended = next.phase().isEnd();
        if (ended || stop != null || !tests.equals(stored.tests()))
            writes.add(WriteResults.of(next, ended ? FleetTally.of(rollout) : WriteResults.NO_REPORTS)
                    .with(tests, stop == null ? stored.stop() : stop)
                    .store(write));
        return new Recorded(next, writes);
    }

    /** Plans the result of a rollout that the write of an author ends at once. One that was rolling back keeps its stop. */
    public static Operation planReplaced(StoreView view, RolloutRecord ended, String author) {
        long write = WriteResults.findWrite(view, ended.environment(), ended.number());
        WriteResult result = WriteResults.complete(view, write, ended, WriteResults.NO_REPORTS);
        StopRecord stop = Objects.requireNonNullElse(result.stop(), StopRecord.of(StopCause.PERSON, author));
        List<TestRecord> tests = result.tests().stream()
                .map(each -> each.outcome() == Outcome.RUNNING
                        ? each.end(
                                Outcome.STOPPED,
                                stop,
                                ended.reason(),
                                ended.times().phaseMillis())
                        : each)
                .toList();
        return result.with(tests, stop).store(write);
    }

    /** Returns the applications whose edits must not be repeated; empty for all. The others of a protected write have done no harm. */
    private Set<String> listBlocked(StopRecord stop) {
        return before.kind() == RolloutKind.PROTECTED_WRITE && stop.harmed().size() < HARMED_MAX
                ? Set.copyOf(stop.harmed())
                : Set.of();
    }

    private StopRecord toStop(StopCause cause, String by) {
        return switch (cause) {
            case PERSON, CANCEL, OVERRIDE, SOURCE -> StopRecord.of(cause, by);
            case INCONCLUSIVE -> StopRecord.of(StopCause.INCONCLUSIVE, "");
            case REJECTION -> new StopRecord(StopCause.REJECTION, "", listFailed(), Repetition.NONE);
            case FAILURE -> blameInstances();
            case GUARD -> blameByGuards();
            case UNTESTED -> giveUp();
        };
    }

    private StopRecord blameInstances() {
        boolean retest = before.kind() == RolloutKind.PROTECTED_WRITE;
        return new StopRecord(StopCause.FAILURE, "", listFailed(), retest ? Repetition.RETEST : Repetition.NONE);
    }

    private StopRecord blameByGuards() {
        Optional<StageAssessment.Blame> blame = findBlame();
        // The verdict of an earlier version has only its sentence.
        String reason = move.next().reason();
        Repetition repetition = Repetition.NONE;
        if (blame.isPresent() || before.kind() == RolloutKind.PROTECTED_WRITE) repetition = Repetition.RETEST;
        if (blame.map(StageAssessment.Blame::mayBeIntended).orElseGet(() -> StoredReasons.advisesIntent(reason)))
            repetition = Repetition.INTENDED;
        return new StopRecord(StopCause.GUARD, "", listBlamed(), repetition);
    }

    /** The doubt stems from the failed test, if there was one. */
    private StopRecord giveUp() {
        List<String> harmed = stored.tests().stream()
                .filter(each -> each.outcome() == Outcome.FAILED)
                .map(TestRecord::harmed)
                .findFirst()
                .orElseGet(this::listBlamed);
        return new StopRecord(StopCause.UNTESTED, "", harmed, Repetition.RETEST);
    }

    private Optional<StageAssessment.Blame> findBlame() {
        return Optional.ofNullable(assessment).map(StageAssessment::blame);
    }

    private List<String> listBlamed() {
        return findBlame().map(each -> List.of(each.application())).orElse(List.of());
    }

    /** Returns the applications of the targets that have refused the release, or were lost with it. */
    private List<String> listFailed() {
        return rollout.targets().entrySet().stream()
                .filter(each -> hasFailed(each.getValue().progress()))
                .map(each -> each.getKey().application())
                .distinct()
                .limit(HARMED_MAX)
                .toList();
    }

    private boolean hasFailed(InstanceProgress progress) {
        if (!progress.dropped()) return progress.state().isRefusal();
        return progress.cause() == TargetCause.ENDED_ITSELF
                && progress.placement().canaryStops() > 0
                && progress.step() == before.step();
    }

    private List<TestRecord> listTests(@Nullable StopRecord stop, String reason) {
        RolloutRecord next = move.next();
        // A pause changes no cohort.
        if (next.phase() == Phase.STAGE && move.pointers().isEmpty()) return stored.tests();
        List<TestRecord> tests = new ArrayList<>(stored.tests());
        TestRecord running = tests.isEmpty() || tests.get(tests.size() - 1).outcome() != Outcome.RUNNING
                ? null
                : tests.remove(tests.size() - 1);
        int number = next.at().stage() + 1;
        long now = next.times().phaseMillis();
        boolean isTest = next.phase() == Phase.STAGE
                && !next.isWithdrawn()
                && (number == 1 || next.kind() == RolloutKind.PROTECTED_WRITE);
        boolean replacesCanary = isTest && running != null && running.number() == number;
        if (running != null && !replacesCanary) tests.add(end(running, stop, reason, now));
        if (isTest) {
            List<String> canaries = move.pointers().get(0).cohort().stream()
                    .limit(CANARIES_MAX)
                    .map(InstanceRef::toString)
                    .toList();
            tests.add(TestRecord.start(
                    number, canaries, running != null && replacesCanary ? running.startMillis() : now));
        }
        return tests.subList(Math.max(0, tests.size() - TESTS_MAX), tests.size());
    }

    private TestRecord end(TestRecord test, @Nullable StopRecord stop, String reason, long now) {
        if (stop != null) {
            boolean failed = Set.of(StopCause.GUARD, StopCause.FAILURE, StopCause.REJECTION)
                    .contains(stop.cause());
            return test.end(failed ? Outcome.FAILED : Outcome.STOPPED, stop, reason, now);
        }
        StepCause cause = move.next().cause();
        if (cause == StepCause.CANARY_IDLE) return test.end(Outcome.IDLE, null, reason, now);
        boolean passed = assessment != null && assessment.judgement().equals(Judgement.PASSED.name());
        if (cause != StepCause.TEST_FAILED)
            return test.end(
                    passed && cause != StepCause.NOT_JUDGED ? Outcome.PASSED : Outcome.NOT_JUDGED, null, reason, now);
        boolean lost = findBlame().isEmpty() && !listFailed().isEmpty();
        return test.end(Outcome.FAILED, lost ? blameInstances() : blameByGuards(), reason, now);
    }
}
