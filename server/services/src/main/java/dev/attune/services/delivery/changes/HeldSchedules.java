package dev.attune.services.delivery.changes;

import dev.attune.api.health.Finding;
import dev.attune.config.change.Change;
import dev.attune.config.change.ChangeEdit;
import dev.attune.config.change.ScheduledRelease;
import dev.attune.config.record.Records;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.cluster.RestoreHold;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.problems.OpenProblem;
import dev.attune.services.base.problems.ProblemScope;
import dev.attune.services.base.problems.ProblemSource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Finds the scheduled changes that fell due between a backup and its restore. Each waits until it is released, closed or scheduled again. Thread-safe; blocks. */
public final class HeldSchedules implements ProblemSource {
    private final KeyspaceClient store;

    public HeldSchedules(KeyspaceClient store) {
        this.store = store;
    }

    /** Returns the schedules that the leader may release, earliest first. Its first call after a restore stores the time. */
    List<ScheduledRelease> listReleasable(long nowMillis) {
        List<KeyValue> all = store.range(ScheduledRelease.all(), ReadLevel.STALE);
        RestoreHold hold = all.isEmpty() ? null : RestoreHold.read(store).orElse(null);
        if (hold != null && hold.resumedMillis() == 0 && !RestoreHold.isActive(store))
            store.run(new Operation.Txn(
                    List.of(Compare.valueIs(RestoreHold.KEY, Records.write(hold))),
                    List.of(new RestoreHold(hold.revision(), false, nowMillis).store()),
                    List.of()));
        return all.stream()
                .filter(each -> hold == null || !isHeld(hold, each, nowMillis))
                .map(each -> ScheduledRelease.parse(each.key()))
                .toList();
    }

    private static boolean isHeld(RestoreHold hold, KeyValue schedule, long nowMillis) {
        return schedule.modRevision() <= hold.revision()
                && ScheduledRelease.parse(schedule.key()).atMillis()
                        <= (hold.resumedMillis() == 0 ? nowMillis : hold.resumedMillis());
    }

    @Override
    public List<OpenProblem> find(long nowMillis) {
        RestoreHold hold = RestoreHold.read(store).orElse(null);
        if (hold == null) return List.of();
        List<OpenProblem> found = new ArrayList<>();
        if (RestoreHold.isActive(store))
            found.add(new OpenProblem(
                    ProblemScope.CLUSTER,
                    Finding.problem(
                            "restore-held",
                            "",
                            "This cluster was restored on hold, so it sends no notifications and releases no scheduled change of the backup.",
                            "Unless it is a temporary copy, run: attune cluster accept-restore")));
        for (KeyValue each : store.range(ScheduledRelease.all(), ReadLevel.STALE)) {
            if (!isHeld(hold, each, nowMillis)) continue;
            ScheduledRelease due = ScheduledRelease.parse(each.key());
            store.one(Change.key(due.environment(), due.id()), ReadLevel.STALE)
                    .ifPresent(change -> found.add(describe(due, Change.decode(change.value()))));
        }
        return found;
    }

    private static OpenProblem describe(ScheduledRelease due, Change change) {
        String address = due.environment() + " " + due.id();
        return new OpenProblem(
                new ProblemScope(
                        due.environment(),
                        change.edits().stream()
                                .map(ChangeEdit::application)
                                .distinct()
                                .toList(),
                        false),
                Finding.problem(
                        "schedule-held",
                        due.environment() + "/" + due.id(),
                        "Change " + due.id() + " of " + due.environment() + " fell due at "
                                + Instant.ofEpochMilli(due.atMillis())
                                + ", after the restored backup, and may have been cancelled.",
                        "Run attune change release " + address + ", or attune change close " + address + "."));
    }
}
