package dev.attune.autopilot.tuning.engine;

import dev.attune.autopilot.tuning.state.AppPolicies;
import dev.attune.autopilot.tuning.state.LeaderTerm;
import dev.attune.autopilot.tuning.state.LoadedPolicy;
import dev.attune.autopilot.tuning.state.TargetFile;
import dev.attune.autopilot.tuning.state.TransactionBuilder;
import dev.attune.autopilot.tuning.state.TuneKeys;
import dev.attune.config.release.RolloutLock;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Operation;
import dev.attune.services.files.policies.ManualOverride;
import dev.attune.services.files.tuned.DeclaredValues;
import dev.attune.services.files.tuned.PinnedValues;
import dev.attune.tuning.control.Setting;
import java.util.Optional;

/** Ends the pins whose values have been replaced, and gives a pin without a value the current one. Runs on the leader; blocks. */
record PinKeeper(TuningServices services, LeaderTerm leadership, AppPolicies app) {
    /** Returns whether a pin was changed, which outdates the snapshot. */
    boolean update() {
        for (LoadedPolicy policy : app.tuning())
            for (String key : policy.spec().keys()) if (update(policy, key)) return true;
        return false;
    }

    private boolean update(LoadedPolicy policy, String key) {
        Coordinate file = policy.target();
        Bytes stored = TuneKeys.pin(file.environment(), file.application(), key);
        ManualOverride pin = app.snapshot()
                .find(stored)
                .map(each -> ManualOverride.decode(each.value()))
                .orElse(null);
        if (pin == null || !pin.holds(services.clock().millis())) return false;
        String value = findSettledValue(file, key).orElse(null);
        if (value == null) return false;

        TransactionBuilder transaction = new TransactionBuilder()
                .when(leadership.fence())
                .when(app.snapshot().unchanged(stored));
        if (pin.pinned() == null) {
            transaction.put(stored, pin.holding(file, value).encode());
        } else {
            if (!pin.pinned().isIn(file) || holds(pin, file, key, value)) return false;
            transaction
                    .write(Operation.Delete.of(stored))
                    .write(services.audit()
                            .record(
                                    policy.id().principal(),
                                    "tune.unpin",
                                    file.environment() + "/" + file.application() + " " + key,
                                    "the pinned value was replaced"));
        }
        return services.reads().run(transaction.txn()).succeeded();
    }

    /** The automatic pin also ends if its write is undone, although the tuned value is the same. */
    private boolean holds(ManualOverride pin, Coordinate file, String key, String value) {
        boolean undone = pin.followsWrite() && DeclaredValues.isRestored(services.reads(), file, key);
        return !undone && new PinnedValues(services.reads(), services.clock()::millis).holds(pin, file, key, value);
    }

    /** Returns nothing while a write or a rollout may still change the value. */
    private Optional<String> findSettledValue(Coordinate file, String key) {
        boolean open = app.view()
                .present(file)
                .filter(pointer -> pointer.locks().stream().anyMatch(RolloutLock::isOfWrite))
                .isPresent();
        if (open || services.findHolder(app.view(), file, key) != 0) return Optional.empty();
        return TargetFile.find(services.cachedPolicies(), app.view(), file)
                .flatMap(each -> each.setting(key))
                .map(Setting::text);
    }
}
