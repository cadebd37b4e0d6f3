package dev.attune.services.write.warnings;

import dev.attune.api.warnings.CodedWarning;
import dev.attune.api.warnings.WarningCode;
import dev.attune.http.RequestWarnings;
import dev.attune.model.AttuneException;
import dev.attune.model.config.ReleaseKind;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.files.rules.RuleChecker;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.write.edits.Clearance;
import dev.attune.services.write.gate.ReleaseGate;
import dev.attune.services.write.plan.Plan;
import dev.attune.services.write.plan.PlannedWrites;
import dev.attune.services.write.record.PreparedWrite;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.IntSupplier;
import java.util.function.LongConsumer;

/** The checks of a write that only warn, in their order. Each adds what it finds to the {@link RequestWarnings}. Thread-safe; blocks. */
public final class WriteChecks {
    private static final int MESSAGES_MAX = 5;

    private final Transactions transactions;
    private final WriteEffects effects;
    private final List<BiConsumer<StoreView, Plan>> beforeCommit;
    private volatile IntSupplier refusingHosts = () -> 0;

    public WriteChecks(KeyspaceClient store, RuleChecker rules, WriteEffects effects, Secrets secrets) {
        this.transactions = new Transactions(store);
        this.effects = effects;
        this.beforeCommit = List.of(
                (view, plan) -> plan.checkRules(rules),
                ScheduleWarnings::checkWrite,
                new SecretWarnings(secrets)::check,
                (view, plan) -> ListNotes.check(plan),
                SiblingNotes::check,
                (view, plan) -> checkRestore());
    }

    /** Sets the source of the number of hosts whose applications refuse this cluster because it was restored from a backup. */
    public void countRefusingHostsWith(IntSupplier source) {
        refusingHosts = source;
    }

    private void checkRestore() {
        if (refusingHosts.getAsInt() > 0)
            RequestWarnings.add(
                    WarningCode.NOT_CHECKED,
                    "running applications refuse this restored cluster, and will get the write without a vote when the restore is accepted. To have it checked, first run: attune cluster accept-restore");
    }

    /** Checks a plan, which may also be that of a draft or a dry run. Nobody reads the warnings of tuning. */
    public void runBeforeCommit(StoreView view, Plan plan) {
        if (plan.batch().metadata().kind() == ReleaseKind.TUNING) return;
        for (var each : beforeCommit) each.accept(view, plan);
    }

    /** Checks a write that is stored at this revision. These checks cannot delay or prevent an emergency release. */
    public void runAfterCommit(PreparedWrite write, long revision) {
        runAfterCommit(write, revision, false);
    }

    /** Returns {@link #runAfterCommit} for the revision of a commit. It reads the plan's view now, so that most writes need no further read. */
    public LongConsumer prepareAfterCommit(PreparedWrite write) {
        boolean standsAlone = WriteEffects.standsAlone(write.plan().unwrap());
        return revision -> runAfterCommit(write, revision, standsAlone);
    }

    private void runAfterCommit(PreparedWrite write, long revision, boolean standsAlone) {
        run(() -> RolloutWarnings.check(write.plan().unwrap()));
        run(() -> UndoneEmergencies.check(write.plan().unwrap()));
        if (!standsAlone || effects.hasRefusedReaders(write.plan().environment()))
            run(() -> note(
                    transactions.read(ReadLevel.atLeast(revision), view -> effects.list(view, write, MESSAGES_MAX))));
        run(() -> checkRollback(write.plan()));
        run(() -> effects.noteRefreshing(
                write.writes().moves().stream().map(PlannedWrites.Move::file).toList()));
    }

    /** Checks the plan of a rollout that is about to start. */
    public void runBeforeStart(ReleaseGate.AdmittedPlan plan) {
        summarize(plan.describeRollback()).ifPresent(RequestWarnings::addDeliveryNote);
    }

    /** Checks a rollout that the caller has just started. */
    public void runAfterStart(RolloutRecord rollout) {
        List<FileMove> moves = rollout.plan().files();
        run(() -> note(
                transactions.read(ReadLevel.LINEARIZABLE, view -> effects.list(view, moves, List.of(), MESSAGES_MAX))));
        run(() -> effects.noteRefreshing(moves.stream().map(FileMove::file).toList()));
    }

    /** Notes what the author of a rollback must know. Clients get that with the delivery of an undo, and otherwise apart from it. */
    private static void checkRollback(ReleaseGate.AdmittedPlan plan) {
        boolean undo = plan.unwrap().batch().clearance() == Clearance.UNDO;
        summarize(plan.describeRollback())
                .ifPresent(undo ? RequestWarnings::addDeliveryNote : RequestWarnings::addNote);
    }

    /** The write has succeeded, so a check must not fail its request. */
    private static void run(Runnable check) {
        try {
            check.run();
        } catch (AttuneException e) {
            note(List.of(WriteEffects.UNCHECKED));
        }
    }

    /** After a real write, these messages are notes. Clients would show them twice if they came with their codes too. */
    private static void note(List<CodedWarning> warnings) {
        if (!warnings.isEmpty())
            summarize(warnings.stream().map(CodedWarning::message).toList())
                    .ifPresent(RequestWarnings::addDeliveryNote);
    }

    /** Returns the first messages as one text. */
    public static Optional<String> summarize(List<String> messages) {
        if (messages.isEmpty()) return Optional.empty();
        return Optional.of(
                messages.size() > MESSAGES_MAX
                        ? String.join(" ", messages.subList(0, MESSAGES_MAX)) + " More such warnings are omitted."
                        : String.join(" ", messages));
    }
}
