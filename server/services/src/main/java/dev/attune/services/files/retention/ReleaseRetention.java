package dev.attune.services.files.retention;

import dev.attune.access.FilePermissions;
import dev.attune.api.files.ExposedReleases;
import dev.attune.api.files.PurgeResponse;
import dev.attune.api.files.RetentionResponse;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Release;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.concurrent.IndependentSteps;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.outcomes.RolloutIndexCache;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the releases that exceed both the age and the count that an environment retains. A stable or canary release
 * that is being served is never deleted, which a condition on the file's pointer ensures.
 */
public final class ReleaseRetention {
    private static final int BATCH = 50;
    private static final int PAGE_KEYS = 5_000;

    private final KeyspaceClient reads;
    private final RolloutIndexCache rollouts;
    private final Audit audit;
    private final Clock clock;

    public ReleaseRetention(KeyspaceClient reads, Audit audit, Clock clock, RolloutIndexCache rollouts) {
        this.reads = reads;
        this.rollouts = rollouts;
        this.audit = audit;
        this.clock = clock;
    }

    /**
     * Deletes one release. Fails with {@code NOT_FOUND}, and with {@code
     * FAILED_PRECONDITION} when instances get it.
     */
    public PurgeResponse purge(String who, Coordinate file, long release, String reason) {
        return new ReleasePurge(reads, audit, rollouts).run(who, file, release, reason);
    }

    /**
     * Returns the releases of a file that have a secret in plaintext.
     *
     * @param key the key of the secret; empty for all that the current release encrypts
     * @param searcher the permissions with which to search other files for the values; null not to search
     */
    public ExposedReleases findExposed(Coordinate file, String key, @Nullable FilePermissions searcher) {
        return new ExposureScanner(reads).scan(file, key, searcher);
    }

    /** Deletes the contents of the rejected changes that {@link #findExposed} names. */
    public void purgeRejected(String who, Coordinate file, String key, String reason) {
        for (ChangeText each : new ExposureScanner(reads).findRejected(file, key)) {
            Operation record = audit.record(who, "release.purge", file + " change " + each.change(), reason);
            reads.run(new Operation.Txn(List.of(), List.of(Operation.Delete.of(each.key()), record), List.of()));
        }
    }

    /** Applies the retention settings of every environment. */
    public void run() {
        Operation.Range keys = Operation.Range.of(EnvironmentSettings.all()).withView(Operation.View.KEYS_ONLY);
        KeyspaceClient.Found found = reads.found(keys, ReadLevel.LINEARIZABLE);
        IndependentSteps.runAll(
                found.keyValues(), each -> run(EnvironmentSettings.environmentOf(each.key()), null, Long.MAX_VALUE));
    }

    /**
     * Applies the retention settings of one environment.
     *
     * @param from the file at which an earlier call has stopped; null for the first
     * @param millisMax the time after which it stops, once it has made progress
     */
    public RetentionResponse run(String environment, @Nullable Coordinate from, long millisMax) {
        long startMillis = clock.millis();
        Optional<KeyValue> found = reads.one(EnvironmentSettings.key(environment), ReadLevel.LINEARIZABLE);
        EnvironmentSettings rules =
                found.map(each -> EnvironmentSettings.decode(each.value())).orElse(EnvironmentSettings.NONE);
        if (rules.keepReleases() == 0) return new RetentionResponse(0, null);
        int removed = 0;
        boolean progressed = false;
        KeyRange rest = FileKeys.ofEnvironment(environment);
        if (from != null) rest = new KeyRange(FileKeys.pointer(from), rest.end());
        while (true) {
            Operation.Range keys =
                    Operation.Range.of(rest).withView(Operation.View.KEYS_ONLY).withLimit(PAGE_KEYS);
            List<KeyValue> page = reads.found(keys, ReadLevel.LINEARIZABLE).keyValues();
            for (Coordinate file : pointers(page)) {
                int batch;
                do {
                    if (progressed && clock.millis() - startMillis >= millisMax)
                        return new RetentionResponse(
                                removed, String.join("/", file.application(), file.cluster(), file.file()));
                    batch = removeBatch(rules, file);
                    removed += batch;
                    progressed = true;
                } while (batch > 0);
            }
            if (page.size() < PAGE_KEYS) return new RetentionResponse(removed, null);
            rest = new KeyRange(page.get(PAGE_KEYS - 1).key().concat(Bytes.wrap(new byte[1])), rest.end());
        }
    }

    private static List<Coordinate> pointers(List<KeyValue> keys) {
        List<Coordinate> files = new ArrayList<>();
        for (KeyValue each : keys) {
            FileKeys.Address address = FileKeys.parse(each.key());
            if (address.isPointer()) files.add(address.file());
        }
        return files;
    }

    private int removeBatch(EnvironmentSettings rules, Coordinate file) {
        Optional<KeyValue> found = reads.one(FileKeys.pointer(file), ReadLevel.LINEARIZABLE);
        if (found.isEmpty()) return 0;
        Pointer pointer = Pointer.decode(found.get());

        // A rollout may have to roll back to a release that is not current any more.
        if (pointer.hold() != null) return 0;
        long end = findOldestKept(file, pointer, rules.keepReleases());
        if (end <= 1) return 0;

        KeyRange old = FileKeys.releases(file, 1, end);
        long before = clock.millis() - Duration.ofDays(rules.keepDays()).toMillis();
        Set<Long> active = pointer.served();
        List<Operation> deletes = new ArrayList<>();
        reads.each(old, BATCH, ReadLevel.LINEARIZABLE, each -> {
            Release release = StoredRelease.decode(each).release();
            if (!active.contains(release.number()) && release.timeMillis() <= before)
                deletes.add(Operation.Delete.of(each.key()));
        });
        return remove(file, pointer, deletes);
    }

    /** Returns the release that is so many writes back, or 1 if none is older. Merged copies do not count. */
    private long findOldestKept(Coordinate file, Pointer pointer, long writes) {
        long end = pointer.latest() + 1;
        AtomicLong wanted = new AtomicLong(writes);
        while (wanted.get() > 0) {
            long start = end - wanted.getAndSet(0);
            if (start <= 1 || !hasReleaseBefore(file, start)) return 1;
            reads.each(FileKeys.releases(file, start, end), Integer.MAX_VALUE, ReadLevel.STALE, each -> {
                if (StoredRelease.decode(each).mergedWith() > 0) wanted.incrementAndGet();
            });
            end = start;
        }
        return end;
    }

    private boolean hasReleaseBefore(Coordinate file, long number) {
        Operation.Range older = Operation.Range.of(FileKeys.releases(file, 1, number))
                .withView(Operation.View.KEYS_ONLY)
                .withLimit(1);
        return !reads.found(older, ReadLevel.STALE).keyValues().isEmpty();
    }

    private int remove(Coordinate file, Pointer pointer, List<Operation> writes) {
        if (writes.isEmpty()) return 0;
        int count = writes.size();
        writes.add(audit.record("retention", "release.remove", file.toString(), count + " releases"));
        Compare same = Compare.modRevisionIs(FileKeys.pointer(file), pointer.revision());
        KeyspaceClient.Done done = reads.run(new Operation.Txn(List.of(same), writes, List.of()));
        return done.succeeded() ? count : 0;
    }
}
