package dev.attune.workflows.history;

import dev.attune.config.audit.AuditRecord;
import dev.attune.config.audit.WriteRecord;
import dev.attune.config.audit.WriteRecord.Action;
import dev.attune.config.audit.WriteRecord.Edit;
import dev.attune.config.audit.WriteResult;
import dev.attune.config.audit.WriteResult.Outcome;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Release;
import dev.attune.model.kv.KeyValue;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.keyspace.StoreView;
import dev.attune.services.outcomes.ReleaseOutcome;
import dev.attune.services.outcomes.ReleaseOutcomes;
import dev.attune.services.outcomes.RolloutIndexCache;
import dev.attune.services.outcomes.WriteResults;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The reader of old data: it reconstructs what the record of a write lacks, from the text of its audit records and the parents of releases.
 * Earlier versions stored no record, or no result. A write of many files lists them only in the targets of its audit records. Blocks.
 */
final class EarlierWrites {
    /** Stands for the number of a release that the target does not name. */
    static final long UNKNOWN = -1;

    private static final Pattern TARGET =
            Pattern.compile("([^/ ]+)/([^/ ]+)/([^/ ]+)/([^ ]+)(?: release ([0-9]{1,18})| (.*))?");

    private static final Pattern STARTED = Pattern.compile("(?:by )?rollout ([0-9]{1,18})(?: started)?");
    private static final Pattern CHANGE = Pattern.compile("change ([^: ]+): .*", Pattern.DOTALL);

    private EarlierWrites() {}

    /** Returns the audit record that stands for a transaction without the record of a write, with one added; empty if it is no write. */
    static Optional<AuditRecord> reconstruct(String environment, List<AuditRecord> records) {
        boolean refused = AuditedWrite.find(records, "file.refused").isPresent();
        return AuditedWrite.find(records, "rollout.start")
                .or(() -> AuditedWrite.find(records, "change.release"))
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
                        null)));
    }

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

    static String findChange(String environment, List<AuditRecord> records) {
        return AuditedWrite.find(records, "change.release")
                .map(each -> each.target().substring(environment.length() + 1))
                .or(() -> AuditedWrite.find(records, "file.change")
                        .map(each -> CHANGE.matcher(each.detail()))
                        .filter(Matcher::matches)
                        .map(found -> found.group(1)))
                .orElse("");
    }

    static List<Edit> listFiles(StoreView view, String environment, List<AuditRecord> records, String change) {
        Map<Coordinate, Edit> edits = new LinkedHashMap<>();
        for (AuditRecord record : records) listEdits(record).forEach(each -> edits.putIfAbsent(each.file(), each));
        if (!edits.isEmpty()) return List.copyOf(edits.values());
        // A change that is voted on in a rollout audits its files only at the end.
        return listChangeEdits(view, environment, change);
    }

    static List<Edit> listChangeEdits(StoreView view, String environment, String change) {
        return AuditedWrite.readChange(view, environment, change).stream()
                .flatMap(stored -> stored.edits().stream()
                        .map(each -> new Edit(
                                stored.file(environment, each),
                                each.delete() ? Action.DELETE : Action.RELEASE,
                                UNKNOWN,
                                UNKNOWN)))
                .toList();
    }

    /** Fills in the releases of an edit that was read from an audit target, if it made a release that is retained. */
    static Edit complete(StoreView view, Edit edit, long revision) {
        if (edit.before() != UNKNOWN) return edit;
        long low = 1;
        long high = view.get(FileKeys.pointer(edit.file()))
                .map(each -> Pointer.decode(each).latest())
                .orElse(0L);
        while (low <= high) {
            long middle = (low + high) >>> 1;
            Release release = view.firstKey(FileKeys.releases(edit.file(), middle, high + 1))
                    .flatMap(view::get)
                    .map(each -> StoredRelease.decode(each).release())
                    .orElse(null);
            if (release == null || release.revision() > revision) high = middle - 1;
            else if (release.revision() < revision) low = release.number() + 1;
            else
                return new Edit(
                        edit.file(),
                        edit.action() == Action.RELEASE ? Action.of(release.kind()) : edit.action(),
                        release.parent(),
                        release.number(),
                        edit.rule(),
                        null);
        }
        return edit;
    }

    /** Returns the result of a write that an earlier version has ended without storing one. */
    static WriteResult inferResult(StoreView view, RolloutIndexCache rollouts, AuditedWrite write) {
        WriteRecord.Edit edit = complete(view, write.files().get(0), write.revision());
        if (edit.after() <= 0 || edit.rule() != null) return WriteResultReader.RELEASED;
        Optional<RolloutRecord> rollout = rollouts.findDelivering(edit.file(), edit.after(), view.level());
        if (rollout.isPresent()) return WriteResults.of(rollout.get(), WriteResults.NO_REPORTS);
        KeyValue pointer = view.get(FileKeys.pointer(edit.file())).orElse(null);
        KeyValue release = view.get(FileKeys.release(edit.file(), edit.after())).orElse(null);
        if (pointer == null || release == null) return WriteResultReader.RELEASED;
        boolean undone = new ReleaseOutcomes(edit.file(), Pointer.decode(pointer))
                .add(StoredRelease.decode(release)).resolve(view.store(), view.level(), rollouts).values().stream()
                        .anyMatch(each -> each.state() == ReleaseOutcome.State.ABORTED);
        return undone ? WriteResult.of(Outcome.ROLLED_BACK, "") : WriteResultReader.RELEASED;
    }
}
