package dev.attune.services.write.warnings;

import dev.attune.api.warnings.WarningCode;
import dev.attune.config.change.Change;
import dev.attune.config.change.ScheduledRelease;
import dev.attune.config.format.Document;
import dev.attune.config.layers.KeySet;
import dev.attune.config.release.FilePlanner;
import dev.attune.http.RequestWarnings;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.plan.Plan;
import dev.attune.services.write.plan.ResolvedEdit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Warns if a write touches a key or a flag that a scheduled change will set. While nothing is scheduled, that costs one local read of an
 * empty range. Not thread-safe; blocks.
 */
public final class ScheduleWarnings {
    private static final int CHANGES_MAX = 100;

    private final Map<Coordinate, List<ScheduledEdit>> scheduled = new HashMap<>();

    private record ScheduledEdit(Change change, int index) {
        Optional<Document> readBase(FileSnapshot file) {
            return file.findRelease(change.edits().get(index).base()).map(file::parse);
        }

        Optional<Document> readContent(FileSnapshot file) {
            if (change.edits().get(index).delete()) return Optional.empty();
            return file.view()
                    .get(Change.textKey(file.file().environment(), change.id(), index))
                    .map(text -> parse(file, text.value()));
        }
    }

    private ScheduleWarnings(StoreView view, String environment) {
        List<Bytes> keys = view.range(ScheduledRelease.all()).stream()
                .map(each -> ScheduledRelease.parse(each.key()))
                .filter(each -> each.environment().equals(environment))
                .map(each -> Change.key(environment, each.id()))
                .toList();
        if (keys.size() > CHANGES_MAX)
            RequestWarnings.add(
                    WarningCode.NOT_CHECKED,
                    "The write was compared only with the next " + CHANGES_MAX + " scheduled changes.");
        for (KeyValue each : view.getAll(keys.subList(0, Math.min(keys.size(), CHANGES_MAX)))) {
            if (each == null) continue;
            Change change = Change.decode(each.value());
            for (int i = 0; i < change.edits().size(); i++)
                scheduled
                        .computeIfAbsent(change.file(environment, change.edits().get(i)), file -> new ArrayList<>())
                        .add(new ScheduledEdit(change, i));
        }
    }

    /** Checks the edits of a plan. */
    static void checkWrite(StoreView view, Plan plan) {
        if (plan.files().isEmpty() || view.firstKey(ScheduledRelease.all()).isEmpty()) return;

        ScheduleWarnings warnings =
                new ScheduleWarnings(view, plan.files().get(0).snapshot().file().environment());
        for (Plan.PlannedEdit each : plan.files())
            if (each.resolved().edit().changesValuesForAll()
                    && warnings.scheduled.containsKey(each.snapshot().file()))
                runCheck(each.snapshot(), () -> warnings.checkEdit(each.resolved()));
    }

    /** Compares a change that is being scheduled with the others, which may not have been scheduled when it was written. */
    public static void checkSchedule(KeyspaceClient store, String environment, Change change) {
        new Transactions(store).run(view -> {
            new ScheduleWarnings(view, environment).checkChange(view, environment, change);
            return change;
        });
    }

    private void checkChange(StoreView view, String environment, Change change) {
        FileSnapshot.SettingsCache cache = new FileSnapshot.SettingsCache();
        for (int i = 0; i < change.edits().size(); i++) {
            ScheduledEdit own = new ScheduledEdit(change, i);
            Coordinate address = change.file(environment, change.edits().get(i));
            for (ScheduledEdit other : scheduled.getOrDefault(address, List.of())) {
                if (other.change.id().equals(change.id())) continue;
                FileSnapshot file = FileSnapshot.read(view, cache, address);
                runCheck(file, () -> {
                    KeySet keys = compare(own.readBase(file), own.readContent(file));
                    KeySet theirs = compare(other.readBase(file), other.readContent(file));
                    warn(address, other.change, theirs.intersect(keys), keys.overlaps(theirs));
                });
            }
        }
    }

    private void checkEdit(ResolvedEdit write) {
        FileSnapshot file = write.snapshot();
        Optional<Document> now = file.findRelease(file.current()).map(file::parse);
        Optional<Document> next = write.edit() instanceof FileEdit.ReleaseCanary canary
                ? file.findRelease(FilePlanner.rule(file.file(), file.present(), canary.ruleName())
                                .release())
                        .map(file::parse)
                : Optional.ofNullable(write.bytes()).map(bytes -> parse(file, bytes));
        KeySet keys = compare(now, next).union(write.edit().namedKeys());
        boolean direct = write.edit() instanceof FileEdit.EditKeys || write.edit() instanceof FileEdit.Put;
        for (ScheduledEdit other : scheduled.getOrDefault(file.file(), List.of())) {
            Optional<Document> base = other.readBase(file);
            Optional<Document> content = other.readContent(file);
            KeySet theirs = compare(base, content);
            // This is the scheduled change itself, released early or planned again.
            if (!direct && keys.equals(theirs) && !compare(content, next).overlaps(theirs)) continue;
            warn(
                    file.file(),
                    other.change,
                    theirs.intersect(keys),
                    compare(base, next).overlaps(theirs));
        }
    }

    private static void warn(Coordinate file, Change change, KeySet touched, boolean conflicts) {
        if (touched.isEmpty()) return;
        RequestWarnings.add(
                WarningCode.SCHEDULED_CHANGE,
                file + ": change " + change.id() + " is scheduled to set " + touched + " at "
                        + Instant.ofEpochMilli(change.dueMillis()) + "."
                        + (conflicts ? " Whichever is released second will fail with a conflict." : "")
                        + " To cancel the schedule, run: attune change schedule " + file.environment() + " "
                        + change.id());
    }

    /** An empty content stands for a file that does not exist. */
    private static KeySet compare(Optional<Document> one, Optional<Document> other) {
        if (one.isPresent() && other.isPresent()) return KeySet.between(one.get(), other.get());
        return one.isEmpty() && other.isEmpty() ? KeySet.NONE : KeySet.WHOLE_FILE;
    }

    private static Document parse(FileSnapshot file, Bytes content) {
        return Document.storedOrBinary(file.file().file(), file.format(), content, NodeLimits.parsing());
    }

    /** A warning must not fail a write. */
    private static void runCheck(FileSnapshot file, Runnable check) {
        try {
            check.run();
        } catch (AttuneException e) {
            RequestWarnings.add(
                    WarningCode.NOT_CHECKED,
                    file.file() + " was not compared with its scheduled changes: " + e.getMessage());
        }
    }
}
