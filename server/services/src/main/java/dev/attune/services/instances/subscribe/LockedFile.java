package dev.attune.services.instances.subscribe;

import dev.attune.config.release.GrayRule;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.RolloutLock;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.InstanceSpec;
import dev.attune.services.instances.subscribe.cache.Loaded;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * A file that a write or a rollout has locked, with its part of that write's id. Not thread-safe.
 *
 * <p>The id is a hash of what the write changes. Nothing else that a node knows of a write is stable: its number changes when a rollout
 * takes it over, and its release and revision change when a write of other keys is merged into it. All versions must compute the same ids.
 */
final class LockedFile {

    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    private final ApplicationState.Entry entry;
    private final Pointer pointer;
    private final Map<Long, Long> hashes = new HashMap<>(2);

    LockedFile(ApplicationState.Entry entry, Pointer pointer) {
        this.entry = entry;
        this.pointer = pointer;
    }

    ApplicationState.Entry entry() {
        return entry;
    }

    Pointer pointer() {
        return pointer;
    }

    /** Returns the release that the subscribers with this selection would get if the holders of these locks were rolled back. */
    long findReleaseWithout(Collection<Long> locks, CanarySelection selection) {
        long version = selection.releases().getOrDefault(entry.file(), pointer.stable());
        for (RolloutLock each : pointer.locks())
            if (locks.contains(each.rollout()))
                version = each.rules() == null
                        ? each.undo(version)
                        : selection.unedited().getOrDefault(entry.file(), version);
        return version;
    }

    /** Returns whether the subscribers with this selection get the change of a lock. */
    boolean delivers(RolloutLock lock, CanarySelection selection) {
        return findReleaseWithout(List.of(lock.rollout()), selection) != findReleaseWithout(List.of(), selection);
    }

    boolean isOutsideRuleEdit(InstanceSpec instance, long number) {
        return pointer.findLock(number)
                .filter(lock -> lock.rules() != null)
                .filter(lock -> findDigest(pointer.findRelease(instance, lock, true))
                        .equals(findDigest(pointer.findRelease(instance, lock, false))))
                .isPresent();
    }

    private String findDigest(long release) {
        Loaded loaded = entry.releases().get(release);
        return loaded == null ? "" : loaded.parsed().content().sha256();
    }

    /** Returns the hash of a lock's change. Keys and lines that are the same before and after it cancel out. */
    long hashChange(RolloutLock lock) {
        return hashes.computeIfAbsent(lock.rollout(), number -> {
            if (lock.changesOnlyRules())
                return hash(sumRules(true) - sumRules(false), entry.file().toString());
            long keys = sum(lock.release(), LockedFile::sumKeys) - sum(lock.former(), LockedFile::sumKeys);
            long change = keys != 0
                    ? keys
                    : sum(lock.release(), LockedFile::sumLines) - sum(lock.former(), LockedFile::sumLines);
            return hash(change, entry.file().toString());
        });
    }

    /** Counts of each rule only what it adds to the current release, because that is what a merged write leaves alone. */
    private long sumRules(boolean edited) {
        long current = sum(pointer.stable(), LockedFile::sumLines);
        long sum = 0;
        List<GrayRule> rules = pointer.listRules(edited);
        for (int i = 0; i < rules.size(); i++) {
            GrayRule rule = rules.get(i);
            sum += hash(i, rule.name() + " " + rule.audience()) + sum(rule.release(), LockedFile::sumLines) - current;
        }
        return sum;
    }

    private long sum(long release, ToLongFunction<FileContent> parts) {
        Loaded loaded = entry.releases().get(release);
        return loaded == null ? 0 : parts.applyAsLong(loaded.parsed().content());
    }

    private static long sumKeys(FileContent file) {
        Map<String, String> keys = file.keys();
        if (keys == null) return hash(0, file.sha256());
        long[] sum = {0};
        keys.forEach((key, value) -> sum[0] += hash(hash(0, key), value));
        return sum[0];
    }

    /** Covers the changes that no key shows, such as those of a document for one Spring profile. */
    private static long sumLines(FileContent file) {
        return file.text().toUtf8().lines().mapToLong(line -> hash(0, line)).sum();
    }

    private static long hash(long seed, String text) {
        long hash = seed;
        for (int i = 0; i < text.length(); i++) hash = mix(hash ^ text.charAt(i));
        return mix(hash + text.length());
    }

    private static long mix(long value) {
        long product = value * MULTIPLIER;
        return product ^ (product >>> 32);
    }
}
