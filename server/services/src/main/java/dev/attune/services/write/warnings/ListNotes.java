package dev.attune.services.write.warnings;

import dev.attune.config.format.Document;
import dev.attune.config.format.ListLengths;
import dev.attune.config.record.Excerpts;
import dev.attune.http.RequestWarnings;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.write.plan.NextContent;
import dev.attune.services.write.plan.Plan;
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
            Document parsed = content.parsed();
            if (parsed != null && !ListLengths.mayHaveLists(parsed)) continue;
            if (!ListLengths.mayDiffer(file.readCurrentContent(), content.bytes())) continue;
            for (ListLengths.Change list : compare(file, content))
                notes.add("The list " + Excerpts.truncate(list.key(), KEY_LENGTH_MAX) + " of " + file.file()
                        + " goes from " + list.before() + " to " + list.after() + " entries.");
        }
        WriteChecks.summarize(notes).ifPresent(RequestWarnings::addNote);
    }

    private static List<ListLengths.Change> compare(FileSnapshot file, NextContent content) {
        try {
            Map<String, String> before =
                    file.parse(file.readRelease(file.current())).keys();
            Map<String, String> after = content.parse().keys();
            return before == null || after == null ? List.of() : ListLengths.findDrastic(before, after);
        } catch (AttuneException e) {
            // The write may replace a release that is too large for this node to parse.
            if (e.code() != ErrorCode.TOO_LARGE) throw e;
            return List.of();
        }
    }
}
