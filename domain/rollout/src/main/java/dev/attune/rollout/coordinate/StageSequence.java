package dev.attune.rollout.coordinate;

import dev.attune.model.rollout.Judgement;
import dev.attune.model.rollout.StopCause;
import dev.attune.rollout.plan.RolloutKind;
import dev.attune.rollout.plan.Stage;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.StepCause;
import dev.attune.rollout.record.Target;
import dev.attune.rollout.record.VerdictRecord;
import dev.attune.rollout.rules.FleetRules;
import dev.attune.rollout.rules.RolloutReasons;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The stages of one rollout at one moment. It decides when a stage has passed, and when it is inconclusive. */
final class StageSequence {
    private final Rollout rollout;
    private final RolloutRecord record;
    private final Strategy.Progressive plan;
    private final CoordinatorInput input;

    StageSequence(Rollout rollout, Strategy.Progressive plan, CoordinatorInput input) {
        this.rollout = rollout;
        this.record = rollout.record();
        this.plan = plan;
        this.input = input;
    }

    /** Returns the transition to the next stage, or to the switch after the last one. */
    Transition enterNext() {
        return enterNext("");
    }

    /** @param gap what the present stage could not test */
    private Transition enterNext(String gap) {
        int next = record.at().stage() + 1;
        String why = gap;
        if (rollout.listRemaining().isEmpty()) {
            if (next >= plan.stages().size()) why = Coordinator.UNCHECKED;
            else if (plan.stages().get(next).judged()) why = "the stage waits for an instance to connect";
        }
        Transition enter = Moves.enterStage(rollout, next, why, input.nowMillis());
        CanaryReplacement canaries = new CanaryReplacement(rollout, plan, input);
        return canaries.dropAbsent().or(() -> canaries.chooseCanaries(next)).orElse(enter);
    }

    /** Returns the transition that ends the stage, if it is over. Call it only when every canary has responded. */
    Optional<Transition> end() {
        if (record.paused()) return Optional.empty();
        Stage stage = plan.stages().get(record.at().stage());
        int number = record.at().stage() + 1;
        boolean overdue = input.elapsedMillis() >= stage.minimumMillis() + plan.verdictMillis();
        List<InstanceProgress> canaries = rollout.targets().entrySet().stream()
                .filter(each -> rollout.isCanary(each.getKey()))
                .map(each -> each.getValue().progress())
                .toList();
        // The release may have stopped the canaries, so an empty stage without guards does not pass either.
        if (canaries.isEmpty() && (stage.judged() || hasCanaryStopped()))
            return overdue
                    ? Optional.of(leaveUndecided("no instance is connected that could test stage " + number))
                    : Optional.empty();
        if (stage.judged() && canaries.stream().allMatch(InstanceProgress::abstains))
            return RolloutReasons.describeAbstentions(rollout)
                    .map(who -> leaveUndecided("no canary can test the release; " + who));
        if (record.kind() == RolloutKind.PROTECTED_WRITE) return endForWrite(overdue);
        Optional<String> untested = stage.judged() ? findUntested() : Optional.empty();
        if (untested.isPresent()) return untested.map(this::leaveUndecided);
        VerdictRecord verdict = input.verdict();
        if (verdict != null && verdict.at(record.step()) == Judgement.DOUBTFUL)
            return Optional.of(leaveUndecided("the guards cannot decide: " + verdict.reason()));
        if (verdict != null && verdict.at(record.step()) == Judgement.UNTESTED)
            return Optional.of(giveUp(verdict.detail()));
        if (input.elapsedMillis() < stage.minimumMillis() || isCanaryAway()) return Optional.empty();
        boolean passed = verdict != null && verdict.at(record.step()).passes();
        if (!passed && awaitsProtection(stage)) return Optional.empty();
        if (!stage.judged() || passed) return Optional.of(enterNext(describeUnjudged(passed)));
        if (!overdue) return Optional.empty();
        String cause = verdict != null && verdict.step() == record.step() ? verdict.reason() : "";
        return Optional.of(leaveUndecided(
                cause.isEmpty()
                        ? "no verdict on stage " + number + " in time"
                        : "no verdict on stage " + number + " in time: " + cause));
    }

    /** Returns what the guards of a protected first stage have left open; empty for any other stage. */
    private String describeUnjudged(boolean passed) {
        VerdictRecord verdict = input.verdict();
        if (verdict == null
                || verdict.step() != record.step()
                || !plan.mayBeProtected(record.at().stage())) return "";
        if (!passed)
            return VerdictRecord.describe(Judgement.NOT_JUDGED, "the release: its guards gave no verdict in time");
        return verdict.judgement() == Judgement.NOT_JUDGED ? verdict.reason() : "";
    }

    /** The guards of a protected first stage decide after twice its duration at the latest. A stage without guards has no verdict. */
    private boolean awaitsProtection(Stage stage) {
        VerdictRecord verdict = input.verdict();
        return plan.mayBeProtected(record.at().stage())
                && verdict != null
                && verdict.step() == record.step()
                && input.elapsedMillis() < 2 * stage.minimumMillis() + plan.applyMillis();
    }

    /** The verdict covers the time of the stage too, so that it can end at once without traffic. A key that needs a restart holds nothing up. */
    private Optional<Transition> endForWrite(boolean overdue) {
        if (isCanaryAway()) return Optional.empty();
        VerdictRecord verdict = input.verdict();
        if (verdict != null && verdict.at(record.step()).passes())
            return Optional.of(enterNext(verdict.judgement() == Judgement.NOT_JUDGED ? verdict.reason() : ""));
        return overdue ? Optional.of(leaveUndecided("its guards gave no verdict in time")) : Optional.empty();
    }

    private boolean hasCanaryStopped() {
        return rollout.targets().values().stream()
                .anyMatch(each -> each.progress().placement().canaryStops() > 0);
    }

    /** Pauses a stage that cannot be evaluated, so that an operator decides, unless the plan asks for something else (R10). */
    private Transition leaveUndecided(String why) {
        return switch (plan.undecided()) {
            case PAUSE -> new Transition.Move(record.withPaused(true, why), List.of(), false);
            case UNDO -> Moves.back(rollout, StopCause.INCONCLUSIVE, why, input.nowMillis());
            case PROCEED ->
                record.isSecondTest()
                        ? giveUp(why)
                        : enterNext(VerdictRecord.describe(Judgement.NOT_JUDGED, "the release: " + why));
        };
    }

    private Transition giveUp(String why) {
        return Moves.back(rollout, StopCause.UNTESTED, StepCause.UNTESTED.encode() + why, input.nowMillis());
    }

    /** Returns why metrics say nothing about the release: a canary still runs with an old value. */
    private Optional<String> findUntested() {
        for (Map.Entry<InstanceRef, Target> each : rollout.targets().entrySet()) {
            InstanceProgress progress = each.getValue().progress();
            if (!progress.abstains() && !progress.notInEffect().isEmpty())
                return Optional.of("the guards of stage " + (record.at().stage() + 1) + " cannot test this release: on "
                        + each.getKey() + ", " + progress.notInEffect());
        }
        return Optional.empty();
    }

    /** The release may have stopped a disconnected canary. The stage waits until the canary returns or counts as lost. */
    private boolean isCanaryAway() {
        for (InstanceRef each : input.absentMillis().keySet()) {
            Target target = rollout.targets().get(each);
            if (target != null && FleetRules.needsConnection(record, each, target.progress())) return true;
        }
        return false;
    }
}
