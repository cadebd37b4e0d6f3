package dev.attune.services.write.plan;

import dev.attune.config.format.Document;
import dev.attune.config.layers.KeySet;
import dev.attune.config.release.Exemption;
import dev.attune.config.release.FileLayers;
import dev.attune.config.release.FilePlan;
import dev.attune.config.release.FilePlanner;
import dev.attune.config.release.GrayRule;
import dev.attune.config.release.MergedCopy;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.release.RolloutLock;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.release.TxnAttachments;
import dev.attune.http.RequestMemory;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.ReleaseKind;
import dev.attune.model.kv.Compare;
import dev.attune.rollout.plan.FileMove;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.StoredPointers;
import dev.attune.services.files.checks.ContentChecker;
import dev.attune.services.files.imports.PendingFiles;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.plan.Plan.PlannedEdit;
import dev.attune.services.write.undo.RollbackHistory;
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

/**
 * Merges the edits of one plan into the other versions of their files, which {@link FileLayers} computes. Each version gets a validated copy.
 * An edit that overlaps a rollout stays as it is, so the lock refuses it. It only reads. Not thread-safe.
 */
public final class VersionMerger {
    /** How a plan treats the rollouts of its files. */
    public enum Mode {
        /** It needs the files for itself. */
        EXCLUSIVE,
        ORDINARY,
        /** No other version can refuse it. */
        URGENT
    }

    /** The parts that all plans share. */
    public record Parts(ContentChecker checker, EditValidator validator, RunningRollouts rollouts) {}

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
    public VersionMerger(Parts parts, Plan plan, PendingFiles pending, Set<Long> replaced, Mode mode) {
        this.parts = parts;
        this.plan = plan;
        this.pending = pending;
        this.replaced = replaced;
        this.mode = mode == Mode.ORDINARY && plan.isUrgent() ? Mode.URGENT : mode;
    }

    public Plan merge() {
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
        return new Plan(plan.batch(), files, conditions, failures, merged, plan.ended());
    }

    private PlannedEdit merge(PlannedEdit edit) {
        FileSnapshot snapshot = edit.snapshot();
        Pointer pointer = snapshot.pointer().orElse(null);
        if (pointer == null || (pointer.hold() == null && pointer.gray().isEmpty())) return edit;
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

    /** Returns empty if the edit cannot be merged. */
    private Optional<List<MergedCopy>> copyVersions(ResolvedEdit edit, Pointer origin) {
        FileSnapshot snapshot = edit.snapshot();
        RolloutLock lock = origin.hold();
        if (lock != null
                && (edit.edit() instanceof FileEdit.OfCanary
                        || findMoves(snapshot, lock).isEmpty())) return Optional.empty();
        Document next = parseNext(edit).orElse(null);
        if (next == null) return Optional.empty();
        FileCopier copier = new FileCopier(edit, snapshot.readLayers(origin), next);
        if (lock != null && !copier.copyRollout(lock)) return Optional.empty();
        // A rule that is being released shares the version of its rollout, and an unedited one is on both sides of an
        // edit.
        Set<Long> copied = new HashSet<>(lock == null ? Set.of() : Set.of(lock.release()));
        for (GrayRule each : origin.gray()) if (copied.add(each.release())) copier.copyRule(each);
        if (lock != null && lock.changesOnlyRules())
            for (GrayRule each : origin.listOtherRules()) if (copied.add(each.release())) copier.copyRule(each);
        return Optional.of(copier.copies);
    }

    /** Returns the releases with which a rollout started; empty if it admits no write. */
    private Optional<Set<FileMove>> findMoves(FileSnapshot snapshot, RolloutLock lock) {
        if (mode == Mode.EXCLUSIVE) return Optional.empty();
        return open.computeIfAbsent(
                lock.rollout(),
                number -> parts.rollouts
                        .findOpen(snapshot.view(), snapshot.file().environment(), lock, mode == Mode.URGENT)
                        .filter(found -> replaced.containsAll(parts.rollouts.listQueued(
                                plan.files().stream().map(PlannedEdit::snapshot).toList())))
                        .map(found -> Set.copyOf(found.files())));
    }

    /** Returns the content that an edit makes current, if there is one. */
    private static Optional<Document> parseNext(ResolvedEdit edit) {
        FileSnapshot snapshot = edit.snapshot();
        if (edit.edit() instanceof FileEdit.ReleaseCanary canary)
            return Optional.of(snapshot.parse(
                    snapshot.readRelease(FilePlanner.rule(edit.file(), snapshot.present(), canary.ruleName())
                            .release())));
        if (edit.restored() != null) return Optional.of(snapshot.parse(edit.restored()));
        return edit.edit() instanceof FileEdit.OfCanary
                ? Optional.empty()
                : edit.newContent().map(NextContent::parse);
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
        private final FileLayers layers;
        private final Document next;
        private final KeySet written;
        private final List<MergedCopy> copies = new ArrayList<>();

        FileCopier(ResolvedEdit edit, FileLayers layers, Document next) {
            this.edit = edit;
            this.snapshot = edit.snapshot();
            this.layers = layers;
            this.next = next;
            this.written = layers.findChangedKeys(next)
                    .union(edit.edit().namedKeys())
                    .union(edit.tuning().redeclared());
        }

        /** Copies the side of a rollout that is not current. Returns false if the edit overlaps the rollout. */
        boolean copyRollout(RolloutLock lock) {
            FileLayers.Version rollout = layers.findRollout().orElseThrow();
            if (rollout.keys().isWholeFile() || written.overlaps(rollout.keys()) || revertsRollout(lock)) return false;
            if (lock.changesOnlyRules()) return true;
            Optional<MergedCopy> copy = copy(rollout);
            copy.ifPresent(copies::add);
            return copy.isPresent();
        }

        /** A whole file that changes nothing can only be meant for the rollout's keys, unless it is the retry of a merged write. */
        private boolean revertsRollout(RolloutLock lock) {
            return written.isEmpty()
                    && edit.newContent().isPresent()
                    && next.bytes().equals(snapshot.readCurrentContent())
                    && (plan.batch().metadata().has(Exemption.EMERGENCY) || !hasMergedWrite(lock));
        }

        /** A tuning step does not count. */
        private boolean hasMergedWrite(RolloutLock lock) {
            Set<FileMove> moves = findMoves(snapshot, lock).orElseThrow();
            long last = RollbackHistory.findLastWrite(snapshot).release().number();
            return moves.stream().anyMatch(each -> each.file().equals(edit.file()) && last > each.after());
        }

        /** Copies all versions of a rule, or none. */
        void copyRule(GrayRule rule) {
            if (edit.edit() instanceof FileEdit.OfCanary own && own.ruleName().equals(rule.name())) return;
            List<FileLayers.Version> all = layers.listVersions(rule);
            if (all.get(0).keys().isWholeFile()) return;
            List<MergedCopy> made =
                    all.stream().flatMap(each -> copy(each).stream()).toList();
            if (made.size() == all.size() && made.stream().anyMatch(MergedCopy::isNeeded)) copies.addAll(made);
        }

        private Optional<MergedCopy> copy(FileLayers.Version version) {
            Bytes bytes = layers.carry(version, next).map(Document::bytes).orElse(null);
            if (bytes == null) return Optional.empty();
            RequestMemory.announce(3L * bytes.size());
            try {
                copiedBytes += bytes.size();
                StagedTxn.requireSize(copiedBytes);
                NextContent content = new NextContent(edit.file(), next.format(), bytes, next.suppliedSecrets(), null);
                Document document = content.parse();
                TxnAttachments checked = parts.checker.check(snapshot, document, pending);
                versions.computeIfAbsent(version.name(), none -> new HashMap<>())
                        .put(edit.file(), new ResolvedEdit(edit.edit(), snapshot, content));
                boolean follows = plan.batch().metadata().kind() == ReleaseKind.TUNING
                        || !written.overlaps(version.keys().union(KeySet.between(next, document)));
                List<StoredRelease> earlier = new ArrayList<>(ContentParser.listReplaced(snapshot, null));
                earlier.addFirst(snapshot.readRelease(version.release()));
                if (edit.restored() != null) earlier.add(edit.restored());
                return Optional.of(new MergedCopy(
                        earlier.getFirst(),
                        version.ruleKeys(),
                        follows,
                        new FilePlanner.Content(
                                        document,
                                        layers.carryTuned(version, edit.tuning().values()))
                                .withSpelled(ScalarReadings.carry(snapshot, document, earlier)),
                        checked));
            } catch (AttuneException e) {
                if (mode == Mode.URGENT && e.code().retry() != ErrorCode.Retry.SAFE) return Optional.empty();
                throw explain(version.name(), e);
            }
        }
    }
}
