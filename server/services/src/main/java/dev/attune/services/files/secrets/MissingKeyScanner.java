package dev.attune.services.files.secrets;

import dev.attune.config.format.SecretSyntax;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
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
        forEachServed(
                range -> reads.found(range, ReadLevel.STALE).keyValues(),
                (file, release) -> needed.addAll(release.findEncryptionKeyIds()));
        needed.removeIf(id -> keys.get(id) != null);
        missing = List.copyOf(needed);
        scannedWith = fingerprints;
    }

    /**
     * Returns the IDs of the keys that a store needs, and that these keys lack. A key with the right ID counts only if it decrypts something.
     *
     * @param others the records besides releases that can have encrypted values
     */
    public static Set<String> findMissing(
            Function<Operation.Range, List<KeyValue>> store, List<KeyRange> others, SecretKeys keys) {
        ValueCipher cipher = new ValueCipher(keys);
        Set<String> needed = new TreeSet<>();
        Set<String> working = new HashSet<>();
        forEachServed(
                store,
                (file, release) -> SecretSyntax.ENCRYPTED
                        .matcher(TextFile.shown(release.release().text()))
                        .results()
                        .filter(each -> !working.contains(each.group(1)))
                        .forEach(each -> (cipher.decryptBytes(file.environment(), each)
                                                .isPresent()
                                        ? working
                                        : needed)
                                .add(each.group(1))));
        for (KeyRange range : others)
            for (KeyValue record : store.apply(Operation.Range.of(range)))
                SecretSyntax.ENCRYPTED
                        .matcher(record.value().toUtf8())
                        .results()
                        .filter(each -> keys.get(each.group(1)) == null)
                        .forEach(each -> needed.add(each.group(1)));
        needed.removeAll(working);
        return needed;
    }

    private static void forEachServed(
            Function<Operation.Range, List<KeyValue>> store, BiConsumer<Coordinate, StoredRelease> action) {
        for (Bytes start = FileKeys.all().start(); start != null; ) start = scanPage(store, start, action);
    }

    /** Returns the start of the next page, or null after the last. */
    private static @Nullable Bytes scanPage(
            Function<Operation.Range, List<KeyValue>> store,
            Bytes start,
            BiConsumer<Coordinate, StoredRelease> action) {
        Operation.Range page = Operation.Range.of(
                        new KeyRange(start, FileKeys.all().end()))
                .withLimit(PAGE_KEYS)
                .withView(Operation.View.KEYS_ONLY);
        Bytes next = null;
        for (KeyValue each : store.apply(page)) {
            FileKeys.Address address = FileKeys.parse(each.key());
            Coordinate file = address.file();
            // The pointers of an application come before its releases.
            if (!address.isPointer())
                return FileKeys.ofApplication(file.environment(), file.application())
                        .end();
            for (KeyValue pointer : store.apply(Operation.Range.of(KeyRange.key(each.key()))))
                for (long number : Pointer.decode(pointer).served())
                    for (KeyValue stored :
                            store.apply(Operation.Range.of(KeyRange.key(FileKeys.release(file, number)))))
                        action.accept(file, StoredRelease.decode(stored));
            next = FileKeys.behindPointer(file);
        }
        return next;
    }
}
