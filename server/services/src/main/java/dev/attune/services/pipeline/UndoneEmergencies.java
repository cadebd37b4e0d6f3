package dev.attune.services.pipeline;

import dev.attune.config.record.Excerpts;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.services.undo.RollbackIntent;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the emergency values that a rollback or a canary rule takes back. Its author may not know of them. Blocks. */
public final class UndoneEmergencies {
    private static final int NAMES_LENGTH_MAX = 300;

    private final Map<Coordinate, EmergencyValues> files;

    public UndoneEmergencies(KeyspaceClient store, String environment, ReadLevel level) {
        this.files = EmergencyValues.list(store, environment, level);
    }

    /** Returns the keys whose current emergency values a content lacks. A file without keys goes by its name. */
    public List<String> listKeys(FileSnapshot snapshot, Bytes next) {
        EmergencyValues values = files.get(snapshot.file());
        if (values == null) return List.of();
        List<EmergencyValues.Entry> kept = values.findCurrent(snapshot.format(), next);
        return values
                .findCurrent(snapshot.format(), snapshot.current() == 0 ? null : snapshot.readCurrentContent())
                .stream()
                .filter(each -> !each.rollback() && !kept.contains(each))
                .map(EmergencyValues.Entry::key)
                .distinct()
                .toList();
    }

    /** Returns a warning in ASCII about the plan of a single file. A rollback to a time shows these keys in its diff instead. */
    static Optional<String> describe(KeyspaceClient store, Plan plan) {
        ResolvedEdit edit = plan.files().get(0).resolved();
        Bytes next = edit.bytes();
        boolean canary = edit.edit() instanceof FileEdit.PutCanary;
        if (next == null
                || !(canary
                        || (edit.edit() instanceof FileEdit.RollBack back
                                && back.intent() instanceof RollbackIntent.ToRelease))) return Optional.empty();
        FileSnapshot snapshot = edit.snapshot();
        List<String> keys = new UndoneEmergencies(
                        store, edit.file().environment(), snapshot.view().level())
                .listKeys(snapshot, next);
        if (keys.isEmpty()) return Optional.empty();
        String names =
                Excerpts.truncate(String.join(", ", keys), NAMES_LENGTH_MAX).replaceAll("[^ -~]", "?");
        return Optional.of(
                canary
                        ? "this rule overrides the emergency value of " + names
                        : "this rollback undid the emergency value of " + names);
    }
}
