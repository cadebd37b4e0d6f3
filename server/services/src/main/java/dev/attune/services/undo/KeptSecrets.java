package dev.attune.services.undo;

import dev.attune.config.release.StoredRelease;
import dev.attune.model.config.Coordinate;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.outcomes.PastReleases;
import dev.attune.services.secrets.RotatedSecrets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Selects the secrets that a rollback to a time leaves alone. A write of nothing but secrets is a rotation, and the old values may not work
 * any more. A secret that was written with other keys, such as a host, belongs to them and returns with them. Not thread-safe; blocks.
 */
public final class KeptSecrets {
    private final Map<Coordinate, List<Step>> byFile = new HashMap<>();
    private final Map<Long, List<Step>> byWrite = new HashMap<>();
    private final Map<Step, Boolean> plainKeys = new HashMap<>();

    private record Step(FileSnapshot snapshot, long before, long after, long revision) {
        RotatedSecrets compare() {
            return RotatedSecrets.between(snapshot.file(), snapshot.readRelease(before), snapshot.readRelease(after));
        }

        boolean hasPlainKeys() {
            return !snapshot.compare(compare().kept(), snapshot.readRelease(after))
                    .names()
                    .isEmpty();
        }
    }

    /** Adds the writes of a file since the time. Add all files before you call {@link #select}, because a write can span several. */
    public void add(FileSnapshot snapshot, PastReleases.Found past) {
        long before = past.release();
        for (PastReleases.Later each : past.later()) {
            if (before > 0) {
                Step step = new Step(snapshot, before, each.release(), each.revision());
                byFile.computeIfAbsent(snapshot.file(), none -> new ArrayList<>())
                        .add(step);
                byWrite.computeIfAbsent(step.revision, none -> new ArrayList<>())
                        .add(step);
            }
            before = each.release();
        }
    }

    /**
     * Returns the {@link RollbackIntent.ToTime#keptSecrets} of a file.
     *
     * @param all whether to keep every changed secret, whatever its write
     */
    public Map<String, Long> select(FileSnapshot snapshot, long release, boolean all) {
        Map<String, Long> kept = new TreeMap<>();
        if (snapshot.current() == 0) return kept;
        StoredRelease current = snapshot.readRelease(snapshot.current());
        Set<String> open = new HashSet<>();
        for (String name : RotatedSecrets.between(snapshot.file(), snapshot.readRelease(release), current)
                .names()) {
            kept.put(name, snapshot.current());
            // Any write of the file picks up the rotation of a secret that it refers to.
            if (!all && !current.bindings().containsKey(name)) open.add(name);
        }
        for (Step step : byFile.getOrDefault(snapshot.file(), List.of())) {
            if (open.isEmpty()) break;
            for (String name : step.compare().names())
                if (open.contains(name) && hasPlainKeys(step)) {
                    open.remove(name);
                    kept.put(name, step.before);
                }
        }
        kept.entrySet()
                .removeIf(each -> each.getValue() != snapshot.current()
                        && !new Step(snapshot, release, each.getValue(), 0)
                                .compare()
                                .names()
                                .contains(each.getKey()));
        return kept;
    }

    private boolean hasPlainKeys(Step step) {
        return byWrite.getOrDefault(step.revision, List.of()).stream()
                .anyMatch(part -> plainKeys.computeIfAbsent(part, Step::hasPlainKeys));
    }

    /** Returns an earlier release with the secrets that it keeps; see {@link RotatedSecrets#kept}. */
    public static StoredRelease apply(FileSnapshot snapshot, StoredRelease earlier, Map<String, Long> kept) {
        StoredRelease result = earlier;
        for (Long source : new TreeSet<>(kept.values()))
            result = RotatedSecrets.between(
                            snapshot.file(),
                            result,
                            snapshot.readRelease(source),
                            name -> source.equals(kept.get(name)))
                    .kept();
        return result;
    }
}
