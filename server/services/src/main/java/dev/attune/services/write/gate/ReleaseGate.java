package dev.attune.services.write.gate;

import dev.attune.config.audit.WriteRecord;
import dev.attune.config.edit.KeyEdit;
import dev.attune.config.edit.SecretMarks;
import dev.attune.config.layers.KeySet;
import dev.attune.config.release.Exemption;
import dev.attune.config.release.FilePlan;
import dev.attune.config.release.FilePlanner;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.release.Reversal;
import dev.attune.config.release.RolloutLock;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.ReleaseKind;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.policies.PolicyRollout;
import dev.attune.services.notify.event.EmergencyRelease;
import dev.attune.services.notify.event.Notification;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.Clearance;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.effect.ApprovalQuery;
import dev.attune.services.write.effect.RequiredApprovals;
import dev.attune.services.write.plan.EmergencyValues;
import dev.attune.services.write.plan.Plan;
import dev.attune.services.write.plan.PlannedWrites;
import dev.attune.services.write.plan.ResolvedEdit;
import dev.attune.services.write.stops.OwnStops;
import dev.attune.services.write.stops.StoppedEdits;
import dev.attune.services.write.stops.StoppedWrite;
import dev.attune.services.write.undo.Direction;
import dev.attune.services.write.undo.RollbackHistory;
import dev.attune.services.write.undo.RollbackSecrets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides whether a valid plan may be released now: it enforces freezes, approvals and rollout policies. Only this class can create an
 * {@link AdmittedPlan}, and only such a plan yields writes. Thread-safe; blocks.
 */
public final class ReleaseGate {
    private final RolloutRules rules;
    private final RollbackHistory history;
    private final Audit audit;

    public ReleaseGate(RolloutRules rules, RollbackHistory history, Audit audit) {
        this.history = history;
        this.audit = audit;
        this.rules = rules;
    }

    /**
     * Fails with {@code FAILED_PRECONDITION}. Most dry runs arrive with {@link Clearance#FULL} and placeholder metadata, and some
     * callers generate the message. A rollback has no exposures, so only {@link #checkOldRollback} sees it.
     */
    public AdmittedPlan admit(Plan plan) {
        ReleaseMetadata metadata = plan.batch().metadata();
        if (metadata.has(Exemption.EMERGENCY) && metadata.message().isBlank())
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    "An emergency release needs a reason (expected: a message, as with -m)");
        checkReaders(plan);
        for (Plan.PlannedEdit file : plan.files()) {
            if (isOldRollback(file))
                checkOldRollback(plan.batch(), file.resolved(), file.direction() == Direction.OVERRULE);
            if (file.direction() == Direction.UNDO) checkSecretRollback(plan.batch(), file.resolved());
            for (Plan.Exposure each : file.exposures()) {
                try {
                    check(plan, file.resolved(), each);
                } catch (AttuneException e) {
                    throw plan.batch().describe(file.snapshot().file(), Plan.Exposure.explain(each.context(), e));
                }
            }
        }
        return new AdmittedPlan(plan);
    }

    private static boolean isOldRollback(Plan.PlannedEdit file) {
        return file.direction() == Direction.FURTHER_BACK || file.direction() == Direction.OVERRULE;
    }

    /** Applies the approvals of an application that gets other values, and is stricter than the owners. It must not keep a harmful write from being undone. */
    private static void checkReaders(Plan plan) {
        Batch batch = plan.batch();
        if (isExempt(batch) || batch.metadata().author().equals(WriteRecord.UNDO_AUTHOR)) return;
        // Without such settings, no application is stricter than another.
        if (plan.files().isEmpty()
                || plan.files()
                        .getFirst()
                        .snapshot()
                        .allRules()
                        .applicationApprovals()
                        .isEmpty()) return;
        List<Plan.PlannedEdit> gated = plan.files().stream()
                .filter(each -> !each.exposures().isEmpty() || isOldRollback(each))
                .toList();
        if (gated.isEmpty()) return;
        RequiredApprovals required = ApprovalQuery.find(gated);
        RequiredApprovals.Reader reader = required.reader();
        if (reader == null) return;
        ResolvedEdit cause = gated.stream()
                .map(Plan.PlannedEdit::resolved)
                .filter(each -> each.file().equals(reader.file()))
                .findFirst()
                .orElse(gated.getFirst().resolved());
        try {
            requireOpenEnvironment(batch, cause, required.count());
        } catch (AttuneException e) {
            throw batch.describe(cause.file(), reader.explain(e));
        }
    }

    private static boolean isExempt(Batch batch) {
        return batch.clearance().isApproved() || batch.metadata().has(Exemption.EMERGENCY);
    }

    private void checkOldRollback(Batch batch, ResolvedEdit edit, boolean overrules) {
        try {
            requireOpenEnvironment(batch, edit);
        } catch (AttuneException e) {
            String context = overrules
                    ? "This undoes somebody else's undo or emergency release: "
                    : "This undoes more than the last release: ";
            throw batch.describe(edit.file(), Plan.Exposure.explain(context, e));
        }
    }

    /** The earlier secret may have leaked or expired, and its owner would need an approval to replace it again. */
    private void checkSecretRollback(Batch batch, ResolvedEdit edit) {
        try {
            requireOpenEnvironment(batch, edit);
        } catch (AttuneException e) {
            if (edit.restored() != null
                    && RollbackSecrets.undoesRotationByOther(
                            edit.snapshot(), edit.restored(), batch.metadata().author()))
                throw batch.describe(
                        edit.file(), Plan.Exposure.explain("This undoes somebody else's change of a secret: ", e));
        }
    }

    private static void requireOpenEnvironment(Batch batch, ResolvedEdit edit) {
        requireOpenEnvironment(batch, edit, edit.snapshot().environment().approvals());
    }

    private static void requireOpenEnvironment(Batch batch, ResolvedEdit edit, int approvals) {
        if (isExempt(batch)) return;
        edit.snapshot().allRules().requireNotFrozen(batch.metadata().timeMillis());
        requireNoApprovals(batch, edit, approvals);
    }

    private void check(Plan plan, ResolvedEdit edit, Plan.Exposure exposure) {
        Batch batch = plan.batch();
        FileSnapshot snapshot = edit.snapshot();
        requireOpenEnvironment(batch, edit);
        if (!batch.clearance().hasStrategy()) {
            rules.forAuthor(batch.metadata())
                    .find(plan, snapshot, exposure.format(), exposure.content())
                    .ifPresent(policy -> {
                        throw new AttuneException(
                                ErrorCode.FAILED_PRECONDITION,
                                "rollout policy " + policy.policy() + " does not allow to change key " + policy.key()
                                        + " of " + snapshot.file()
                                        + " everywhere at once (expected: a rollout with strategy \"policy\"; strategy \"immediate\" bypasses the policy)");
                    });
        }
    }

    private static void requireNoApprovals(Batch batch, ResolvedEdit edit, int approvals) {
        if (approvals > 0)
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "environment " + edit.file().environment() + " requires a change request that is approved by "
                            + approvals + (approvals == 1 ? " person" : " people")
                            + " other than its author. To request approval, run: "
                            + (batch.metadata().kind() == ReleaseKind.ROLLBACK
                                            && batch.clearance().hasStrategy()
                                    ? "the same command with --submit"
                                    : suggestCommand(edit.edit())));
    }

    /** Returns the command that puts an edit into a change. It has no values, which may be secrets. */
    private static String suggestCommand(FileEdit edit) {
        Coordinate file = edit.file();
        String overlay = file.cluster().equals(Coordinate.DEFAULT_CLUSTER)
                        && !file.file().contains("/")
                ? ""
                : file.cluster() + "/";
        String path = file.application() + "/" + overlay + file.file();
        String address = file.environment() + "/" + path;
        if (edit instanceof FileEdit.ReleaseCanary release)
            return "attune canary release " + address + " " + release.ruleName() + " --submit";
        if (edit instanceof FileEdit.OfCanary canary)
            return "attune canary set " + address + " " + canary.ruleName() + " SAME_OPTIONS --submit";
        if (edit.isUndo()) return "attune rollback " + file.environment() + " --write N --submit";
        if (edit instanceof FileEdit.RollBack back)
            return "attune rollback " + address + " " + back.release() + " --submit";
        if (edit instanceof FileEdit.Delete)
            return "attune change create " + file.environment() + " --submit --delete " + path;
        if (!(edit instanceof FileEdit.EditKeys keys)) return "attune put " + address + " -f LOCAL --submit";
        KeyEdit first = keys.keys().get(0);
        String key = address + " " + first.key() + (first.profile() == null ? "" : " --profile " + first.profile());
        if (first.value() == null) return "attune unset " + key + " --submit";
        return "attune set " + key + (SecretMarks.isSecret(first.value()) ? " --secret -f LOCAL" : " VALUE")
                + " --submit";
    }

    /** Returns the audit records and the notification of an emergency release. */
    private List<Operation> recordEmergency(ReleaseMetadata metadata, List<PlannedWrites.Move> moves) {
        List<Notification.ReleasedFile> files = moves.stream()
                .map(each -> new Notification.ReleasedFile(each.file().toString(), each.before(), each.after()))
                .toList();
        List<Operation> records = new ArrayList<>(audit.recordTargets(
                metadata.author(),
                "file.emergency",
                files.stream().map(Notification.ReleasedFile::file).toList(),
                metadata.message()));
        List<String> applications =
                moves.stream().map(each -> each.file().application()).toList();
        records.add(new EmergencyRelease(
                        moves.get(0).file().environment(), metadata.author(), metadata.message(), applications, files)
                .raise());
        return records;
    }

    /** Returns the audit records from which the history and the bake time learn of an intent, and the end of the stops that it lifts. */
    private List<Operation> recordIntent(Plan plan) {
        ReleaseMetadata metadata = plan.batch().metadata();
        List<Operation> records = new ArrayList<>(audit.recordTargets(
                metadata.author(),
                "file.intended",
                plan.files().stream()
                        .map(each -> each.snapshot().file().toString())
                        .toList(),
                ""));
        plan.files().forEach(each -> records.addAll(OwnStops.planLift(each.resolved())));
        return records;
    }

    /** A plan that may be delivered. It is valid only in the attempt whose view it was planned on. */
    public final class AdmittedPlan {
        private final Plan plan;

        private final List<FileSnapshot> files;

        private AdmittedPlan(Plan plan) {
            this.plan = plan;
            List<FileSnapshot> snapshots = new ArrayList<>(plan.files().size());
            for (Plan.PlannedEdit each : plan.files()) snapshots.add(each.snapshot());
            this.files = Collections.unmodifiableList(snapshots);
        }

        /** Returns whether the write is an emergency release, or only undoes the last release of each of its files. */
        public boolean isUrgent() {
            return plan.isUrgent();
        }

        /** Returns whether the author has said that the effect is intended. */
        public boolean isIntended() {
            return metadata().has(Exemption.INTENDED);
        }

        /** Returns whether the author has chosen new values for all instances, unlike a rollback, a tuning step or a canary rule. */
        public boolean setsValues() {
            ReleaseKind kind = metadata().kind();
            return kind != ReleaseKind.TUNING
                    && kind != ReleaseKind.ROLLBACK
                    && allowsVote()
                    && (!editsRule() || releasesRule())
                    && plan.batch().edits().stream().allMatch(each -> each.reversal() == null);
        }

        /** Returns whether the write repeats an edit that was stopped, or that is still being tested. Blocks. */
        public boolean repeatsStopped(StoreView view) {
            return plan.files().stream().anyMatch(each -> StoppedEdits.isRepeatedBy(view, each.resolved()));
        }

        /** Describes the secrets that a rollback changes. */
        public List<String> describeRollback() {
            List<String> notes = new ArrayList<>();
            for (Plan.PlannedEdit each : plan.files())
                each.resolved().describeRestoredSecrets().ifPresent(notes::add);
            return notes;
        }

        /** Returns the slowest of the rollout policies that name a changed key. */
        public Optional<PolicyRollout> findPolicy() {
            return plan.files().stream()
                    .flatMap(each ->
                            rules
                                    .find(
                                            plan,
                                            each.snapshot(),
                                            each.snapshot().format(),
                                            each.resolved().bytes())
                                    .stream())
                    .max(RolloutRules.byMinimumDuration());
        }

        /** Returns the stored state of the files, which all belong to one environment. */
        public List<FileSnapshot> files() {
            return files;
        }

        public Plan unwrap() {
            return plan;
        }

        /** See {@link Plan#describeTunedKeys}. */
        public String describeTunedKeys() {
            return plan.describeTunedKeys();
        }

        /** Returns the keys that the edit of each file names or changes. */
        public Map<Coordinate, KeySet> listWrittenKeys() {
            Map<Coordinate, KeySet> keys = new LinkedHashMap<>();
            for (Plan.PlannedEdit each : plan.files())
                keys.put(each.resolved().file(), each.resolved().findWrittenKeys());
            return keys;
        }

        /** Returns whether instances vote: the edits can change values, and none is forced past their rejection. */
        public boolean allowsVote() {
            for (FileEdit each : plan.batch().edits()) {
                if (each instanceof FileEdit.Reencrypt
                        || (each instanceof FileEdit.ReleaseCanary canary && canary.force())) return false;
                // The beta release of a Nacos client.
                if (!each.changesValuesForAll() && metadata().has(Exemption.CANARY)) return false;
            }
            return true;
        }

        /** Returns whether the write sets, changes, drops or releases a canary rule. It then has no other edit. */
        public boolean editsRule() {
            return plan.batch().edits().get(0) instanceof FileEdit.OfCanary;
        }

        /** Returns whether the write gives all instances the values of a canary rule. */
        public boolean releasesRule() {
            return plan.batch().edits().get(0) instanceof FileEdit.ReleaseCanary;
        }

        /** Returns whether the write only gives instances what they had before. */
        public boolean isUndo() {
            for (Plan.PlannedEdit each : plan.files()) if (!goesBack(each)) return false;
            return true;
        }

        private boolean goesBack(Plan.PlannedEdit planned) {
            if (planned.direction() != Direction.FORWARD) return true;
            ResolvedEdit edit = planned.resolved();
            Reversal reversal = edit.edit().reversal();
            if (reversal == null)
                return metadata().kind() == ReleaseKind.ROLLBACK && !(edit.edit() instanceof FileEdit.PutEncrypted);
            // A rollback can also name a release that was never current, such as one that failed its test.
            return edit.snapshot()
                    .findRelease(reversal.restored())
                    .filter(each -> history.wasCurrent(edit.snapshot(), each) && edit.onlyRestores(each))
                    .isPresent();
        }

        /** Returns whether a checked write is the ordinary release of a change, as by apply and promote. */
        public boolean releasesChange() {
            return plan.batch().clearance() == Clearance.FULL;
        }

        /** Returns whether the write is a change that takes no other strategy now: it has approvals, is an emergency, or edits a canary rule. */
        public boolean bindsStrategy() {
            Batch batch = plan.batch();
            if (releasesChange()) return ApprovalQuery.find(plan.files()).count() > 0;
            return batch.clearance() == Clearance.APPROVED
                    || (metadata().has(Exemption.EMERGENCY)
                            && batch.edits().stream().anyMatch(FileEdit.PutEncrypted.class::isInstance));
        }

        /** Returns the author, message and time of the releases. */
        public ReleaseMetadata metadata() {
            return plan.batch().metadata();
        }

        /** Describes the rollout policy that another strategy would override. */
        public Optional<String> describePolicy() {
            try {
                return findPolicy().map(found -> "rollout policy " + found.policy() + " for key " + found.key());
            } catch (AttuneException e) {
                return Optional.of("any rollout policy; the policies could not be evaluated");
            }
        }

        /** Returns the numbers of the rollouts that are changing one of the files. */
        public SortedSet<Long> findRunningRollouts() {
            return listLocks().stream()
                    .filter(lock -> !lock.isOfWrite())
                    .map(RolloutLock::rollout)
                    .collect(Collectors.toCollection(TreeSet::new));
        }

        /** Returns the locks that rollouts and open writes hold on the files, except for rollouts that the plan is merged into. */
        public List<RolloutLock> listLocks() {
            List<RolloutLock> locks = new ArrayList<>();
            for (FileSnapshot each : files) each.pointer().ifPresent(pointer -> locks.addAll(pointer.locks()));
            locks.removeIf(lock -> plan.merged().contains(lock.rollout()));
            return locks;
        }

        public String environment() {
            return files.get(0).file().environment();
        }

        /** Returns the writes that make the releases current at once. */
        public PlannedWrites toWrites() {
            return toWrites(0);
        }

        /**
         * Returns the writes that store the releases for a rollout. Fails if a base is outdated or another rollout has
         * locked a file.
         *
         * @param rollout the number of the rollout, or {@link ReleaseMetadata#WAITING} while it is queued
         */
        public PlannedWrites toWrites(long rollout) {
            PlannedWrites writes = toValidWrites(rollout);
            if (!writes.failures().isEmpty())
                throw writes.failures().values().iterator().next();
            return writes;
        }

        /** Returns the writes of the valid edits, and the failures of the others. */
        public PlannedWrites toValidWrites(long rollout) {
            List<PlannedWrites.Move> moves = new ArrayList<>();
            // Files with the same imports share their conditions.
            Set<Compare> conditions = new LinkedHashSet<>(plan.conditions());
            List<Operation> operations = new ArrayList<>();
            Map<Coordinate, AttuneException> failures = new LinkedHashMap<>(plan.failures());
            for (Plan.PlannedEdit each : plan.files()) {
                FileEdit edit = each.resolved().edit();
                try {
                    FilePlan file = planFile(each, rollout);
                    moves.add(new PlannedWrites.Move(
                            edit.file(), each.snapshot().current(), file, editsRule() && !releasesRule()));
                    conditions.addAll(file.transaction().compares());
                    operations.addAll(file.transaction().then());
                    StoppedWrite.planRecord(edit, moves.get(moves.size() - 1), plan.batch())
                            .ifPresent(operations::add);
                    conditions.addAll(each.resolved().tuning().record().compares());
                    operations.addAll(each.resolved().tuning().record().operations());
                } catch (AttuneException e) {
                    failures.put(edit.file(), plan.batch().describe(edit.file(), e));
                }
            }
            if (metadata().has(Exemption.EMERGENCY) && (!operations.isEmpty() || plan.stopsRollout()))
                operations.addAll(recordEmergency(metadata(), moves));
            if (!operations.isEmpty() || metadata().has(Exemption.EMERGENCY)) {
                plan.files()
                        .forEach(each ->
                                EmergencyValues.planRecord(each, plan.batch()).ifPresent(operations::add));
            }
            if (isIntended() && !operations.isEmpty()) operations.addAll(recordIntent(plan));
            RollbackRecords.plan(plan, moves, rollout != 0).ifPresent(operations::add);
            return new PlannedWrites(moves, List.copyOf(conditions), operations, failures, null);
        }

        private FilePlan planFile(Plan.PlannedEdit planned, long rollout) {
            FileEdit edit = planned.resolved().edit();
            if (rollout == 0 || !editsRule())
                return planned.write().apply(plan.batch().metadataOf(edit, rollout));
            FilePlan direct = planned.write().apply(plan.batch().metadataOf(edit, 0));
            return FilePlanner.defer(edit.file(), planned.snapshot().present(), direct, rollout);
        }
    }
}
