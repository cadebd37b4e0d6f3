package dev.attune.workflows.history;

import dev.attune.config.audit.AuditRecord;
import dev.attune.config.audit.AuditTexts;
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
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.outcomes.ReleaseOutcome;
import dev.attune.services.files.outcomes.ReleaseOutcomes;
import dev.attune.services.files.outcomes.RolloutIndexCache;
import dev.attune.services.files.outcomes.WriteResults;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reconstructs what the record of a write lacks, from releases and changes. Earlier versions stored no record, or no result. Blocks.
 *
 * <p>It does so on each read, because a backfill would have to rewrite the hash chain.
 */
final class EarlierWrites {
    private EarlierWrites() {}

    static List<Edit> listFiles(StoreView view, String environment, List<AuditRecord> records, String change) {
        Map<Coordinate, Edit> edits = new LinkedHashMap<>();
        for (AuditRecord record : records)
            AuditTexts.listEdits(record).forEach(each -> edits.putIfAbsent(each.file(), each));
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
                                AuditTexts.UNKNOWN,
                                AuditTexts.UNKNOWN)))
                .toList();
    }

    /** Fills in the releases of an edit that was read from an audit target, if it made a release that is retained. */
    static Edit complete(StoreView view, Edit edit, long revision) {
        if (edit.before() != AuditTexts.UNKNOWN) return edit;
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
