package dev.attune.workflows.history;

import dev.attune.config.audit.AuditRecord;
import dev.attune.config.audit.WriteRecord.Action;
import dev.attune.config.audit.WriteRecord.Edit;
import dev.attune.model.config.Coordinate;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the files of a write from the targets of its audit records. Earlier versions, and writes of many files, have stored no more. */
final class AuditTargets {
    /** Stands for the number of a release that the target does not name. */
    static final long UNKNOWN = -1;

    private static final Pattern TARGET =
            Pattern.compile("([^/ ]+)/([^/ ]+)/([^/ ]+)/([^ ]+)(?: release ([0-9]{1,18})| (.*))?");

    private AuditTargets() {}

    /** Returns the edits that a record names; none if it is not about a write. */
    static List<Edit> listEdits(AuditRecord record) {
        Action action = findAction(record);
        if (action == null) return List.of();
        List<Edit> edits = new ArrayList<>();
        // The key in the target of a tuning step can be any text.
        for (String each : record.target().split(", ", action == Action.TUNING ? 1 : -1)) {
            Matcher target = TARGET.matcher(each);
            if (!target.matches()) continue;
            Coordinate file = new Coordinate(target.group(1), target.group(2), target.group(3), target.group(4));
            if (action == Action.RELEASE && "deleted".equals(target.group(6)))
                edits.add(new Edit(file, Action.DELETE, UNKNOWN, 0));
            else
                edits.add(new Edit(
                        file,
                        action,
                        UNKNOWN,
                        target.group(5) == null ? UNKNOWN : Long.parseLong(target.group(5)),
                        record.action().startsWith("gray.") ? target.group(6) : null,
                        null));
        }
        return edits;
    }

    private static @Nullable Action findAction(AuditRecord record) {
        return switch (record.action()) {
            case "file.publish", "file.change", "file.refused" -> Action.RELEASE;
            case "file.rollout" -> record.detail().endsWith(" started") ? Action.RELEASE : null;
            case "file.rollback" -> Action.ROLLBACK;
            case "file.delete" -> Action.DELETE;
            case "gray.publish" -> Action.CANARY_SET;
            case "gray.change" -> Action.CANARY_CHANGE;
            case "gray.drop" -> Action.CANARY_DROP;
            case "gray.promote" -> Action.CANARY_RELEASE;
            case "tune.apply", "tune.revert" -> Action.TUNING;
            default -> null;
        };
    }
}
