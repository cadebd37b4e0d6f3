package dev.attune.services.write.stops;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.attune.config.audit.WriteRecord;
import dev.attune.config.format.Document;
import dev.attune.config.record.Excerpts;
import dev.attune.config.record.Records;
import dev.attune.config.release.Exemption;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.release.Reversal;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.release.TunedValues;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Release;
import dev.attune.model.config.ReleaseKind;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.model.rollout.StopCause;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.RolloutKind;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.StoredReasons;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.plan.PlannedWrites;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored fact that a write of one file was stopped, and that its source may still have it. It names releases and holds nothing of their
 * contents, so purging a release leaves nothing to guess. Each has its own key, so that concurrent stops lose none.
 *
 * <p>Digests of the edit's words would survive pruning, but a purged password could be guessed from them.
 *
 * @param before the release without the edit; 0 if the file was absent
 * @param after the release with the edit; 0 for a deletion
 * @param origin who or what stopped it and why, as part of a sentence
 * @param stopper null unless a rollout was stopped or a write was undone; see {@link #findStopper}
 * @param advice the command that repeats the write; null if none is advised
 */
public record StoppedWrite(
        Coordinate file,
        Kind kind,
        long before,
        long after,
        String origin,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Stopper stopper,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String advice) {
    private static final String FOLDER = "stopped-write/";
    private static final int REASON_LENGTH_MAX = 300;
    // The records must not make a large rollback exceed the size of a transaction.
    private static final int ALL_REASONS_LENGTH_MAX = 100_000;
    private static final int PASSED_MAX = 2_000;

    /** How the write was stopped. A refusal names the first kind, which is the likely cause of the others. */
    public enum Kind {
        ROLLOUT,
        /** A rollout that another one has taken over. */
        OVERRIDDEN,
        UNDO,
        /** A rollback to a release or a time, which stops each write between the two releases. */
        ROLLBACK,
        /** The edit is the way back from an emergency release. */
        EMERGENCY
    }

    /** Who stopped the write. The names are stored. */
    public enum Stopper {
        PERSON,
        /** The guards of a protected write. */
        STAGE,
        /** Any other guard, an instance that failed, or the automatic undo. */
        ATTUNE
    }

    /** Creates the stop of a rollout whose stopper is unknown. */
    public static StoppedWrite ofRollout(FileMove move, long rollout, String reason) {
        String origin = "from rollout " + rollout + quote(reason, 1);
        return new StoppedWrite(move.file(), Kind.ROLLOUT, move.before(), move.after(), origin, null, null);
    }

    private static StoppedWrite ofReplacement(Coordinate file, Kind kind, long before, long after, String origin) {
        return new StoppedWrite(file, kind, before, after, origin, null, null);
    }

    /** A record of an earlier version may have only its origin. */
    Stopper findStopper() {
        if (stopper != null) return stopper;
        if (kind == Kind.UNDO && StoredReasons.namesAuthor(origin, WriteRecord.UNDO_AUTHOR)) return Stopper.ATTUNE;
        return kind == Kind.ROLLOUT && StoredReasons.namesStage(origin) ? Stopper.STAGE : Stopper.PERSON;
    }

    private static Stopper toStopper(RolloutRecord rollout, StopCause cause) {
        if (cause == StopCause.PERSON || cause == StopCause.OVERRIDE) return Stopper.PERSON;
        return (cause == StopCause.GUARD || cause == StopCause.UNTESTED)
                        && rollout.kind() == RolloutKind.PROTECTED_WRITE
                ? Stopper.STAGE
                : Stopper.ATTUNE;
    }

    public static KeyRange of(Coordinate file) {
        return KeyRange.prefix(SystemKeys.of(FOLDER + file + " "));
    }

    static KeyRange all(String environment) {
        return KeyRange.prefix(SystemKeys.of(FOLDER + environment + "/"));
    }

    Bytes key() {
        return SystemKeys.of(FOLDER + file + " " + kind + " " + before + " " + after);
    }

    public Operation store() {
        return Operation.Put.of(key(), Records.write(this));
    }

    /** Returns the writes that record rollouts, for the transaction that stops them. Blocks. */
    public static List<Operation> planRecords(StoreView view, List<RolloutRecord> stopped, StopCause cause) {
        Set<FileMove> recorded = new HashSet<>();
        return stopped.stream()
                .flatMap(each -> list(view, each, cause, Set.of(), null))
                .filter(each -> recorded.add(new FileMove(each.file, each.before, each.after)))
                .map(StoppedWrite::store)
                .toList();
    }

    /**
     * @param harmed the applications whose files are recorded, with those that they import; empty for all
     * @param advice the command that repeats the write; null if none is advised
     */
    public static List<Operation> planRecords(
            StoreView view, RolloutRecord stopped, StopCause cause, Set<String> harmed, @Nullable String advice) {
        return list(view, stopped, cause, harmed, advice)
                .map(StoppedWrite::store)
                .toList();
    }

    private static Stream<StoppedWrite> list(
            StoreView view, RolloutRecord rollout, StopCause cause, Set<String> harmed, @Nullable String advice) {
        String origin = "from rollout " + rollout.number()
                + quote(rollout.reason(), rollout.plan().files().size());
        return OwnStops.selectUsed(view, rollout, harmed).stream()
                .flatMap(planned -> findMove(view, rollout, planned).stream())
                .map(move -> new StoppedWrite(
                        move.file(),
                        cause == StopCause.OVERRIDE ? Kind.OVERRIDDEN : Kind.ROLLOUT,
                        move.before(),
                        move.after(),
                        origin,
                        toStopper(rollout, cause),
                        advice));
    }

    /** Returns a rollout's move with the writes that were merged since; empty for the trial of a policy, which comes from no source. */
    private static Optional<FileMove> findMove(StoreView view, RolloutRecord rollout, FileMove planned) {
        Coordinate file = planned.file();
        if (planned.before() == planned.after()
                || readRelease(view, file, planned.after())
                        .filter(each -> each.release().kind() == ReleaseKind.TUNING)
                        .isPresent()) return Optional.empty();
        return Optional.of(view.get(FileKeys.pointer(file))
                .flatMap(stored -> Pointer.decode(stored).findLock(rollout.number()))
                .map(lock -> new FileMove(file, lock.former(), lock.release()))
                .orElse(planned));
    }

    static Optional<StoredRelease> readRelease(StoreView view, Coordinate file, long number) {
        return number == 0
                ? Optional.empty()
                : view.get(FileKeys.release(file, number)).map(StoredRelease::decode);
    }

    /** Returns the write that records what a rollback or an emergency release replaces; empty for any other edit. */
    public static Optional<Operation> planRecord(FileEdit edit, PlannedWrites.Move move, Batch batch) {
        ReleaseMetadata metadata = batch.metadata();
        Reversal reversal = edit.reversal();
        boolean rollback = reversal != null || metadata.kind() == ReleaseKind.ROLLBACK;
        if (!(rollback || metadata.has(Exemption.EMERGENCY))
                || !edit.changesValuesForAll()
                || move.before() == move.after()) return Optional.empty();
        String origin = "by " + metadata.author()
                + quote(metadata.message(), batch.edits().size());
        StoppedWrite stop;
        if (reversal == null)
            stop = ofReplacement(
                    move.file(),
                    rollback ? Kind.ROLLBACK : Kind.EMERGENCY,
                    /* before= */ move.after(),
                    /* after= */ move.before(),
                    origin);
        else if (reversal.undone() == null)
            stop = ofReplacement(move.file(), Kind.ROLLBACK, reversal.restored(), move.before(), origin);
        else
            stop = new StoppedWrite(
                    move.file(),
                    Kind.UNDO,
                    reversal.restored(),
                    reversal.undone(),
                    origin,
                    metadata.author().equals(WriteRecord.UNDO_AUTHOR) ? Stopper.ATTUNE : Stopper.PERSON,
                    null);
        return Optional.of(stop.store());
    }

    private static String quote(String reason, int files) {
        int lengthMax = Math.min(REASON_LENGTH_MAX, 1 + ALL_REASONS_LENGTH_MAX / Math.max(1, files));
        return reason.isEmpty() ? "" : ", \"" + Excerpts.truncate(reason, lengthMax) + "\"";
    }

    /**
     * Visits the two contents of each stopped edit, with null for an absent file. Returns false if some are unknown, because their releases were
     * deleted or are too many. Blocks.
     */
    boolean forEachEdit(StoreView view, BiConsumer<@Nullable Document, @Nullable Document> visitor) {
        StoredRelease later = readRelease(view, file, after).orElse(null);
        if (later == null && after > 0) return false;
        for (int passed = 0; passed < PASSED_MAX; passed++) {
            Release write = kind == Kind.ROLLBACK && later != null ? later.release() : null;
            long number = write == null ? before : Math.max(before, write.parent());
            StoredRelease earlier = readRelease(view, file, number).orElse(null);
            if (earlier == null && number > 0) return false;
            if (write == null || write.kind() != ReleaseKind.TUNING || write.parent() != number)
                visitor.accept(parse(earlier), parse(later));
            if (number == before) return true;
            later = earlier;
        }
        return false;
    }

    @Nullable Document parse(@Nullable StoredRelease release) {
        return release == null
                ? null
                : Objects.requireNonNullElse(release.tuned(), TunedValues.NONE)
                        .removeFrom(Document.storedOrBinary(
                                file.file(),
                                release.formatOf(file.file()),
                                release.release().text(),
                                NodeLimits.parsing()));
    }
}
