package dev.attune.services.write.warnings;

import dev.attune.config.record.Excerpts;
import dev.attune.http.RequestWarnings;
import dev.attune.model.Bytes;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.plan.EmergencyValues;
import dev.attune.services.write.plan.Plan;
import dev.attune.services.write.plan.ResolvedEdit;
import dev.attune.services.write.undo.RollbackIntent;
import java.util.List;

/** Finds the emergency values that a rollback or a canary rule takes back. Its author may not know of them. Blocks. */
public final class UndoneEmergencies {
    private static final int NAMES_LENGTH_MAX = 300;

    private UndoneEmergencies() {}

    /** Returns the keys whose emergency values a file has, and a content lacks. A file without keys goes by its name. */
    public static List<String> listKeys(FileSnapshot snapshot, Bytes next) {
        EmergencyValues values = EmergencyValues.read(snapshot).orElse(null);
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

    /** Checks the plan of a single file. A rollback to a time shows these keys in its diff instead. */
    static void check(Plan plan) {
        ResolvedEdit edit = plan.files().get(0).resolved();
        Bytes next = edit.bytes();
        boolean canary = edit.edit() instanceof FileEdit.PutCanary;
        if (next == null
                || !(canary
                        || (edit.edit() instanceof FileEdit.RollBack back
                                && back.intent() instanceof RollbackIntent.ToRelease))) return;
        List<String> keys = listKeys(edit.snapshot(), next);
        if (keys.isEmpty()) return;
        String names = Excerpts.truncate(String.join(", ", keys), NAMES_LENGTH_MAX);
        RequestWarnings.addDeliveryNote(
                canary
                        ? "this rule overrides the emergency value of " + names
                        : "this undid the emergency value of " + names);
    }
}
