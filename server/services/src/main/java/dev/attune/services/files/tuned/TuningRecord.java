package dev.attune.services.files.tuned;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.attune.config.layers.KeySet;
import dev.attune.config.record.Records;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.release.TunedValues;
import dev.attune.config.release.TxnAttachments;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.ReleaseKind;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.FileSnapshot;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The record of a file in which policies have changed keys. A release of an earlier version may lack its {@link TunedValues}, and this class
 * infers them: a key counts as tuned while it has a value that its policy last gave it. Immutable.
 */
public final class TuningRecord {
    private static final String PREFIX = "tuned/declared/";

    private final Coordinate file;
    private final long revision;
    private final Map<String, Entry> entries;

    private TuningRecord(Coordinate file, KeyValue stored) {
        this.file = file;
        this.revision = stored.modRevision();
        this.entries = decode(stored);
    }

    /** The stored record of one file. */
    record Stored(Map<String, Entry> keys) {}

    /**
     * @param tuned the values that the latest change by a policy can have left in the file
     * @param earlier the declared values that were replaced by a copy of the tuned value, oldest first. The copy may come from a downloaded
     *     file, while the repository still has one of these
     * @param since the first release that is known to have this declared value; null if an earlier version wrote the entry
     */
    record Entry(
            String declared,
            List<String> tuned,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> earlier,
            @Nullable Long since) {
        Entry {
            earlier = Objects.requireNonNullElse(earlier, List.of());
        }

        boolean wasDeclared(String value) {
            return declared.equals(value) || earlier.contains(value);
        }

        /** Returns the entry after somebody has declared a value. The others stay tuned, in case that write is rolled back. */
        Entry withDeclared(String value) {
            if (value.equals(declared)) return this;
            return new Entry(
                    declared, tuned.stream().filter(each -> !each.equals(value)).toList(), earlier, since);
        }

        /** Returns the entry after a release that may make it valid again. The releases in between had another declared value. */
        Entry resume(String before, String after, long release) {
            return tuned.contains(after) && !tuned.contains(before)
                    ? new Entry(declared, tuned, earlier, release)
                    : this;
        }

        /** Returns the entry after a whole file has declared the tuned value, or one that such a file had replaced. */
        Entry withCopied(String value) {
            return new Entry(value, tuned, toStored(value).withCopied(value).earlier(), since);
        }

        TunedValues.Entry toStored(String value) {
            return new TunedValues.Entry(declared, value, earlier, false);
        }
    }

    /**
     * Returns the write that accompanies a change by a policy. The transaction must also release the file, which orders these writes.
     *
     * @param release the current release
     * @param outcomes the values that the key can have afterwards; includes {@code from} if a rollout may undo the change
     */
    public static Operation planChange(
            KeyspaceClient reads, Coordinate file, long release, String key, String from, List<String> outcomes) {
        Map<String, Entry> stored = reads.one(storeKey(file), ReadLevel.LINEARIZABLE)
                .map(TuningRecord::decode)
                .orElse(Map.of());
        Map<String, Entry> entries = new TreeMap<>(stored);
        Entry last = entries.get(key);
        entries.put(
                key,
                last != null && last.tuned.contains(from)
                        ? new Entry(
                                last.declared, outcomes, last.earlier, Objects.requireNonNullElse(last.since, release))
                        : new Entry(from, outcomes, List.of(), release));
        return Operation.Put.of(storeKey(file), Records.write(new Stored(entries)));
    }

    /** Returns the files of an application in which a policy has ever changed a key. */
    public static List<Coordinate> listFiles(KeyspaceClient reads, String environment, String application) {
        return reads
                .range(KeyRange.prefix(SystemKeys.of(PREFIX + environment + "/" + application + "/")), ReadLevel.STALE)
                .stream()
                .map(each -> each.key()
                        .toUtf8()
                        .substring(SystemKeys.of(PREFIX).size())
                        .split("/", 4))
                .map(parts -> new Coordinate(parts[0], parts[1], parts[2], parts[3]))
                .toList();
    }

    /** Returns nothing for a file that has never been tuned. */
    static Optional<TuningRecord> read(StoreView view, Coordinate file) {
        return view.get(storeKey(file)).map(stored -> new TuningRecord(file, stored));
    }

    /** Returns the declared value of a key that has this value now. */
    String findDeclared(String key, String current) {
        Entry entry = entries.get(key);
        return entry != null && entry.tuned.contains(current) ? entry.declared : current;
    }

    TunedValues infer(StoredRelease stored, boolean current) {
        Map<String, String> values =
                DeclaredValues.parseKeys(file, stored.release().text());
        Map<String, TunedValues.Entry> found = new TreeMap<>();
        entries.forEach((key, entry) -> {
            String value = values.get(key);
            if (value == null) return;
            boolean byPolicy =
                    entry.tuned.contains(value) || (!current && stored.release().kind() == ReleaseKind.TUNING);
            if (byPolicy && (current || hadSameDeclared(key, stored.release().number())))
                found.put(key, entry.toStored(value));
        });
        return new TunedValues(found);
    }

    /** Returns whether a key is known to have had its declared value in a release. */
    boolean hadSameDeclared(String key, long release) {
        Entry entry = entries.get(key);
        return entry != null && entry.since != null && release >= entry.since;
    }

    /** Returns the update for a write that declares the values which it changes or names. */
    TxnAttachments declare(
            FileSnapshot snapshot, Bytes content, KeySet named, KeySet deployed, Predicate<String> adjusted) {
        return update(snapshot, content, (key, entry, current, written) -> {
            if (!deployed.contains(key))
                return written.equals(current) && !named.contains(key) ? entry : entry.withDeclared(written);
            boolean copied = current != null
                    && entry.tuned.contains(current)
                    && (entry.earlier.contains(written) || (written.equals(current) && adjusted.test(key)));
            return copied ? entry.withCopied(written) : entry.withDeclared(written);
        });
    }

    /** Returns the update for a rollback of these keys. It declares the values that it restores, except those of a policy that goes on adjusting its key. */
    TxnAttachments restore(
            FileSnapshot snapshot, long release, Bytes content, KeySet keys, Predicate<String> adjusted) {
        return update(snapshot, content, (key, entry, current, written) -> {
            boolean staysTuned =
                    (entry.since == null || release >= entry.since) && (written.equals(current) || adjusted.test(key));
            return staysTuned || !keys.contains(key) ? entry : entry.withDeclared(written);
        });
    }

    /** Computes the entry of a key from its current value and that of a write. */
    private interface EntryUpdate {
        Entry apply(String key, Entry entry, @Nullable String current, String written);
    }

    private TxnAttachments update(FileSnapshot snapshot, Bytes content, EntryUpdate update) {
        Map<String, String> current = DeclaredValues.parseKeys(file, snapshot.readCurrentContent());
        long release = snapshot.pointer().map(Pointer::latest).orElse(0L) + 1;
        Map<String, Entry> next = new TreeMap<>(entries);
        DeclaredValues.parseKeys(file, content)
                .forEach((key, value) -> next.computeIfPresent(
                        key,
                        (same, entry) -> update.apply(key, entry, current.get(key), value)
                                .resume(current.getOrDefault(key, ""), value, release)));
        if (next.equals(entries)) return TxnAttachments.NOTHING;
        return new TxnAttachments(
                List.of(Compare.modRevisionIs(storeKey(file), revision)),
                List.of(Operation.Put.of(storeKey(file), Records.write(new Stored(next)))));
    }

    private static Bytes storeKey(Coordinate file) {
        return SystemKeys.join(
                PREFIX, file.environment(), "/", file.application(), "/", file.cluster(), "/", file.file());
    }

    private static Map<String, Entry> decode(KeyValue stored) {
        return Records.read(stored.value(), Stored.class).keys();
    }
}
