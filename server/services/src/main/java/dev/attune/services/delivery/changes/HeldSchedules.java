package dev.attune.services.delivery.changes;

import dev.attune.api.health.Finding;
import dev.attune.config.change.Change;
import dev.attune.config.change.ChangeEdit;
import dev.attune.config.change.ScheduledRelease;
import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.base.cluster.RestoreHold;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.problems.OpenProblem;
import dev.attune.services.base.problems.ProblemScope;
import dev.attune.services.base.problems.ProblemSource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the scheduled changes that a restore holds, or whose releaser has lost the permission. Each waits until it is released, closed or scheduled again. Thread-safe; blocks. */
public final class HeldSchedules implements ProblemSource {
    private final KeyspaceClient store;

    public HeldSchedules(KeyspaceClient store) {
        this.store = store;
    }

    /** Returns the schedules that the leader may release, earliest first. */
    List<ScheduledRelease> listReleasable() {
        List<KeyValue> all = store.range(ScheduledRelease.all(), ReadLevel.STALE);
        RestoreHold hold = all.isEmpty() ? null : RestoreHold.read(store).orElse(null);
        return all.stream()
                .filter(each -> !isHeld(hold, each))
                .map(each -> ScheduledRelease.parse(each.key()))
                .toList();
    }

    /** Returns whether a restore holds the schedule with this key. */
    boolean isHeld(Bytes key) {
        return store.one(key, ReadLevel.STALE)
                .filter(each -> isHeld(RestoreHold.read(store).orElse(null), each))
                .isPresent();
    }

    private static boolean isHeld(@Nullable RestoreHold hold, KeyValue schedule) {
        return hold != null
                && schedule.modRevision() <= hold.revision()
                && (hold.resumedMillis() == 0
                        || ScheduledRelease.parse(schedule.key()).atMillis() <= hold.resumedMillis());
    }

    @Override
    public List<OpenProblem> find(long nowMillis) {
        RestoreHold hold = RestoreHold.read(store).orElse(null);
        List<OpenProblem> found = new ArrayList<>();
        if (RestoreHold.isActive(store))
            found.add(new OpenProblem(
                    ProblemScope.CLUSTER,
                    Finding.problem(
                            "restore-held",
                            "",
                            "This cluster was restored on hold, so it sends no notifications.",
                            "Unless it is a temporary copy, run: attune cluster accept-restore")));
        for (KeyValue each : store.range(ScheduledRelease.all(), ReadLevel.STALE)) {
            ScheduledRelease due = ScheduledRelease.parse(each.key());
            KeyValue stored = store.one(Change.key(due.environment(), due.id()), ReadLevel.STALE)
                    .orElse(null);
            if (stored == null) continue;
            Change change = Change.decode(stored.value());
            Optional<String> reason = isHeld(hold, each)
                    ? Optional.of("It is from the restored backup, and may have been cancelled since.")
                    : store.one(ReleasePlan.key(due.environment(), due.id()), ReadLevel.STALE)
                            .flatMap(plan -> Records.read(plan.value(), ReleasePlan.class)
                                    .findLostPermission(store, due.environment(), change, nowMillis));
            reason.ifPresent(why -> found.add(describe(due, change, why, nowMillis)));
        }
        return found;
    }

    private static OpenProblem describe(ScheduledRelease due, Change change, String reason, long nowMillis) {
        String address = due.environment() + " " + due.id();
        Instant time = Instant.ofEpochMilli(due.atMillis());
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
                        "Change " + due.id() + " of " + due.environment() + " is not released at " + time + ". "
                                + reason,
                        due.atMillis() > nowMillis
                                ? "Run attune change schedule " + address + " --at " + time
                                        + ", or attune change close " + address + "."
                                : "Run attune change release " + address + ", or attune change close " + address
                                        + "."));
    }
}
