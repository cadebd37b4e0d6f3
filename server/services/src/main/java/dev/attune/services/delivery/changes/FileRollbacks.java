package dev.attune.services.delivery.changes;

import dev.attune.config.audit.RollbackRecord;
import dev.attune.config.diff.KeyDiff;
import dev.attune.config.diff.ProfileKeys;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Reversal;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.StoredPointers;
import dev.attune.services.files.outcomes.ReleaseOutcomes;
import dev.attune.services.files.outcomes.RolloutIndexCache;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The released rollbacks of one file. It decides which writes they have undone. Not thread-safe; blocks. */
final class FileRollbacks {
    private final KeyspaceClient store;
    private final RolloutIndexCache rollouts;
    private final StoreView view;
    private final Coordinate file;

    // Newest first.
    private final Deque<Rollback> unexamined = new ArrayDeque<>();
    // Those that are not undone themselves, oldest first.
    private final Deque<Rollback> standing = new ArrayDeque<>();
    // Null until it is needed.
    private @Nullable Map<Long, Long> activations;

    record Rollback(long revision, String author, long timeMillis, RollbackRecord.Entry edit) {
        boolean precedes(long release) {
            return Math.max(edit.before(), edit.after()) < release;
        }

        /** Returns whether it was made after the write between these releases. */
        boolean follows(long before, long after) {
            return edit.after() == 0 ? after > 0 && after <= edit.before() : Math.max(before, after) < edit.after();
        }
    }

    FileRollbacks(KeyspaceClient store, RolloutIndexCache rollouts, StoreView view, Coordinate file) {
        this.store = store;
        this.rollouts = rollouts;
        this.view = view;
        this.file = file;
    }

    void addOlder(Rollback rollback) {
        unexamined.addLast(rollback);
    }

    /** Returns the earliest rollback that has undone the write between these releases, and is not undone itself. */
    Optional<Rollback> findUndoing(long before, long after) {
        while (!unexamined.isEmpty() && !unexamined.getFirst().precedes(Math.max(before, after))) {
            Rollback next = unexamined.removeFirst();
            if (findStanding(next.edit.before(), next.edit.after()).isEmpty()) standing.addFirst(next);
        }
        return findStanding(before, after);
    }

    private Optional<Rollback> findStanding(long before, long after) {
        return standing.stream().filter(each -> undoes(each, before, after)).findFirst();
    }

    private boolean undoes(Rollback rollback, long before, long after) {
        Reversal reversal = rollback.edit.reversal();
        long restored = reversal.restored();
        if (reversal.undone() != null) return reversal.undone() == after && restored == before;
        List<Long> passed = rollback.edit.passed();
        if (passed != null ? !passed.contains(after) : !inferPassed(rollback, before, after)) return false;
        return !keeps(rollback, before, after);
    }

    /** Decides by numbers and times whether a rollback that has not stored its writes went back over one. */
    private boolean inferPassed(Rollback rollback, long before, long after) {
        long restored = rollback.edit.reversal().restored();
        if (!rollback.follows(before, after) || after == restored) return false;
        if (after == 0) return restored <= before;

        // The release of a rollout or a canary rule takes effect later than its number suggests.
        Long activated = readActivations().get(after);
        if (activated != null && activated > rollback.timeMillis) return false;
        return after > restored || (activated != null && activated > findActivation(restored));
    }

    private long findActivation(long release) {
        return Optional.ofNullable(readActivations().get(release))
                .or(() -> read(release).map(stored -> stored.release().timeMillis()))
                .orElse(Long.MAX_VALUE);
    }

    private Map<Long, Long> readActivations() {
        if (activations == null)
            activations = ReleaseOutcomes.readActivations(
                    store, view.level(), rollouts, file, StoredPointers.read(view, file));
        return activations;
    }

    /** Returns whether a rollback has left all values of a write in place, or one of its secrets. */
    private boolean keeps(Rollback rollback, long before, long after) {
        Optional<StoredRelease> write = read(after);
        Optional<StoredRelease> result = read(rollback.edit.after());
        if (write.isEmpty() || result.isEmpty()) return false;
        Optional<StoredRelease> earlier = read(before);
        if (isSame(write.get(), result.get())) return true;
        if (earlier.isPresent() && isSame(earlier.get(), result.get())) return false;

        Map<String, String> values = parse(result.get());
        List<KeyDiff.Entry> written = KeyDiff.between(earlier.map(this::parse).orElse(Map.of()), parse(write.get()));
        List<KeyDiff.Entry> kept = written.stream()
                .filter(each -> Objects.equals(each.after(), values.get(each.key())))
                .toList();
        return (!kept.isEmpty() && kept.size() == written.size())
                || kept.stream()
                        .anyMatch(each -> each.after() != null && each.after().contains(SecretSyntax.ENCRYPTED_START));
    }

    private static boolean isSame(StoredRelease one, StoredRelease other) {
        return one.release().sha256().equals(other.release().sha256())
                && one.compareTuning(other).isEmpty();
    }

    /** A tuned value is joined with its declared one, because a write can change either. */
    private Map<String, String> parse(StoredRelease stored) {
        Map<String, String> values = new HashMap<>(ProfileKeys.read(
                        file.file(),
                        stored.formatOf(file.file()),
                        stored.release().text(),
                        NodeLimits.parsing())
                .orElse(Map.of()));
        if (stored.tuned() != null)
            stored.tuned().listHidden().forEach((key, declared) -> values.merge(key, "\n" + declared, String::concat));
        return values;
    }

    private Optional<StoredRelease> read(long release) {
        return release == 0
                ? Optional.empty()
                : view.get(FileKeys.release(file, release)).map(StoredRelease::decode);
    }
}
