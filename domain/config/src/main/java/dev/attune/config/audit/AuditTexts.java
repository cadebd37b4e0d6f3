package dev.attune.config.audit;

import dev.attune.config.audit.WriteRecord.Action;
import dev.attune.config.audit.WriteRecord.Edit;
import dev.attune.model.config.Coordinate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The only reader of the targets and details of audit records. Earlier versions stored no {@link WriteRecord}, and a write of many files lists
 * them only in its targets.
 */
public final class AuditTexts {
    /** Stands for the number of a release that the target does not name. */
    public static final long UNKNOWN = -1;

    private static final Pattern TARGET =
            Pattern.compile("([^/ ]+)/([^/ ]+)/([^/ ]+)/([^ ]+)(?: release ([0-9]{1,18})| (.*))?");

    private static final Pattern STARTED = Pattern.compile("(?:by )?rollout ([0-9]{1,18})(?: started)?");
    private static final Pattern CHANGE = Pattern.compile("change ([^: ]+): .*", Pattern.DOTALL);

    private AuditTexts() {}

    /** Returns the first record of an action. */
    public static Optional<AuditRecord> find(List<AuditRecord> records, String action) {
        return records.stream().filter(each -> each.action().equals(action)).findFirst();
    }

    /** Returns the audit record that stands for a transaction without the record of a write, with one added; empty if it is no write. */
    public static Optional<AuditRecord> reconstruct(String environment, List<AuditRecord> records) {
        boolean refused = find(records, "file.refused").isPresent();
        return find(records, "rollout.start")
                .or(() -> find(records, "change.release"))
                .or(() -> records.stream()
                        .filter(each -> !listEdits(each).isEmpty())
                        .findFirst())
                .map(main -> main.withWrite(new WriteRecord(
                        environment,
                        main.timeMillis(),
                        refused ? "" : main.detail(),
                        "",
                        findRollout(records),
                        true,
                        null,
                        null)));
    }

    /** Returns the edits that a record names; none if it is not about a write. */
    public static List<Edit> listEdits(AuditRecord record) {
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

    private static long findRollout(List<AuditRecord> records) {
        return records.stream()
                .filter(each ->
                        each.action().equals("file.rollout") || each.action().equals("change.release"))
                .map(each -> STARTED.matcher(each.detail()))
                .filter(Matcher::matches)
                .mapToLong(started -> Long.parseLong(started.group(1)))
                .findFirst()
                .orElse(0);
    }

    public static String findChange(String environment, List<AuditRecord> records) {
        return find(records, "change.release")
                .map(each -> each.target().substring(environment.length() + 1))
                .or(() -> find(records, "file.change")
                        .map(each -> CHANGE.matcher(each.detail()))
                        .filter(Matcher::matches)
                        .map(found -> found.group(1)))
                .orElse("");
    }

    /** Returns the addresses of the files whose deletion a record names, also at the start and the end of a rollout. */
    public static List<String> listDeleted(AuditRecord record) {
        return Stream.of(record.target().split(", ", -1))
                .filter(each -> record.action().equals("file.delete")
                        || (record.action().startsWith("file.") && each.endsWith(" deleted")))
                .map(each -> each.split(" ", 2)[0])
                .toList();
    }
}
