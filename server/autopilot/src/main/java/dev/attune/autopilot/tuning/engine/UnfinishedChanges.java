package dev.attune.autopilot.tuning.engine;

import dev.attune.autopilot.tuning.state.AppPolicies;
import dev.attune.autopilot.tuning.state.LeaderTerm;
import dev.attune.autopilot.tuning.state.PolicyId;
import dev.attune.autopilot.tuning.state.PolicyState;
import dev.attune.autopilot.tuning.state.TransactionBuilder;
import dev.attune.autopilot.tuning.state.TuneKeys;
import dev.attune.rollout.coordinate.RolloutControl;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.services.base.keyspace.ReadLevel;

/**
 * Closes the changes that no policy can finish, because they would keep other policies waiting: those of a policy that cannot run, and a stored
 * hill climbing trial, which would lock its file for good. Runs on the leader; blocks.
 */
record UnfinishedChanges(TuningServices services, LeaderTerm leadership, AppPolicies app) {
    void close(PolicyId id, PolicyState state) {
        PolicyState.Moving moving = state.moving();
        boolean trial = moving != null && moving.trial() != null;
        boolean open = moving != null || state.verifying() != null || state.asked() != null;
        if (!trial
                && !(open
                        && app.find(id.name()).filter(each -> !app.canRun(each)).isPresent())) return;

        PolicyState closed = state.moving(null).verifying(null).asking(null);
        if (moving != null) {
            Phase phase = services.reads()
                    .one(RolloutKeys.record(id.environment(), moving.rollout()), ReadLevel.STALE)
                    .map(each -> RolloutRecordCodec.decodeRecord(each.value()).phase())
                    .orElse(null);
            if (phase != null && !phase.isEnd()) {
                if (trial && !phase.isUndo() && phase != Phase.DO_COMMIT) abort(id, moving);
                return;
            }
            if (phase == Phase.COMMITTED) closed = closed.expecting(moving.to());
        }
        services.reads()
                .run(new TransactionBuilder()
                        .when(leadership.fence())
                        .when(app.snapshot().unchanged(TuneKeys.state(id)))
                        .put(TuneKeys.state(id), closed.encode())
                        .txn());
    }

    private void abort(PolicyId id, PolicyState.Moving trial) {
        services.rollouts()
                .command(
                        id.environment(),
                        trial.rollout(),
                        new RolloutControl(RolloutControl.Kind.ABORT, id.principal(), "hill climbing was removed"));
    }
}
