package dev.attune.services.delivery.rollouts.execution;

import dev.attune.rollout.coordinate.InstanceChange;
import dev.attune.rollout.coordinate.Transition;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.rules.RolloutReasons;
import dev.attune.services.base.audit.WriteLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the steps of rollouts, and the outcomes of writes. A leader may see only some of them, so each line says who changed what. */
public final class RolloutLog {
    private static final Logger LOG = LoggerFactory.getLogger(RolloutLog.class);

    private RolloutLog() {}

    /** Logs what became of an ordinary write. */
    public static void logWrite(String outcome, RolloutPlan plan, String reason) {
        WriteLog.log(outcome, plan.author(), nameFiles(plan), reason);
    }

    /** Logs the outcome of the write that a rollout has delivered, whether the coordinator or an urgent write has ended it. */
    static void logEnd(RolloutRecord ended) {
        if (!ended.kind().isWrite()) return;
        String outcome = switch (ended.phase()) {
            case COMMITTED -> "applied";
            case ABORTED -> "refused";
            default -> "rolled-back";
        };
        logWrite(outcome, ended.plan(), RolloutReasons.join("rollout " + ended.number(), ended.reason()));
    }

    static void logMove(RolloutRecord before, RolloutRecord next) {
        LOG.info(
                "event=rollout-moved environment={} rollout={} from={} to={} step={} targets={} paused={} author={} files={} reason=\"{}\"",
                next.environment(),
                next.number(),
                before.phase(),
                next.phase(),
                next.step(),
                next.targets(),
                next.paused(),
                next.plan().author(),
                nameFiles(next.plan()),
                next.reason().replace('"', '\''));
    }

    /** Logs the restarts that begin, and the instances that the rollout goes on without. */
    static void logMark(RolloutRecord record, Transition.Mark mark) {
        for (InstanceChange each : mark.changes()) {
            boolean dropped = each.next().dropped();
            if (!dropped && each.next().state() != InstanceState.RESTARTING) continue;
            LOG.info(
                    "event=instance-{} environment={} rollout={} instance={} reason=\"{}\"",
                    dropped ? "dropped" : "restarting",
                    record.environment(),
                    record.number(),
                    each.instance(),
                    each.next().reason().replace('"', '\''));
        }
    }

    private static String nameFiles(RolloutPlan plan) {
        return WriteLog.nameFiles(plan.files().stream().map(FileMove::file));
    }
}
