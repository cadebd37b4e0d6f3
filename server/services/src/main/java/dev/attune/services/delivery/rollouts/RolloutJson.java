package dev.attune.services.delivery.rollouts;

import static dev.attune.api.ApiValues.emptyToNull;
import static dev.attune.api.ApiValues.positiveOrNull;
import static dev.attune.api.ApiValues.time;

import dev.attune.api.rollouts.ProtectedWrites;
import dev.attune.api.rollouts.RolloutInfo;
import dev.attune.api.rollouts.RolloutInstanceList;
import dev.attune.api.rollouts.RolloutResponse;
import dev.attune.api.rollouts.StageAssessment;
import dev.attune.http.memory.Reservation;
import dev.attune.rollout.plan.RestartPlan;
import dev.attune.rollout.plan.RolloutKind;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.plan.Stage;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.StepCause;
import dev.attune.rollout.record.StoredReasons;
import dev.attune.rollout.record.TargetCause;
import dev.attune.services.files.outcomes.WriteCourses;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts rollouts to the records of the REST API. */
public final class RolloutJson {
    // The entry of a file in a response, and its JSON.
    private static final int FILE_BYTES = 400;

    private RolloutJson() {}

    /** Returns the rollouts without their targets, after adding their size to the memory that is reserved for the response. */
    public static List<RolloutInfo> toInfos(Stream<RolloutRecord> records, Reservation held) {
        List<RolloutRecord> all = records.toList();
        held.require(held.bytes()
                + FILE_BYTES
                        * all.stream()
                                .mapToLong(each -> each.plan().files().size())
                                .sum());
        return all.stream().map(RolloutJson::record).toList();
    }

    /** Returns the rollout without its targets. */
    public static RolloutInfo record(RolloutRecord record) {
        return toInfo(record, record.targets(), record.reason());
    }

    private static RolloutInfo toInfo(RolloutRecord record, int targets, String reason) {
        RolloutPlan plan = record.plan();
        return new RolloutInfo(
                record.number(),
                record.environment(),
                new RolloutInfo.Progress(
                        record.phase().name(),
                        record.step(),
                        record.at().stage() + 1,
                        record.paused(),
                        record.phase().isEnd(),
                        reason,
                        record.cause() == StepCause.OTHER ? null : WriteCourses.toWord(record.cause()),
                        record.isWithdrawn() ? true : null,
                        record.isStopped() ? true : null),
                plan.author(),
                plan.message(),
                targets,
                time(record.times().createdMillis()),
                time(record.times().phaseMillis()),
                emptyToNull(plan.change()),
                toPlan(plan));
    }

    private static RolloutInfo.Plan toPlan(RolloutPlan plan) {
        var files = plan.files().stream()
                .map(each -> new RolloutInfo.Move(
                        each.file().application(),
                        each.file().cluster(),
                        each.file().file(),
                        each.before(),
                        each.after()))
                .toList();
        String name = toName(plan.strategy());
        RestartPlan restarts = plan.restarts();
        var restart = restarts.isRequested()
                ? new RolloutInfo.Restart(
                        restarts.batch(), restarts.timeoutMillis() / 1000.0, plan.kind() == RolloutKind.RESTART)
                : null;
        if (plan.strategy() instanceof Strategy.Atomic atomic)
            return new RolloutInfo.Plan(name, atomic.quorum().basisPoints() / 100.0, null, null, files, restart);
        if (plan.strategy() instanceof Strategy.Progressive progressive) {
            String undecided = switch (progressive.undecided()) {
                case PAUSE -> "hold";
                case UNDO -> "revert";
                case PROCEED -> ProtectedWrites.UNDECIDED;
            };
            var stages = progressive.stages().stream().map(RolloutJson::toStage).toList();
            return new RolloutInfo.Plan(name, null, undecided, stages, files, restart);
        }
        return new RolloutInfo.Plan(name, null, null, null, files, restart);
    }

    static String toName(Strategy strategy) {
        if (strategy instanceof Strategy.Atomic) return "atomic";
        if (strategy instanceof Strategy.Checked) return "checked";
        return strategy instanceof Strategy.Progressive ? "progressive" : "immediate";
    }

    private static RolloutInfo.Stage toStage(Stage stage) {
        return new RolloutInfo.Stage(
                positiveOrNull(stage.count()),
                stage.count() > 0 ? null : stage.basisPoints() / 100.0,
                stage.minimumMillis() / 1000.0,
                stage.judged());
    }

    /** Returns the rollout with the number of targets in each state. */
    public static RolloutResponse toResponse(Rollout rollout, DeliveredWrite write, List<StageAssessment> assessments) {
        Map<String, Integer> states = new LinkedHashMap<>();
        rollout.targets().values().stream()
                .map(each -> each.progress().state())
                .sorted()
                .forEach(state -> states.merge(state.name(), 1, Integer::sum));
        List<String> inactive = rollout.targets().values().stream()
                .map(each -> each.progress().notInEffect())
                .filter(each -> !each.isEmpty())
                .toList();
        // The targets of older rollouts are deleted, but their records retain the number.
        int targets = rollout.targets().isEmpty()
                ? rollout.record().targets()
                : rollout.targets().size();
        return new RolloutResponse(
                toInfo(rollout.record(), targets, findReason(rollout.record(), assessments)),
                positiveOrNull(write.number()),
                write.course(),
                states,
                inactive.isEmpty() ? null : new RolloutResponse.NotInEffect(inactive.size(), inactive.get(0)),
                emptyToNull(assessments),
                toRestarts(rollout),
                positiveOrNull((int) rollout.targets().values().stream()
                        .filter(each -> each.progress().cause().isOrderlyStop())
                        .count()),
                positiveOrNull((int) rollout.targets().values().stream()
                        .filter(each -> isUnconfirmed(each.progress()))
                        .count()));
    }

    private static boolean isUnconfirmed(InstanceProgress progress) {
        return progress.isNonVoter() && progress.state() == InstanceState.APPLIED;
    }

    /** A client that waits prints only the reason, so a stage whose guards cannot be evaluated says so there. */
    private static String findReason(RolloutRecord record, List<StageAssessment> assessments) {
        return assessments.stream()
                .filter(each -> each.step() == record.step() && !record.paused())
                .map(StageAssessment::reason)
                .filter(StoredReasons::isUnevaluated)
                .findFirst()
                .orElse(record.reason());
    }

    private static RolloutResponse.@Nullable Restarts toRestarts(Rollout rollout) {
        boolean requested = rollout.record().plan().restarts().isRequested();
        Map<String, Long> sizes = rollout.targets().keySet().stream()
                .collect(Collectors.groupingBy(InstanceRef::application, Collectors.counting()));
        int started = 0;
        List<String> restarting = new ArrayList<>();
        List<String> only = new ArrayList<>();
        for (var each : rollout.targets().entrySet()) {
            InstanceProgress progress = each.getValue().progress();
            if (progress.restarted()) started++;
            if (progress.state() == InstanceState.RESTARTING)
                restarting.add(each.getKey().toString());
            boolean due =
                    progress.state() == InstanceState.RESTARTING || progress.state() == InstanceState.RESTART_PENDING;
            if (due && sizes.getOrDefault(each.getKey().application(), 0L) == 1)
                only.add(each.getKey().toString());
        }
        return requested || started > 0 ? new RolloutResponse.Restarts(started, restarting, only) : null;
    }

    static RolloutInstanceList.Target toTarget(InstanceRef instance, InstanceProgress progress) {
        String applied = isUnconfirmed(progress) ? "delivered, but not confirmed" : "";
        return new RolloutInstanceList.Target(
                instance.application(),
                instance.id(),
                progress.state().name(),
                progress.state() == InstanceState.APPLIED ? applied : progress.reason(),
                progress.notInEffect(),
                progress.step(),
                time(progress.timeMillis()),
                progress.restarted() ? true : null,
                progress.cause().isOrderlyStop() ? true : null,
                progress.cause() == TargetCause.OTHER ? null : WriteCourses.toWord(progress.cause()));
    }
}
