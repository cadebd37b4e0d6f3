package dev.attune.services.outcomes;

import dev.attune.config.audit.AuditRecord;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.config.Coordinate;
import dev.attune.services.audit.AuditScanner;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.StoreView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the releases that were current just before a time, by following what each release replaced. Not thread-safe; blocks. */
public final class PastReleases {
    private static final int AUDIT_RECORDS_MAX = 100_000;
    private static final String DELETED = " deleted";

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
     */
    public record Found(long release, Certainty certainty) {}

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
        long unvisited = pointer.latest();
        while (number > 0 || unvisited > 0) {
            long next = number > 0 ? number : unvisited;
            ReleaseOutcome outcome = findOutcome(file, pointer, next).orElse(null);
            if (outcome == null) return new Found(next, Certainty.PRUNED);
            unvisited = Math.min(unvisited, next - 1);
            ReleaseOutcome.Deletion deletion = outcome.deletion();
            if (number > 0) {
                if (outcome.timeMillis() < timeMillis) break;
                if (!visited.add(number))
                    throw new IllegalStateException(file + ": release " + number + " replaces itself");
                number = outcome.replaced();
            } else if (deletion != null) {
                if (deletion.timeMillis() < timeMillis) break;
                number = deletion.release();
                if (deletion.author().isEmpty() && outcome.timeMillis() < timeMillis)
                    return findByAuditLog(file, deletion);
            }
        }
        return new Found(number, Certainty.KNOWN);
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
            for (AuditRecord record : commit.get().records()) {
                if (record.timeMillis() < timeMillis || !record.action().startsWith("file.")) continue;
                for (String target : record.target().split(", ", -1))
                    if (record.action().equals("file.delete") || target.endsWith(DELETED))
                        found.merge(target.replace(DELETED, ""), record.timeMillis(), Math::min);
            }
        hasAllDeletions = log.findContinuation() == 0 && log.findRetentionLimit() == 0;
        return found;
    }

    private Optional<ReleaseOutcome> findOutcome(Coordinate file, Pointer pointer, long number) {
        return view.get(FileKeys.release(file, number)).map(stored -> new ReleaseOutcomes(file, pointer)
                .add(StoredRelease.decode(stored))
                .resolve(store, view.level(), rollouts)
                .get(number));
    }
}
