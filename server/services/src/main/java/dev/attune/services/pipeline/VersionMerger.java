package dev.attune.services.pipeline;

import dev.attune.config.edit.KeyEdit;
import dev.attune.config.edit.KeyMerge;
import dev.attune.config.format.Document;
import dev.attune.config.format.InvalidDocumentException;
import dev.attune.config.release.FilePlan;
import dev.attune.config.release.FilePlanner;
import dev.attune.config.release.GrayRule;
import dev.attune.config.release.MergedCopy;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.release.RolloutLock;
import dev.attune.config.release.TxnAttachments;
import dev.attune.config.settings.CompatibilityLevel;
import dev.attune.http.memory.RequestMemory;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Compare;
import dev.attune.rollout.plan.FileMove;
import dev.attune.services.checks.ContentChecker;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.StoredPointers;
import dev.attune.services.imports.PendingFiles;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.memory.NodeLimits;
import dev.attune.services.pipeline.Plan.PlannedEdit;
import dev.attune.store.StagedTxn;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Merges the edits of one plan into the other versions of their files: the two sides of a rollout, and the release of each canary rule.
 * Each version gets a validated copy with the changed keys. A canary rule keeps the keys that it overrides. An edit that overlaps a rollout
 * stays as it is, so the lock refuses it. It only reads. Not thread-safe.
 */
final class VersionMerger {
    /** How a plan treats the rollouts of its files. */
    enum Mode {
        /** It needs the files for itself. */
        EXCLUSIVE,
        ORDINARY,
        /** No other version can refuse it. */
        URGENT
    }

    /** The parts that all plans share. */
    record Parts(KeyspaceClient store, ContentChecker checker, EditValidator validator, RunningRollouts rollouts) {}

    private final Parts parts;
    private final Plan plan;
    private final PendingFiles pending;
    private final Set<Long> replaced;
    private final Mode mode;
    private final Map<Long, Optional<Set<FileMove>>> open = new HashMap<>();
    private final Set<Long> merged = new HashSet<>();
    private final Set<Long> overlapped = new HashSet<>();
    // The copies that the same instances get, by the description of their version.
    private final Map<String, Map<Coordinate, ResolvedEdit>> versions = new TreeMap<>();
    private long copiedBytes;

    /** @param replaced the rollouts that the plan ends */
    VersionMerger(Parts parts, Plan plan, PendingFiles pending, Set<Long> replaced, Mode mode) {
        this.parts = parts;
        this.plan = plan;
        this.pending = pending;
        this.replaced = replaced;
        this.mode = mode == Mode.ORDINARY && plan.isUrgent() ? Mode.URGENT : mode;
    }

    Plan merge() {
        List<PlannedEdit> files = new ArrayList<>();
        Map<Coordinate, AttuneException> failures = new LinkedHashMap<>(plan.failures());
        for (PlannedEdit each : plan.files()) {
            try {
                files.add(merge(each));
            } catch (AttuneException e) {
                failures.put(
                        each.resolved().file(),
                        plan.batch().describe(each.resolved().file(), e));
            }
        }
        merged.removeAll(overlapped);
        List<Compare> conditions = new ArrayList<>(plan.conditions());
        if (failures.isEmpty() && mode != Mode.URGENT)
            versions.forEach((name, copies) -> conditions.addAll(checkTogether(name, copies)));
        return new Plan(plan.batch(), files, conditions, failures, merged);
    }

    private PlannedEdit merge(PlannedEdit edit) {
        FileSnapshot snapshot = edit.snapshot();
        Pointer pointer = snapshot.pointer().orElse(null);
        if (pointer == null || (pointer.hold() == null && (pointer.gray().isEmpty() || !canariesFollow()))) return edit;
        Pointer origin =
                replaced.isEmpty() ? pointer : StoredPointers.readUndone(snapshot.view(), snapshot.file(), replaced);
        RolloutLock lock = origin.hold();
        if (lock != null && mode != Mode.EXCLUSIVE) merged.add(lock.rollout());
        // The second lock must end first.
        if (origin.second() != null) {
            overlapped.add(origin.second().rollout());
            return edit;
        }
        List<MergedCopy> copies = copyVersions(edit.resolved(), origin).orElse(null);
        if (copies == null) {
            if (lock != null) overlapped.add(lock.rollout());
            return edit;
        }
        return edit.withWrite(metadata -> {
            // Like that of a queued rollout, this release is planned without regard to the lock.
            FilePlan own = edit.write().apply(lock == null ? metadata : metadata.by(ReleaseMetadata.WAITING));
            return own instanceof FilePlan.Unchanged || metadata.rollout() == ReleaseMetadata.WAITING
                    ? own
                    : FilePlanner.merge(snapshot.file(), origin, own, copies, metadata);
        });
    }

    private boolean canariesFollow() {
        return parts.store.compatibilityLevel().enables(CompatibilityLevel.Behavior.CANARIES_FOLLOW);
    }

    /** Returns empty if the edit cannot be merged. */
    private Optional<List<MergedCopy>> copyVersions(ResolvedEdit edit, Pointer origin) {
        FileSnapshot snapshot = edit.snapshot();
        RolloutLock lock = origin.hold();
        if (lock != null
                && (edit.edit() instanceof FileEdit.OfCanary
                        || findMoves(snapshot, lock).isEmpty())) return Optional.empty();
        Document next = parseNext(edit).orElse(null);
        Document base = next == null ? null : parse(snapshot, origin.stable()).orElse(null);
        if (next == null || base == null) return Optional.empty();
        FileCopier copier = new FileCopier(edit, origin, base, next);
        if (lock != null && !copier.copyRollout(lock)) return Optional.empty();
        if (canariesFollow()) origin.gray().forEach(copier::copyRule);
        return Optional.of(copier.copies);
    }

    /** Returns the releases with which a rollout started; empty if it admits no write. */
    private Optional<Set<FileMove>> findMoves(FileSnapshot snapshot, RolloutLock lock) {
        if (mode == Mode.EXCLUSIVE) return Optional.empty();
        return open.computeIfAbsent(lock.rollout(), number -> parts.rollouts
                .findOpen(snapshot.view(), snapshot.file().environment(), lock, mode == Mode.URGENT)
                .filter(found -> replaced.containsAll(parts.rollouts.listQueued(
                        plan.files().stream().map(PlannedEdit::snapshot).toList())))
                .map(found -> Set.copyOf(found.files())));
    }

    /** Returns the content that an edit makes current, if there is one. */
    private static Optional<Document> parseNext(ResolvedEdit edit) {
        FileSnapshot snapshot = edit.snapshot();
        if (edit.edit() instanceof FileEdit.ReleaseCanary canary)
            return parse(
                    snapshot,
                    FilePlanner.rule(edit.file(), snapshot.present(), canary.ruleName())
                            .release());
        NextContent content = edit.content();
        return content == null || edit.edit() instanceof FileEdit.OfCanary
                ? Optional.empty()
                : tryParsing(content::parse);
    }

    /** Returns the content of a release; empty for 0, and for one that only earlier rules allowed. */
    static Optional<Document> parse(FileSnapshot snapshot, long release) {
        return release == 0
                ? Optional.empty()
                : tryParsing(() ->
                        snapshot.readRelease(release).parse(snapshot.file().file(), NodeLimits.parsing()));
    }

    private static Optional<Document> tryParsing(Supplier<Document> parser) {
        try {
            return Optional.of(parser.get());
        } catch (InvalidDocumentException e) {
            return Optional.empty();
        }
    }

    private List<Compare> checkTogether(String version, Map<Coordinate, ResolvedEdit> copies) {
        try {
            return parts.validator.checkTogether(plan.files().stream()
                    .map(each -> copies.getOrDefault(each.resolved().file(), each.resolved()))
                    .toList());
        } catch (AttuneException e) {
            throw explain(version, e);
        }
    }

    private static AttuneException explain(String version, AttuneException failure) {
        return Plan.Exposure.explain("Together with " + version + ": ", failure);
    }

    /** Copies the versions of one file. */
    private final class FileCopier {
        private final ResolvedEdit edit;
        private final FileSnapshot snapshot;
        private final Pointer origin;
        private final Document base;
        private final Document next;
        private final List<MergedCopy> copies = new ArrayList<>();

        FileCopier(ResolvedEdit edit, Pointer origin, Document base, Document next) {
            this.edit = edit;
            this.snapshot = edit.snapshot();
            this.origin = origin;
            this.base = base;
            this.next = next;
        }

        /** Copies the side of a rollout that is not current. Returns false if the edit overlaps the rollout. */
        boolean copyRollout(RolloutLock lock) {
            boolean switched = origin.stable() == lock.release();
            long other = switched ? lock.former() : lock.release();
            List<KeyEdit> named = edit.edit() instanceof FileEdit.EditKeys keys ? keys.keys() : List.of();
            // Sending the current content is a decision about the rollout's keys, unless it repeats a merged write.
            if (named.isEmpty()
                    && next.bytes().equals(base.bytes())
                    && findMoves(snapshot, lock)
                            .orElseThrow()
                            .contains(new FileMove(edit.file(), lock.former(), lock.release()))) return false;
            if (parse(snapshot, other)
                    .filter(side -> !KeyMerge.overlaps(base, next, named, side))
                    .isEmpty()) return false;
            Optional<MergedCopy> copy =
                    copy(other, (switched ? "the rollback of rollout " : "rollout ") + lock.rollout());
            copy.ifPresent(copies::add);
            return copy.isPresent();
        }

        /** Copies the release of a rule, both with and without the change of a rollout. */
        void copyRule(GrayRule rule) {
            if (edit.edit() instanceof FileEdit.OfCanary own && own.ruleName().equals(rule.name())) return;
            Map<Long, String> sides = new TreeMap<>(Map.of(rule.release(), "canary rule " + rule.name()));
            for (RolloutLock lock : origin.locks())
                for (long each : List.of(lock.undo(rule.release()), lock.apply(rule.release())))
                    sides.putIfAbsent(each, "canary rule " + rule.name() + " and rollout " + lock.rollout());
            List<MergedCopy> made = new ArrayList<>();
            sides.forEach((release, name) -> copy(release, name).ifPresent(made::add));
            if (made.size() == sides.size()
                    && made.stream()
                            .anyMatch(each -> each.followsParent()
                                    || !each.content()
                                            .bytes()
                                            .equals(each.source().text()))) copies.addAll(made);
        }

        private Optional<MergedCopy> copy(long release, String version) {
            Document target = parse(snapshot, release).orElse(null);
            Bytes bytes =
                    target == null ? null : KeyMerge.carry(base, next, target).orElse(null);
            if (target == null || bytes == null) return Optional.empty();
            RequestMemory.announce(3L * bytes.size());
            try {
                copiedBytes += bytes.size();
                StagedTxn.requireSize(copiedBytes);
                NextContent content = new NextContent(edit.file(), next.format(), bytes, next.suppliedSecrets(), null);
                Document document = content.parse();
                TxnAttachments checked = parts.checker.check(snapshot, document, pending);
                versions.computeIfAbsent(version, none -> new HashMap<>())
                        .put(edit.file(), new ResolvedEdit(edit.edit(), snapshot, content));
                return Optional.of(new MergedCopy(
                        snapshot.readRelease(release).release(),
                        !KeyMerge.overlaps(base, next, List.of(), target),
                        new FilePlanner.Content(document),
                        checked));
            } catch (AttuneException e) {
                if (mode == Mode.URGENT && e.code().retry() != ErrorCode.Retry.SAFE) return Optional.empty();
                throw explain(version, e);
            }
        }
    }
}
