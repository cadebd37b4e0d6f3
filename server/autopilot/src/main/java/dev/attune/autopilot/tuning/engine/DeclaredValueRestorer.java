package dev.attune.autopilot.tuning.engine;

import dev.attune.autopilot.tuning.state.AppPolicies;
import dev.attune.autopilot.tuning.state.AppView;
import dev.attune.autopilot.tuning.state.DecisionEntry;
import dev.attune.autopilot.tuning.state.KeyChange;
import dev.attune.autopilot.tuning.state.LeaderTerm;
import dev.attune.autopilot.tuning.state.LoadedPolicy;
import dev.attune.autopilot.tuning.state.OutcomeEntry;
import dev.attune.autopilot.tuning.state.PolicyId;
import dev.attune.autopilot.tuning.state.PolicyState;
import dev.attune.autopilot.tuning.state.TargetFile;
import dev.attune.autopilot.tuning.state.TransactionBuilder;
import dev.attune.autopilot.tuning.state.TuneKeys;
import dev.attune.autopilot.tuning.state.TuningSnapshot;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.model.config.Coordinate;
import dev.attune.services.files.tuned.DeclaredValues;
import dev.attune.services.files.tuned.TuningRecord;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.Clearance;
import dev.attune.services.write.plan.PlannedWrites;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.decision.Mode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Returns a tuned key to its declared value when its policy no longer acts. A flag that a policy has turned off stays off, and a
 * paused policy keeps its value. Used for one iteration on the leader; blocks.
 */
public final class DeclaredValueRestorer {
    private static final Logger LOG = LoggerFactory.getLogger(DeclaredValueRestorer.class);

    private final TuningServices services;
    private final AppPolicies app;
    private final TuningSnapshot snapshot;
    private final AppView view;
    private final long now;

    public DeclaredValueRestorer(TuningServices services, AppPolicies app) {
        this.services = services;
        this.app = app;
        this.snapshot = app.snapshot();
        this.view = app.view();
        this.now = services.clock().millis();
    }

    /** Returns the policies that may have left a tuned value behind. */
    public List<PolicyId> listStopped() {
        return snapshot.states().entrySet().stream()
                .filter(each -> each.getKey().environment().equals(view.environment())
                        && each.getKey().application().equals(view.application()))
                .filter(each -> !each.getValue().climbs())
                .map(Map.Entry::getKey)
                .filter(id -> app.find(id.name()).map(app::canRun).orElse(true))
                .filter(id -> !describeStop(id).isEmpty())
                .toList();
    }

    /** Returns why a policy does not act; empty if it does, or if its value must stay. */
    private String describeStop(PolicyId id) {
        PolicyState state = snapshot.states().get(id);
        LoadedPolicy policy = app.find(id.name()).orElse(null);
        // Only the state of a deleted policy is left. It does not show whether a threshold turned a flag off.
        if (policy == null)
            return state != null
                            && app.isComplete()
                            && !state.remembered().goal().isEmpty()
                    ? "it was deleted"
                    : "";
        if (policy.spec().offValue().isPresent()) return "";
        if (policy.spec().mode().compareTo(Mode.APPROVE) < 0)
            return "its mode is " + policy.spec().mode().name().toLowerCase(Locale.ROOT);
        if (snapshot.isSwitchedOff(id, now)) return "a kill switch is set";
        return state == null || state.tripped().isEmpty() ? "" : "it has stopped";
    }

    /** Returns whether a key was restored. A freeze, a pin or a rollout of the key delays that. */
    boolean restore(PolicyId id, LeaderTerm leadership) {
        PolicyState state = snapshot.state(id).orElseThrow();
        DecisionEntry.Said last = state.last();
        if (last == null
                || state.moving() != null
                || !view.frozen(now).isEmpty()
                || !snapshot.pinned(id, last.key(), now).isEmpty()) return false;
        for (KeyChange change : listChanges(id))
            if (services.findHolder(view, change.file().file(), change.key()) == 0)
                return release(id, state, change, leadership);
        return false;
    }

    /** Returns the changes that would restore the key of a stopped policy, one for each file that has its value. */
    public List<KeyChange> listChanges(PolicyId id) {
        PolicyState state = snapshot.state(id).orElseThrow();
        DecisionEntry.Said last = state.last();
        if (last == null) return List.of();
        String key = last.key();
        List<KeyChange> changes = new ArrayList<>();
        for (Coordinate target : listFiles(id)) {
            String declared = DeclaredValues.findDeclared(services.reads(), target, key, state.expected());
            if (declared.equals(state.expected()) || hasActingPolicy(target, key)) continue;
            Optional<TargetFile> file = TargetFile.find(services.cachedPolicies(), view, target)
                    .filter(each -> each.setting(key).map(Setting::text).equals(Optional.of(state.expected())));
            if (file.isEmpty()) continue;
            String reason = id.name() + " returns " + key + " from " + state.expected() + " to the declared value "
                    + declared + ", as " + describeStop(id) + ".";
            changes.add(new KeyChange(List.of(state.number()), file.get(), key, state.expected(), declared, reason));
        }
        return changes;
    }

    private List<Coordinate> listFiles(PolicyId id) {
        return app.find(id.name())
                .map(each -> List.of(each.target()))
                .orElseGet(() -> TuningRecord.listFiles(services.reads(), view.environment(), view.application()));
    }

    private boolean hasActingPolicy(Coordinate file, String key) {
        return app.tuning().stream()
                .anyMatch(each -> each.target().equals(file)
                        && each.spec().keys().contains(key)
                        && describeStop(each.id()).isEmpty());
    }

    /** Needs no approval, like the rollback of a tuned change: people have released this value before. */
    private boolean release(PolicyId id, PolicyState state, KeyChange change, LeaderTerm leadership) {
        Coordinate file = change.file().file();
        ReleaseMetadata metadata =
                new ReleaseMetadata(id.principal(), change.message(), now, ReleaseMetadata.ANY_BASE).byPolicy();
        PlannedWrites plan = services.plan(new Batch(List.of(change.item()), metadata, Clearance.FULL), false);
        OutcomeEntry outcome = new OutcomeEntry(
                OutcomeEntry.What.REVERTED,
                now,
                id.principal(),
                change.reason(),
                plan.moves().get(0).after());
        TransactionBuilder transaction = new TransactionBuilder()
                .when(leadership.fence())
                .when(snapshot.unchanged(TuneKeys.state(id)))
                .when(snapshot.requireNoNewOverride(id, change.key()))
                .write(TuningRecord.planChange(
                        services.reads(),
                        file,
                        change.file().release(),
                        change.key(),
                        change.from(),
                        List.of(change.to())))
                .write(services.audit()
                        .record(id.principal(), "tune.revert", file + " " + change.key(), change.message()))
                .put(TuneKeys.outcome(id, state.number(), outcome.what()), outcome.encode())
                .put(
                        TuneKeys.state(id),
                        state.expecting(change.to())
                                .changed(change.key(), change.from(), change.to(), now)
                                .withLastGood(change.to())
                                .verifying(null)
                                .asking(null)
                                .encode());
        if (!services.reads().run(transaction.release(plan).txn()).succeeded()) return false;
        LOG.info(
                "event=tuned-value-restored policy={} key={} from={} to={}",
                id,
                change.key(),
                change.from(),
                change.to());
        return true;
    }
}
