package dev.attune.services.secrets;

import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.ReadLevel;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Finds the encryption keys that current releases need and this node lacks, for example after a restore. */
public final class MissingKeyScanner {
    private static final int PAGE_KEYS = 100;
    private static final int POLLS_BETWEEN_MIN = 5;
    private static final int POLLS_PER_RESCAN = 60;

    private final KeyspaceClient reads;
    private final SecretKeys keys;
    private volatile List<String> missing = List.of();
    private @Nullable List<String> scannedWith;
    private long polls;

    public MissingKeyScanner(KeyspaceClient reads, SecretKeys keys) {
        this.reads = reads;
        this.keys = keys;
    }

    /** Returns the IDs of the missing keys, as of the last scan. Thread-safe. */
    public List<String> missing() {
        return missing;
    }

    /**
     * Scans at the first call, after the node's keys have changed, after a request has needed a missing key, and now and then while a key
     * is missing. Blocks; not thread-safe.
     */
    public void poll() {
        List<String> fingerprints = keys.fingerprints();
        polls++;
        boolean due = missing.isEmpty() ? polls >= POLLS_BETWEEN_MIN && keys.takeMiss() : polls >= POLLS_PER_RESCAN;
        if (fingerprints.equals(scannedWith) && !due) return;
        polls = 0;
        Set<String> needed = new TreeSet<>();
        for (Bytes start = FileKeys.all().start(); start != null; ) start = scanPage(start, needed);
        needed.removeIf(id -> fingerprints.stream().anyMatch(each -> each.startsWith(id + ":")));
        missing = List.copyOf(needed);
        scannedWith = fingerprints;
    }

    /** Returns the start of the next page, or null after the last. */
    private @Nullable Bytes scanPage(Bytes start, Set<String> needed) {
        Operation.Range page = Operation.Range.of(
                        new KeyRange(start, FileKeys.all().end()))
                .withLimit(PAGE_KEYS)
                .withView(Operation.View.KEYS_ONLY);
        Bytes next = null;
        for (KeyValue each : reads.found(page, ReadLevel.STALE).keyValues()) {
            FileKeys.Address address = FileKeys.parse(each.key());
            Coordinate file = address.file();
            // The pointers of an application come before its releases.
            if (!address.isPointer())
                return FileKeys.ofApplication(file.environment(), file.application())
                        .end();
            for (long number : read(each.key())
                    .map(pointer -> Pointer.decode(pointer).served())
                    .orElse(Set.of()))
                read(FileKeys.release(file, number))
                        .ifPresent(stored ->
                                needed.addAll(StoredRelease.decode(stored).findEncryptionKeyIds()));
            next = FileKeys.behindPointer(file);
        }
        return next;
    }

    private Optional<KeyValue> read(Bytes key) {
        return reads.one(key, ReadLevel.STALE);
    }
}
