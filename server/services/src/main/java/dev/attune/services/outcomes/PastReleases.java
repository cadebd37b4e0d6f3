package dev.attune.services.outcomes;

import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.config.Coordinate;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.StoreView;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Finds the releases that were current just before a time, by following what each release replaced. Not thread-safe; blocks. */
public final class PastReleases {
    private final KeyspaceClient store;
    private final RolloutIndexCache rollouts;
    private final StoreView view;
    private final long timeMillis;

    /**
     * The state of a file at that time.
     *
     * @param release 0 if the file did not exist
     */
    public record Found(long release, Certainty certainty) {}

    /** How much the stored history says. */
    public enum Certainty {
        KNOWN,
        /** The file had this release, unless it was already deleted. The time of that deletion is not stored any more. */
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
                    return new Found(number, Certainty.MAYBE_DELETED);
            }
        }
        return new Found(number, Certainty.KNOWN);
    }

    private Optional<ReleaseOutcome> findOutcome(Coordinate file, Pointer pointer, long number) {
        return view.get(FileKeys.release(file, number)).map(stored -> new ReleaseOutcomes(file, pointer)
                .add(StoredRelease.decode(stored))
                .resolve(store, view.level(), rollouts)
                .get(number));
    }
}
