package dev.attune.services.write.undo;

import dev.attune.config.release.Promotion;
import dev.attune.config.release.StoredRelease;
import dev.attune.services.files.FileSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Follows the releases of a file in the order in which they were current, which is not that of their numbers. Blocks. */
public final class ReleaseChain {
    // A rollback is urgent, and must not read the whole history.
    private static final int RELEASES_MAX = 100;
    private static final int BYTES_MAX = 2 << 20;

    private ReleaseChain() {}

    /**
     * Returns the releases of the writes that took effect after one, newest first. Returns nothing if they are too many, or if the way leads
     * through a deletion, a pruned release or one that stores no tuned values, whose parent may be another than it replaced.
     */
    public static Optional<List<Long>> listSince(FileSnapshot snapshot, long release) {
        Map<Long, Long> promoted = snapshot.view().range(Promotion.all(snapshot.file())).stream()
                .map(each -> Promotion.decode(each.value()))
                .collect(Collectors.toMap(Promotion::release, Promotion::replaced, (older, newer) -> newer));
        List<Long> passed = new ArrayList<>();
        long bytes = 0;
        for (long number = snapshot.current(); number != release; ) {
            StoredRelease stored = snapshot.findRelease(number).orElse(null);
            if (stored == null || stored.tuned() == null || passed.size() >= RELEASES_MAX || bytes > BYTES_MAX)
                return Optional.empty();
            passed.add(number);
            // The history knows a rollout by the release with which it began.
            if (stored.copyOf() > 0) passed.add(stored.copyOf());
            bytes += stored.release().text().size();
            number = promoted.getOrDefault(number, stored.release().parent());
        }
        return Optional.of(passed);
    }
}
