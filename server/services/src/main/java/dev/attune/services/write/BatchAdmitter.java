package dev.attune.services.write;

import dev.attune.http.Accidents;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.ReleaseKind;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.checks.ContentChecker;
import dev.attune.services.files.outcomes.RolloutIndexCache;
import dev.attune.services.files.policies.InstanceReader;
import dev.attune.services.files.policies.PolicyFiles;
import dev.attune.services.files.rules.RuleChecker;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.files.tuned.DeclaredValues;
import dev.attune.services.files.tuned.PinnedValues;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.gate.AccidentCheck;
import dev.attune.services.write.gate.ReleaseGate;
import dev.attune.services.write.gate.RolloutRules;
import dev.attune.services.write.plan.BatchPlanner;
import dev.attune.services.write.plan.ContentParser;
import dev.attune.services.write.plan.EditValidator;
import dev.attune.services.write.plan.Plan;
import dev.attune.services.write.plan.RunningRollouts;
import dev.attune.services.write.plan.SecretReaders;
import dev.attune.services.write.plan.VersionMerger;
import dev.attune.services.write.undo.LaterRollouts;
import dev.attune.services.write.warnings.WriteChecks;
import dev.attune.services.write.warnings.WriteEffects;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Plans a batch and passes it through the gate. Writes, dry runs and queries all take these two steps, which only read. Thread-safe; blocks. */
final class BatchAdmitter {

    final KeyspaceClient store;
    final ContentParser parser;
    final DeclaredValues declared;
    final RolloutIndexCache rolloutIndex;
    final EditValidator validator;
    final RunningRollouts rollouts;
    final RuleChecker rules;
    final WriteEffects effects;
    final WriteChecks checks;
    final FileSnapshot.SettingsCache settingsCache = new FileSnapshot.SettingsCache();
    private final VersionMerger.Parts merging;
    private final ReleaseGate gate;

    BatchAdmitter(
            KeyspaceClient store,
            Audit audit,
            Secrets secrets,
            PolicyFiles policies,
            ContentChecker checker,
            InstanceReader instances) {
        this.store = store;
        this.parser = new ContentParser(secrets, new SecretReaders(instances));
        this.declared = new DeclaredValues(store, policies);
        this.rolloutIndex = new RolloutIndexCache(store);
        this.validator = new EditValidator(store, checker, rolloutIndex, declared);
        this.rollouts = new RunningRollouts(rolloutIndex);
        this.rules = new RuleChecker(store, policies, checker.schemas(), audit);
        this.effects = new WriteEffects(store, declared, new PinnedValues(store, audit::millis), instances);
        this.checks = new WriteChecks(store, rules, effects, secrets);
        this.merging = new VersionMerger.Parts(checker, validator, rollouts);
        this.gate = new ReleaseGate(new RolloutRules(secrets, policies), validator.history, audit);
    }

    /** Admits an ordinary write. Fails with the reason of its first invalid edit, or with that of the gate. */
    ReleaseGate.AdmittedPlan admit(StoreView view, Batch batch) {
        return admit(view, batch, Set.of(), VersionMerger.Mode.ORDINARY);
    }

    /** @param ended the rollouts that the write ends. It is planned as if they had ended */
    ReleaseGate.AdmittedPlan admit(StoreView view, Batch batch, Set<Long> ended, VersionMerger.Mode mode) {
        return gate.admit(plan(view, batch, ended, mode, isFromAuthor(batch)).requireValid());
    }

    /** Admits the contents of a draft, whose metadata has no permissions. */
    ReleaseGate.AdmittedPlan admitDraft(StoreView view, Batch batch) {
        return gate.admit(
                plan(view, batch, Set.of(), VersionMerger.Mode.ORDINARY, true).requireValid());
    }

    /** An undo has no permissions, because the server chooses its edits. Only one that somebody requests can be an accident. */
    private static boolean isFromAuthor(Batch batch) {
        return batch.metadata().permissions() != null
                || (batch.metadata().kind() == ReleaseKind.ROLLBACK
                        && batch.edits().stream().noneMatch(FileEdit.PutEncrypted.class::isInstance)
                        && Accidents.findCaller().isPresent());
    }

    /** Admits the valid edits of an ordinary write. The plan has the reasons of the others. */
    ReleaseGate.AdmittedPlan admitValidEdits(StoreView view, Batch batch) {
        return gate.admit(plan(view, batch, Set.of(), VersionMerger.Mode.ORDINARY, isFromAuthor(batch)));
    }

    private Plan plan(StoreView view, Batch batch, Set<Long> ended, VersionMerger.Mode mode, boolean refusesAccidents) {
        BatchPlanner planner = createPlanner(batch);
        Plan plan = planner.plan(view, settingsCache, ended);
        if (refusesAccidents) plan = AccidentCheck.run(plan);
        checks.runBeforeCommit(view, plan);
        return new VersionMerger(merging, plan, planner.pending(), ended, mode).merge();
    }

    BatchPlanner createPlanner(Batch batch) {
        return new BatchPlanner(batch, parser, declared, validator);
    }

    FileSnapshot read(StoreView view, Coordinate file) {
        return FileSnapshot.read(view, settingsCache, file);
    }

    /** Returns the rollouts that a batch stops by going back before them, and those that are queued behind them. */
    Set<Long> findLaterRollouts(StoreView view, Batch batch) {
        Set<Long> later = new TreeSet<>();
        for (FileEdit edit : batch.edits()) {
            if (!(edit instanceof FileEdit.RollBack back)) continue;
            FileSnapshot snapshot = read(view, edit.file());
            if (later.addAll(LaterRollouts.find(snapshot, back.release(), back.intent())))
                later.addAll(rollouts.listQueued(List.of(snapshot)));
        }
        return later;
    }

    /** Adds the rollouts that are queued on the files of a plan, or else those that run on them. Returns whether any is new. */
    boolean addOverlapping(ReleaseGate.AdmittedPlan plan, Set<Long> replaced) {
        return replaced.addAll(rollouts.listQueued(plan.files())) || replaced.addAll(plan.findRunningRollouts());
    }
}
