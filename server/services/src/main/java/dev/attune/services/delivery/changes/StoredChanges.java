package dev.attune.services.delivery.changes;

import dev.attune.api.ApiValues;
import dev.attune.api.rollouts.StartRolloutRequest;
import dev.attune.config.change.Change;
import dev.attune.config.change.ChangeDigest;
import dev.attune.config.change.ChangeEdit;
import dev.attune.config.change.ChangeFlow;
import dev.attune.config.change.ScheduledRelease;
import dev.attune.config.record.Records;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.files.FileRequests;
import dev.attune.services.write.effect.ApprovalQuery;
import dev.attune.services.write.warnings.ScheduleWarnings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes stored changes. Each state transition is a transaction that fails if the change was modified
 * concurrently.
 */
final class StoredChanges {

    private final KeyspaceClient reads;
    private final ApprovalQuery approvals;
    private final Audit audit;

    StoredChanges(KeyspaceClient reads, Audit audit) {
        this.reads = reads;
        this.approvals = new ApprovalQuery(reads);
        this.audit = audit;
    }

    /**
     * A change as it was read, with the revisions that its next write must still find.
     *
     * @param rules the settings of the environment, with the approvals that the change needs. For an open change, they depend on its effect now
     * @param emergency the reason to release it bypassing approvals and freezes; otherwise null
     */
    record StoredChange(
            String environment,
            Change change,
            long revision,
            EnvironmentSettings rules,
            long rulesRevision,
            ReleasePlan plan,
            @Nullable String emergency) {
        StoredChange withPlan(ReleasePlan next) {
            return new StoredChange(environment, change, revision, rules, rulesRevision, next, emergency);
        }

        /** Returns the change with the intent of whoever releases it. Fails if its approvals do not cover that. */
        StoredChange withIntent(boolean declared) {
            if (!declared || plan.intended()) return this;
            if (rules.approvals() > 0)
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        "Change " + change.id()
                                + " was not requested as intended, and approvals must cover that (expected: a new change request with --intended)");
            return withPlan(plan.asIntended());
        }

        StoredChange inEmergency(String reason) {
            return new StoredChange(
                    environment,
                    flow().waiveApprovals(change),
                    revision,
                    EnvironmentSettings.NONE,
                    rulesRevision,
                    plan,
                    reason);
        }

        String digest(List<Bytes> texts) {
            return plan.extendDigest(ChangeDigest.of(change, texts));
        }

        ChangeFlow flow() {
            return new ChangeFlow(rules);
        }

        /** Fails unless the change may be released now. */
        void requireReleasable(long nowMillis) {
            flow().requireReleasable(change, nowMillis);
            if (change.dueMillis() > 0 && plan.scheduled() != null) requireApprovedRollout(plan.scheduled());
            if (rules.approvals() > 0 && nowMillis < plan.atMillis()) throw refuseOtherTime();
        }

        /** Fails if the approvals cover another time that is still ahead. */
        void requireApprovedTime(long dueMillis, long nowMillis) {
            if (rules.approvals() > 0 && nowMillis < plan.atMillis() && dueMillis != plan.atMillis())
                throw refuseOtherTime();
        }

        /** Returns the rollout for a caller's request. Where approvals are required, the request cannot replace the approved strategy. */
        StartRolloutRequest requireApprovedRollout(StartRolloutRequest given) {
            if (change.editsCanary())
                throw FileRequests.invalid(
                        "A change of a canary rule takes no rollout (expected: attune change release without options)");
            if (isUnapproved(given))
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        "Change " + change.id()
                                + " was approved with another rollout. Release it as requested, or ask for a new approval: attune change reopen "
                                + environment + " " + change.id());
            return rules.approvals() > 0 && plan.hasStrategy() ? plan.complete(given) : plan.resolve(given);
        }

        /** Returns whether a request has another strategy than the approvers have seen. */
        private boolean isUnapproved(StartRolloutRequest given) {
            return rules.approvals() > 0 && (plan.hasStrategy() ? plan.contradicts(given) : given.replacesDefault());
        }

        private AttuneException refuseOtherTime() {
            return new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "Change " + change.id() + " was approved for " + Instant.ofEpochMilli(plan.atMillis())
                            + ". Release it as requested, or ask for a new approval: attune change reopen "
                            + environment + " " + change.id());
        }

        /** Returns the conditions that the change and the environment's settings are unchanged. */
        List<Compare> unchanged() {
            return List.of(
                    Compare.modRevisionIs(Change.key(environment, change.id()), revision),
                    Compare.modRevisionIs(EnvironmentSettings.key(environment), rulesRevision));
        }

        /** Returns the operations that store the change's next state and update its schedule. */
        List<Operation> next(Change next) {
            List<Operation> writes = new ArrayList<>();
            writes.add(Operation.Put.of(Change.key(environment, next.id()), next.encode()));
            ReleasePlan nextPlan = next.dueMillis() > 0 ? plan : plan.withScheduled(null);
            if (change.dueMillis() > 0 || next.dueMillis() > 0) writes.add(nextPlan.toWrite(environment, next.id()));
            if (change.dueMillis() == next.dueMillis()) return writes;
            if (change.dueMillis() > 0) writes.add(Operation.Delete.of(dueKey(environment, change)));
            if (next.dueMillis() > 0) writes.add(planSchedule(environment, next));
            return writes;
        }
    }

    static Operation planSchedule(String environment, Change change) {
        return Operation.Put.of(dueKey(environment, change), Bytes.utf8(change.id()));
    }

    /** See {@link ReleasePlan#findLostPermission}. */
    Optional<String> findLostPermission(StoredChange held) {
        return held.plan.findLostPermission(reads, held.environment, held.change, audit.millis());
    }

    /** Returns whether the schedule of a change waits for somebody to confirm it. */
    boolean awaitsConfirmation(StoredChange held) {
        return new HeldSchedules(reads).isHeld(dueKey(held.environment, held.change))
                || findLostPermission(held).isPresent();
    }

    private static Bytes dueKey(String environment, Change change) {
        return new ScheduledRelease(change.dueMillis(), environment, change.id()).key();
    }

    /** Reads a change. Fails with {@code NOT_FOUND}. */
    StoredChange read(String environment, String id) {
        List<Operation> ranges = List.of(
                Operation.Range.of(KeyRange.key(Change.key(environment, id))),
                Operation.Range.of(KeyRange.key(EnvironmentSettings.key(environment))),
                Operation.Range.of(KeyRange.key(ReleasePlan.key(environment, id))));
        KeyspaceClient.Firsts found = reads.all(ranges, ReadLevel.LINEARIZABLE);
        KeyValue change = found.get(0);
        KeyValue rules = found.get(1);
        KeyValue plan = found.get(2);
        if (change == null) throw new AttuneException(ErrorCode.NOT_FOUND, "There is no change of this id.");
        Change decoded = Change.decode(change.value());
        return new StoredChange(
                environment,
                decoded,
                change.modRevision(),
                approvals.selectRules(
                        rules == null ? EnvironmentSettings.NONE : EnvironmentSettings.decode(rules.value()),
                        decoded.edits().stream().map(ChangeEdit::application).toList(),
                        () -> decoded.state().isOpen()
                                ? ChangeReleases.items(environment, decoded, texts(environment, decoded))
                                : List.of()),
                rules == null ? 0 : rules.modRevision(),
                plan == null ? ReleasePlan.NONE : Records.read(plan.value(), ReleasePlan.class),
                null);
    }

    /** Returns a filter for the changes that request the review of a user, in any letter case. An empty name selects all. */
    Predicate<Change> selectByReviewer(String environment, String reviewer) {
        if (reviewer.isEmpty()) return change -> true;
        Set<Bytes> requested = new HashSet<>();
        reads.each(
                KeyRange.prefix(ReleasePlan.key(environment, "")), Integer.MAX_VALUE, ReadLevel.LINEARIZABLE, each -> {
                    var reviewers = ApiValues.orEmpty(
                            Records.read(each.value(), ReleasePlan.class).reviewers());
                    if (reviewers.stream().anyMatch(reviewer::equalsIgnoreCase)) requested.add(each.key());
                });
        return change -> requested.contains(ReleasePlan.key(environment, change.id()));
    }

    /**
     * Reads the changes of an environment one at a time, newest first, while {@code visit} returns true. Each can name thousands of files.
     *
     * @param before the id of the change to start after; empty to start with the newest
     */
    void scan(String environment, String before, Predicate<Change> visit) {
        Operation.Range all = Operation.Range.of(Change.all(environment)).withView(Operation.View.KEYS_ONLY);
        KeyspaceClient.Found found = reads.found(all, ReadLevel.LINEARIZABLE);
        Stream<Bytes> keys = found.keyValues().stream()
                .sorted(Comparator.comparingLong(KeyValue::createRevision).reversed())
                .map(KeyValue::key);
        if (!before.isEmpty())
            keys = keys.dropWhile(key -> !key.toUtf8().endsWith("/" + before)).skip(1);
        for (Bytes key : keys.toList()) {
            Optional<KeyValue> stored = reads.one(key, ReadLevel.STALE);
            if (stored.isPresent() && !visit.test(Change.decode(stored.get().value()))) return;
        }
    }

    /** Returns the environments that have changes. Reads one key of each. */
    List<String> listEnvironments() {
        return new Transactions(reads).run(view -> {
            List<String> names = new ArrayList<>();
            Optional<Bytes> next = view.firstKey(Change.all());
            while (next.isPresent()) {
                String name = next.get().toUtf8().split("/", -1)[1];
                names.add(name);
                next = view.firstKey(
                        new KeyRange(Change.all(name).end(), Change.all().end()));
            }
            return names;
        });
    }

    /** Returns the file contents of a change, in the order of its edits. */
    List<Bytes> texts(String environment, Change change) {
        List<Bytes> keys = new ArrayList<>();
        for (int i = 0; i < change.edits().size(); i++) keys.add(Change.textKey(environment, change.id(), i));
        List<KeyValue> found = reads.keys(keys, ReadLevel.LINEARIZABLE);
        List<Bytes> texts = new ArrayList<>();
        for (KeyValue each : found) texts.add(each == null ? Bytes.EMPTY : each.value());
        return texts;
    }

    /** Returns the scheduled releases that no restore holds, earliest first. */
    List<ScheduledRelease> listDue() {
        return new HeldSchedules(reads).listReleasable();
    }

    /** Commits a state transition. Fails with {@code CONFLICT} if the change was modified concurrently. */
    Change step(StoredChange held, String who, String action, BiFunction<ChangeFlow, Change, Change> step) {
        return step(held, who, action, step, List.of());
    }

    /** Commits a state transition, with additional operations in the same transaction. */
    Change step(
            StoredChange held,
            String who,
            String action,
            BiFunction<ChangeFlow, Change, Change> step,
            List<Operation> additional) {
        Change next = step.apply(held.flow(), held.change);
        if (next.dueMillis() > 0 && next.dueMillis() != held.change.dueMillis())
            ScheduleWarnings.checkSchedule(reads, held.environment, next);
        List<Operation> writes = held.next(next);
        writes.addAll(additional);
        writes.add(audit.record(who, action, held.environment + "/" + next.id(), next.note()));
        run(held, writes);
        return next;
    }

    /** Writes if the change is unchanged, and otherwise fails with {@code CONFLICT}. */
    void run(StoredChange held, List<Operation> writes) {
        runIf(held.unchanged(), writes);
    }

    /** Writes if the conditions hold, and otherwise fails with {@code CONFLICT}. */
    void runIf(List<Compare> conditions, List<Operation> writes) {
        KeyspaceClient.Done done = reads.run(new Operation.Txn(conditions, writes, List.of()));
        if (!done.succeeded()) throw createConflict();
    }

    /** Fails with {@code CONFLICT} if the change or its texts differ from a version that was read earlier. */
    StoredChange requireVersion(StoredChange held, DraftVersion read) {
        List<Bytes> texts = texts(held.environment, held.change);
        if (!read.equals(new DraftVersion(held.change.id(), held.change, texts))) throw createConflict();
        return held;
    }

    private static AttuneException createConflict() {
        return new AttuneException(ErrorCode.CONFLICT, "The change was taken a step further meanwhile.");
    }
}
