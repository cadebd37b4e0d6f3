package dev.attune.services.files.outcomes;

import dev.attune.config.audit.AuditRecord;
import dev.attune.config.audit.AuditTexts;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.audit.AuditScanner;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreView;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the releases that were current just before a time, by following what each release replaced. Not thread-safe; blocks. */
public final class PastReleases {
    private static final int AUDIT_RECORDS_MAX = 100_000;

    private final KeyspaceClient store;
    private final RolloutIndexCache rollouts;
    private final StoreView view;
    private final long timeMillis;
    // The first deletion of each file since that time, by address; null until one is needed.
    private @Nullable Map<String, Long> deletions;
    private boolean hasAllDeletions;

    /**
     * The state of a file at that time.
     *
     * @param release 0 if the file did not exist
     * @param later the releases that have been current since, oldest first
     */
    public record Found(long release, Certainty certainty, List<Later> later) {
        Found(long release, Certainty certainty) {
            this(release, certainty, List.of());
        }
    }

    /** A release, and the revision of the write that it stems from. */
    public record Later(long release, long revision) {}

    /** How much the stored history says. */
    public enum Certainty {
        KNOWN,
        /** The file had this release, unless it was already deleted. The audit log does not go back far enough to say. */
        MAYBE_DELETED,
        /** This release is needed, and was pruned or purged. */
        PRUNED
    }

    public PastReleases(KeyspaceClient store, RolloutIndexCache rollouts, StoreView view, long timeMillis) {
        this.store = store;
        this.rollouts = rollouts;
        this.view = view;
        this.timeMillis = timeMillis;
    }

    public Found find(Coordinate file, Pointer pointer) {
        long number = pointer.stable();
        if (pointer.timeMillis() < timeMillis) return new Found(number, Certainty.KNOWN);
        Set<Long> visited = new HashSet<>();
        Deque<Later> later = new ArrayDeque<>();
        long unvisited = pointer.latest();
        while (number > 0 || unvisited > 0) {
            long next = number > 0 ? number : unvisited;
            StoredRelease stored = read(file, next).orElse(null);
            if (stored == null && number == 0 && ErasedName.covers(view, file, next)) break;
            if (stored == null) return new Found(next, Certainty.PRUNED);
            ReleaseOutcome outcome = findOutcome(file, pointer, stored);
            unvisited = Math.min(unvisited, next - 1);
            ReleaseOutcome.Deletion deletion = outcome.deletion();
            if (number > 0) {
                if (outcome.timeMillis() < timeMillis) break;
                if (!visited.add(number))
                    throw new IllegalStateException(file + ": release " + number + " replaces itself");
                later.push(new Later(
                        number,
                        read(file, stored.copyOf()).orElse(stored).release().revision()));
                number = outcome.replaced();
            } else if (deletion != null) {
                if (deletion.timeMillis() < timeMillis) break;
                number = deletion.release();
                if (deletion.author().isEmpty() && outcome.timeMillis() < timeMillis)
                    return findByAuditLog(file, deletion);
            }
        }
        return new Found(number, Certainty.KNOWN, List.copyOf(later));
    }

    /** Once a file was created again, only the audit log has the time of its deletion. */
    private Found findByAuditLog(Coordinate file, ReleaseOutcome.Deletion deletion) {
        if (deletions == null) deletions = readDeletions();
        if (deletions.getOrDefault(file.toString(), Long.MAX_VALUE) <= deletion.timeMillis() + 1)
            return new Found(deletion.release(), Certainty.KNOWN);
        return hasAllDeletions ? new Found(0, Certainty.KNOWN) : new Found(deletion.release(), Certainty.MAYBE_DELETED);
    }

    private Map<String, Long> readDeletions() {
        Map<String, Long> found = new HashMap<>();
        AuditScanner log = new AuditScanner(view, Long.MAX_VALUE, timeMillis, "delete");
        for (var commit = log.next(AUDIT_RECORDS_MAX); commit.isPresent(); commit = log.next(AUDIT_RECORDS_MAX))
            for (AuditRecord record : commit.get().records())
                if (record.timeMillis() >= timeMillis)
                    for (String file : AuditTexts.listDeleted(record))
                        found.merge(file, record.timeMillis(), Math::min);
        hasAllDeletions = log.findContinuation() == 0 && log.findRetentionLimit() == 0;
        return found;
    }

    private Optional<StoredRelease> read(Coordinate file, long number) {
        return number == 0
                ? Optional.empty()
                : view.get(FileKeys.release(file, number)).map(StoredRelease::decode);
    }

    private ReleaseOutcome findOutcome(Coordinate file, Pointer pointer, StoredRelease stored) {
        return Objects.requireNonNull(new ReleaseOutcomes(file, pointer)
                .add(stored)
                .resolve(store, view.level(), rollouts)
                .get(stored.release().number()));
    }
}
