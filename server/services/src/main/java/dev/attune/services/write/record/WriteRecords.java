package dev.attune.services.write.record;

import dev.attune.config.audit.AuditRecord;
import dev.attune.config.audit.RuleStep;
import dev.attune.config.audit.WriteRecord;
import dev.attune.config.audit.WriteRecord.Action;
import dev.attune.config.audit.WriteRecord.Edit;
import dev.attune.config.change.Change;
import dev.attune.config.diff.KeyDiff;
import dev.attune.config.format.Documents;
import dev.attune.config.record.Excerpts;
import dev.attune.config.record.Records;
import dev.attune.config.release.FilePlan;
import dev.attune.config.release.FilePlanner;
import dev.attune.config.release.GrayRule;
import dev.attune.model.Bytes;
import dev.attune.model.config.Release;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.plan.RolloutKind;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.record.RolloutId;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.write.course.DeliveryOrder;
import dev.attune.services.write.course.RequiredChecks;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.gate.ReleaseGate;
import dev.attune.services.write.plan.Plan;
import dev.attune.services.write.plan.PlannedWrites;
import dev.attune.services.write.plan.ResolvedEdit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Adds the {@link WriteRecord} of a write to the operations of its transaction, which must have an audit record. */
public final class WriteRecords {
    private static final int MESSAGE_LENGTH_MAX = 300;
    private static final int REFUSED_KEYS_MAX = 10;
    private static final int KEY_LENGTH_MAX = 200;
    // Dozens of records are appended to the chain in one transaction.
    private static final int BYTES_MAX = 24 << 10;
    private static final int STEP_BYTES_MAX = 20 << 10;
    private static final KeyRange CHANGES = Change.all();
    private static final KeyRange AUDIT_RECORDS = AuditRecord.range();

    private WriteRecords() {}

    /** Records a write that goes through {@code InstanceDelivery}. */
    static List<Operation> attach(List<Operation> operations, PreparedWrite write) {
        RolloutId rollout = write.writes().rollout();
        List<Edit> edits = listEdits(write.plan().unwrap(), write.writes(), (file, edit) -> edit);
        long number = rollout == null ? 0 : rollout.number();
        boolean awaited = write.committer() != null;
        return attach(
                operations, describe(write.plan(), findChange(operations), number, awaited, write.checks(), edits));
    }

    /** Records a write that the instances have refused. */
    public static List<Operation> attachRefused(List<Operation> operations, DeliveryOrder order, PlannedWrites writes) {
        List<Edit> edits = listEdits(order.plan().unwrap(), writes, WriteRecords::toRefused);
        return attach(operations, describe(order.plan(), order.change(), 0, true, order.checks(), edits));
    }

    /** Records the start of a rollout. A restart has no checks. */
    public static List<Operation> attachRollout(
            List<Operation> operations,
            RolloutRecord rollout,
            List<PlannedWrites.Move> moves,
            @Nullable RequiredChecks checks) {
        RolloutPlan plan = rollout.plan();
        List<Edit> edits = plan.kind() == RolloutKind.RESTART
                ? plan.files().stream()
                        .map(each -> new Edit(each.file(), Action.RESTART, 0, 0))
                        .toList()
                : listEdits(moves);
        long timeMillis = findRelease(moves)
                .map(Release::timeMillis)
                .orElse(rollout.times().createdMillis());
        return attach(
                operations,
                new WriteRecord(
                        plan.environment(),
                        timeMillis,
                        shorten(plan.message()),
                        plan.change(),
                        rollout.number(),
                        true,
                        edits,
                        checks == null ? null : checks.word()));
    }

    /** Records releases that their writer commits itself, without asking the instances. */
    public static List<Operation> attachImmediate(List<Operation> operations, PlannedWrites writes) {
        List<PlannedWrites.Move> moves = writes.moves();
        return findRelease(moves)
                .map(release -> attach(
                        operations,
                        new WriteRecord(
                                moves.get(0).file().environment(),
                                release.timeMillis(),
                                shorten(release.message()),
                                "",
                                0,
                                false,
                                listEdits(moves),
                                RequiredChecks.IMMEDIATE.word())))
                .orElse(operations);
    }

    private static List<Operation> attach(List<Operation> operations, WriteRecord write) {
        for (int i = operations.size() - 1; i >= 0; i--) {
            if (!(operations.get(i) instanceof Operation.Put put) || !AUDIT_RECORDS.contains(put.key())) continue;
            List<Operation> all = new ArrayList<>(operations);
            Bytes extended = AuditRecord.setWrite(put.value(), write);
            if (extended.size() - put.value().size() > BYTES_MAX)
                extended = AuditRecord.setWrite(put.value(), write.withoutFiles());
            all.set(i, Operation.Put.of(put.key(), extended));
            return all;
        }
        return operations;
    }

    private static WriteRecord describe(
            ReleaseGate.AdmittedPlan plan,
            String change,
            long rollout,
            boolean awaited,
            @Nullable RequiredChecks checks,
            @Nullable List<Edit> edits) {
        return new WriteRecord(
                plan.environment(),
                plan.metadata().timeMillis(),
                shorten(plan.metadata().message()),
                change,
                rollout,
                awaited,
                edits,
                checks == null ? null : checks.word());
    }

    /** Returns the id of the first change request that the operations store; empty for none. */
    private static String findChange(List<Operation> operations) {
        for (Operation each : operations)
            if (each instanceof Operation.Put put && CHANGES.contains(put.key())) return Change.idOf(put.key());
        return "";
    }

    private static String shorten(String message) {
        return Excerpts.truncate(message, MESSAGE_LENGTH_MAX);
    }

    private static Optional<Release> findRelease(List<PlannedWrites.Move> moves) {
        for (PlannedWrites.Move each : moves)
            if (each.plan() instanceof FilePlan.Publish made) return Optional.of(made.release());
        return Optional.empty();
    }

    private static @Nullable List<Edit> listEdits(List<PlannedWrites.Move> moves) {
        if (moves.size() > WriteRecord.FILES_MAX) return null;
        return moves.stream()
                .filter(each -> !(each.plan() instanceof FilePlan.Unchanged))
                .map(WriteRecords::toEdit)
                .toList();
    }

    private static @Nullable List<Edit> listEdits(
            Plan plan, PlannedWrites writes, BiFunction<ResolvedEdit, Edit, Edit> complete) {
        if (writes.moves().size() > WriteRecord.FILES_MAX) return null;
        List<Edit> edits = new ArrayList<>();
        for (int i = 0; i < writes.moves().size(); i++) {
            PlannedWrites.Move move = writes.moves().get(i);
            ResolvedEdit file = plan.files().get(i).resolved();
            if (move.plan() instanceof FilePlan.Unchanged) {
                file.findStoppedRelease()
                        .ifPresent(stopped -> edits.add(new Edit(move.file(), Action.ROLLBACK, stopped, move.after())));
                continue;
            }
            edits.add(complete.apply(
                    file,
                    file.edit() instanceof FileEdit.OfCanary canary
                            ? toCanaryEdit(canary, file.snapshot(), move)
                            : toEdit(move)));
        }
        return edits;
    }

    private static Edit toEdit(PlannedWrites.Move move) {
        Action action = move.after() == 0 ? Action.DELETE : Action.RELEASE;
        if (move.plan() instanceof FilePlan.Publish made)
            action = Action.of(made.release().kind());
        return new Edit(move.file(), action, move.before(), move.after());
    }

    private static Edit toCanaryEdit(FileEdit.OfCanary edit, FileSnapshot file, PlannedWrites.Move move) {
        String rule = edit.ruleName();
        long served = file.present().gray().stream()
                .filter(each -> each.name().equals(rule))
                .mapToLong(GrayRule::release)
                .findFirst()
                .orElse(move.before());
        if (edit instanceof FileEdit.PutCanary)
            return new Edit(
                    move.file(), Action.CANARY_SET, served, move.after(), rule, null, findStep(edit, file, move));
        if (edit instanceof FileEdit.DropCanary)
            return new Edit(
                    move.file(), Action.CANARY_DROP, served, move.before(), rule, null, findStep(edit, file, move));
        if (edit instanceof FileEdit.ReleaseCanary)
            return new Edit(move.file(), Action.CANARY_RELEASE, move.before(), move.after(), rule, null);
        return new Edit(
                move.file(), Action.CANARY_CHANGE, move.before(), served, rule, null, findStep(edit, file, move));
    }

    private static @Nullable RuleStep findStep(FileEdit.OfCanary edit, FileSnapshot file, PlannedWrites.Move move) {
        GrayRule before = file.findCanaryRule(edit.ruleName()).orElse(null);
        List<GrayRule> rules = FilePlanner.readPlanned(edit.file(), move.plan()).listRules(true);
        GrayRule after = rules.stream()
                .filter(each -> each.name().equals(edit.ruleName()))
                .findFirst()
                .orElse(null);
        RuleStep step = new RuleStep(
                move.before(),
                before,
                before == null ? -1 : file.present().gray().indexOf(before),
                after,
                after == null ? -1 : rules.indexOf(after));
        return Records.write(step).size() > STEP_BYTES_MAX ? null : step;
    }

    private static Edit toRefused(ResolvedEdit file, Edit edit) {
        Bytes content = file.bytes();
        // A deletion and the release of a canary rule name only releases that exist.
        if (content == null) return edit;
        List<String> keys =
                KeyDiff.between(parse(file, file.snapshot().readCurrentContent()), parse(file, content)).stream()
                        .limit(REFUSED_KEYS_MAX)
                        .map(each -> Excerpts.truncate(each.key(), KEY_LENGTH_MAX))
                        .toList();
        return new Edit(edit.file(), edit.action(), edit.before(), 0, edit.rule(), keys);
    }

    private static Map<String, String> parse(ResolvedEdit file, Bytes content) {
        return Documents.findKeys(file.file().file(), file.snapshot().format(), content, NodeLimits.parsing())
                .orElse(Map.of());
    }
}
