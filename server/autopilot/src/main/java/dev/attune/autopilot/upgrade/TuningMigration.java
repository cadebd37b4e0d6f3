package dev.attune.autopilot.upgrade;

import dev.attune.autopilot.tuning.engine.DeclaredValueRestorer;
import dev.attune.autopilot.tuning.engine.TuningServices;
import dev.attune.autopilot.tuning.state.AppPolicies;
import dev.attune.autopilot.tuning.state.LoadedPolicy;
import dev.attune.autopilot.tuning.state.PolicyId;
import dev.attune.autopilot.tuning.state.PolicyState;
import dev.attune.autopilot.tuning.state.TuneKeys;
import dev.attune.autopilot.tuning.state.TuningSnapshot;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.problems.ProblemScope;
import dev.attune.services.files.policies.InstanceReader;
import dev.attune.services.files.policies.ManualOverride;
import dev.attune.services.node.upgrade.Migration;
import dev.attune.services.node.upgrade.MigrationStep;
import dev.attune.services.node.upgrade.UpgradeNote;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pauses the policies that would begin to act, or to act more widely, and pins the tuned values that would return to their declared ones. It
 * rewrites no policy file, because the next deployment would revert that.
 */
public record TuningMigration(TuningServices services) implements MigrationStep {
    private static final Logger LOG = LoggerFactory.getLogger(TuningMigration.class);

    /** The first level at which a stopped policy returned its key to the declared value. */
    private static final int RESTORING_LEVEL = 3;

    @Override
    public void run(Migration migration) {
        TuningSnapshot snapshot = TuningSnapshot.read(services.reads(), ReadLevel.LINEARIZABLE);
        for (List<Coordinate> sources : snapshot.sources().values())
            try {
                AppPolicies app = AppPolicies.read(
                        services.reads(), InstanceReader.NONE, services.cachedPolicies(), snapshot, sources);
                for (LoadedPolicy each : app.tuning()) pause(migration, app, each);
                if (migration.level() < RESTORING_LEVEL) pinStoppedValues(migration, app);
            } catch (RuntimeException e) {
                if (e instanceof AttuneException known
                        && (known.code() == ErrorCode.CONFLICT || known.code().retry() != ErrorCode.Retry.NEVER))
                    throw e;
                reportUnread(migration, sources.get(0), e);
            }
    }

    private void pause(Migration migration, AppPolicies app, LoadedPolicy policy) {
        List<String> reasons = new PauseReasons(services, app, policy).list(migration.level());
        if (reasons.isEmpty()) return;
        PolicyId id = policy.id();
        store(
                migration,
                app.snapshot(),
                TuneKeys.pause(id),
                createOverride(reasons.get(0)),
                new UpgradeNote(
                        toScope(id.environment(), id.application()),
                        "policy " + id,
                        "The upgrade paused policy " + id + ", because " + String.join(", and because ", reasons) + ".",
                        "Check the policy, and run: attune tune resume " + id));
    }

    private void pinStoppedValues(Migration migration, AppPolicies app) {
        DeclaredValueRestorer restorer = new DeclaredValueRestorer(services, app);
        for (PolicyId id : restorer.listStopped()) {
            PolicyState state = app.snapshot().state(id).orElseThrow();
            ManualOverride pin = createOverride("policy " + id.name() + " had stopped, and left this value");
            // The pin of a key that a rollout is changing gets its value when that has ended.
            if (state.moving() != null && state.last() != null)
                pin(migration, app, id, state.last().key(), pin);
            else
                restorer.listChanges(id).stream()
                        .findFirst()
                        .ifPresent(change -> pin(
                                migration,
                                app,
                                id,
                                change.key(),
                                pin.holding(change.file().file(), change.from())));
        }
    }

    private static void pin(Migration migration, AppPolicies app, PolicyId id, String key, ManualOverride pin) {
        String place = id.environment() + "/" + id.application();
        store(
                migration,
                app.snapshot(),
                TuneKeys.pin(id.environment(), id.application(), key),
                pin,
                new UpgradeNote(
                        toScope(id.environment(), id.application()),
                        "pin " + place + " " + key,
                        "The upgrade pinned " + key + " of " + place + ", because it still has a value from policy "
                                + id.name()
                                + ", which no longer acts. Without the pin, the key returns to its declared value.",
                        "To let it return, run: attune tune unpin " + place + " " + key));
    }

    private static void reportUnread(Migration migration, Coordinate source, RuntimeException failure) {
        String place = source.environment() + "/" + source.application();
        LOG.warn("event=upgrade-policies-unread of={}", place, failure);
        migration.report(new UpgradeNote(
                toScope(source.environment(), source.application()),
                "policies " + place,
                "The upgrade could not check all tuning policies of " + place + ". The node's log has the cause.",
                "Check them with: attune tune status " + place));
    }

    /** Replaces an override that would expire. One without an end has the same effect already. */
    private static void store(
            Migration migration, TuningSnapshot snapshot, Bytes key, ManualOverride override, UpgradeNote note) {
        if (snapshot.find(key)
                .filter(each -> ManualOverride.decode(each.value()).untilMillis() == 0)
                .isPresent()) return;
        migration.apply(note, List.of(snapshot.unchanged(key)), List.of(Operation.Put.of(key, override.encode())));
    }

    private ManualOverride createOverride(String why) {
        return new ManualOverride(Migration.AUTHOR, services.clock().millis(), 0, why);
    }

    private static ProblemScope toScope(String environment, String application) {
        return new ProblemScope(environment, List.of(application), false);
    }
}
