package dev.attune.services.pipeline;

import dev.attune.config.format.ListLengths;
import dev.attune.config.record.Excerpts;
import dev.attune.http.RequestWarnings;
import dev.attune.services.files.FileSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Notes the lists that a write empties, doubles or halves. */
final class ListNotes {
    private static final int KEY_LENGTH_MAX = 200;

    private ListNotes() {}

    /** A rollback returns to lists that were in use, so it gets no note. */
    static void check(Plan plan) {
        List<String> notes = new ArrayList<>();
        for (Plan.PlannedEdit each : plan.files()) {
            FileSnapshot file = each.snapshot();
            NextContent content = each.resolved().content();
            if (content == null
                    || file.current() == 0
                    || each.resolved().restored() != null
                    || !content.format().hasKeys()) continue;
            if (!ListLengths.mayHaveList(file.readCurrentContent())) continue;
            Map<String, String> before =
                    file.parse(file.readRelease(file.current())).keys();
            Map<String, String> after = content.parse().keys();
            if (before == null || after == null) continue;
            for (ListLengths.Change list : ListLengths.findDrastic(before, after))
                notes.add("The list " + Excerpts.truncate(list.key(), KEY_LENGTH_MAX) + " of " + file.file()
                        + " goes from " + list.before() + " to " + list.after() + " entries.");
        }
        WriteChecks.summarize(notes).ifPresent(RequestWarnings::addNote);
    }
}
