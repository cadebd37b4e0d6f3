package dev.attune.services.files;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.attune.config.edit.KeyEdit;
import dev.attune.config.edit.KeyEdits;
import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.config.layers.KeySet;
import dev.attune.config.record.Records;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.TxnAttachments;
import dev.attune.config.settings.CompatibilityLevel;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.services.keyspace.StoreView;
import dev.attune.services.keyspace.Transactions;
import dev.attune.services.memory.NodeLimits;
import dev.attune.services.policies.PolicyFiles;
import dev.attune.tuning.decision.Mode;
import dev.attune.tuning.policy.Method;
import dev.attune.tuning.policy.TuningPolicy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the values that people declared for tuned keys, so that a deployment of the same values does not undo the tuning.
 * Policies create the entries. An entry lapses when its key gets another value or no acting policy names the key.
 * Thread-safe; blocks.
 */
public final class DeclaredValues {
    private static final String PREFIX = "tuned/declared/";
    private static final int EARLIER_MAX = 16;

    private final KeyspaceClient store;
    private final Transactions transactions;
    private final FileSnapshot.SettingsCache cache = new FileSnapshot.SettingsCache();
    private final PolicyFiles policies;

    public DeclaredValues(KeyspaceClient store, PolicyFiles policies) {
        this.store = store;
        this.transactions = new Transactions(store);
        this.policies = policies;
    }

    /**
     * How a deployed content relates to the tuned values of its file.
     *
     * @param merged the content with the tuned values; null if it keeps none
     * @param kept the keys whose tuned values replace the deployed ones
     * @param record stores the values that the content declares, even if it causes no release
     */
    public record Tuning(@Nullable Bytes merged, List<TunedKey> kept, TxnAttachments record) {
        public static final Tuning NONE = new Tuning(null, List.of(), TxnAttachments.NOTHING);

        /** Returns this tuning for a content that declares nothing, because only some instances get it. */
        public Tuning withoutRecord() {
            return new Tuning(merged, kept, TxnAttachments.NOTHING);
        }

        public Tuning with(Operation write) {
            return new Tuning(merged, kept, record.with(write));
        }
    }

    /**
     * A new value for a key of an acting policy.
     *
     * @param tuned the value that it replaces; null unless a policy had set that
     */
    public record Replacement(String key, String value, @Nullable String tuned, TuningPolicy policy) {}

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
            if (value.equals(declared)) return this;
            return new Entry(
                    value,
                    tuned,
                    Stream.concat(
                                    earlier.stream()
                                            .filter(each -> !each.equals(value))
                                            .limit(EARLIER_MAX - 1),
                                    Stream.of(declared))
                            .toList(),
                    since);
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
        Map<String, Entry> stored = read(reads, file, ReadLevel.LINEARIZABLE);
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

    /** Returns the declared value of a key that has the value {@code current}: that value, unless a policy has set it. */
    public static String findDeclared(KeyspaceClient reads, Coordinate file, String key, String current) {
        return toDeclared(read(reads, file, ReadLevel.STALE).get(key), current);
    }

    /** Returns {@link #findDeclared} for one file, as a function of a key and its value. */
    public static BinaryOperator<String> readDeclared(StoreView view, Coordinate file) {
        Map<String, Entry> entries =
                view.get(storeKey(file)).map(DeclaredValues::decode).orElse(Map.of());
        return (key, current) -> toDeclared(entries.get(key), current);
    }

    private static String toDeclared(@Nullable Entry entry, String current) {
        return entry != null && entry.tuned.contains(current) ? entry.declared : current;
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

    /** Returns whether a content declares the tuned value of a key, which {@link #recordDeployment} has not recorded yet. */
    public boolean adoptsTunedValue(Coordinate file, Bytes content, ReadLevel level) {
        Map<String, Entry> stored = read(store, file, level);
        return !stored.isEmpty()
                && parseKeys(file, content).entrySet().stream().anyMatch(each -> {
                    Entry entry = stored.get(each.getKey());
                    return entry != null
                            && entry.tuned.contains(each.getValue())
                            && !entry.wasDeclared(each.getValue());
                });
    }

    /** Records the values that a deployed content declares for tuned keys. Such a deployment may cause no release. */
    public void recordDeployment(Coordinate file, Bytes content, ReadLevel level) {
        if (store.one(storeKey(file), level).isEmpty()) return;
        transactions.run(view -> {
            TxnAttachments record = planDeployment(FileSnapshot.read(view, cache, file), content);
            return record.operations().isEmpty() ? 0 : view.commit(record.compares(), record.operations());
        });
    }

    /** Computes the entry of a key from its current value and that of a write. */
    private interface EntryUpdate {
        Entry apply(String key, Entry entry, @Nullable String current, String written);
    }

    /** Returns the record of a write that declares the values which it changes or names. */
    public Tuning declare(FileSnapshot snapshot, Bytes content, KeySet named) {
        return new Tuning(
                null,
                List.of(),
                planRecord(
                        snapshot,
                        content,
                        (key, entry, current, written) ->
                                written.equals(current) && !named.contains(key) ? entry : entry.withDeclared(written)));
    }

    /**
     * Returns the record of a rollback of these keys. It declares the values that it restores, except a tuned value of a policy that goes on
     * adjusting its key. A threshold may have recovered meanwhile, and would never return from that value.
     */
    public Tuning restore(FileSnapshot snapshot, long release, Bytes content, KeySet keys) {
        return new Tuning(null, List.of(), planRecord(snapshot, content, (key, entry, current, written) -> {
            boolean staysTuned = (entry.since == null || release >= entry.since)
                    && (written.equals(current) || isAdjusted(snapshot, key));
            return staysTuned || !keys.contains(key) ? entry : entry.withDeclared(written);
        }));
    }

    /** A policy that adjusts its key all the time keeps it when a downloaded file is put back. A threshold would never return from that value. */
    private TxnAttachments planDeployment(FileSnapshot snapshot, Bytes content) {
        return planRecord(snapshot, content, (key, entry, current, written) -> {
            boolean copied = current != null
                    && entry.tuned.contains(current)
                    && (entry.earlier.contains(written) || (written.equals(current) && isAdjusted(snapshot, key)));
            return copied ? entry.withCopied(written) : entry.withDeclared(written);
        });
    }

    private boolean isAdjusted(FileSnapshot snapshot, String key) {
        return findOwner(key, listActing(snapshot))
                .filter(policy -> !(policy.method() instanceof Method.ByThreshold))
                .isPresent();
    }

    private static TxnAttachments planRecord(FileSnapshot snapshot, Bytes content, EntryUpdate update) {
        KeyValue found = snapshot.view().get(storeKey(snapshot.file())).orElse(null);
        if (found == null) return TxnAttachments.NOTHING;
        Map<String, Entry> stored = decode(found);
        Map<String, String> current = parseKeys(snapshot.file(), snapshot.readCurrentContent());
        long release = snapshot.pointer().map(Pointer::latest).orElse(0L) + 1;
        Map<String, Entry> next = new TreeMap<>(stored);
        parseKeys(snapshot.file(), content)
                .forEach((key, value) ->
                        next.computeIfPresent(key, (same, entry) -> update.apply(key, entry, current.get(key), value)
                                .resume(current.getOrDefault(key, ""), value, release)));
        if (next.equals(stored)) return TxnAttachments.NOTHING;
        return new TxnAttachments(
                List.of(Compare.modRevisionIs(found.key(), found.modRevision())),
                List.of(Operation.Put.of(found.key(), Records.write(new Stored(next)))));
    }

    /** Merges the tuned values into a deployed content, for each key that still has its declared value there. */
    public Tuning keepTunedValues(FileSnapshot snapshot, Bytes content) {
        Coordinate file = snapshot.file();
        List<TunedKey> tuned = snapshot.format() == Format.of(file.file()) ? findTuned(snapshot) : List.of();
        List<TunedKey> kept = TunedKey.unchangedIn(file, content, tuned);
        return new Tuning(
                kept.isEmpty() ? null : TunedKey.merge(file, content, kept), kept, planDeployment(snapshot, content));
    }

    /** Merges the tuned values into the content of an earlier release, for each key whose declared value was the same then. */
    public Tuning keepInRollback(FileSnapshot snapshot, long release, Bytes content) {
        Coordinate file = snapshot.file();
        Map<String, Entry> entries = read(snapshot);
        if (entries.isEmpty() || snapshot.readRelease(release).declaredFormat() != null) return Tuning.NONE;
        Bytes current = snapshot.readCurrentContent();
        Map<String, String> earlier = parseKeys(file, content);
        List<TunedKey> kept = new ArrayList<>();
        Bytes merged = content;
        for (TunedKey each : selectValid(file, entries, current, listActing(snapshot))) {
            Entry entry = Objects.requireNonNull(entries.get(each.key()));
            String then = earlier.get(each.key());
            if (then == null || then.equals(each.tuned())) continue;
            if (!entry.wasDeclared(then) && (entry.since == null || release < entry.since)) continue;
            try {
                merged = KeyEdits.set(file.file(), merged, each.key(), each.tuned(), NodeLimits.parsing());
                if (!each.tuned().equals(each.declared())) kept.add(each);
            } catch (AttuneException e) {
                // The key cannot be edited alone in that release. A rollback must work nevertheless.
                if (e.code().retry() == ErrorCode.Retry.SAFE) throw e;
            }
        }
        boolean undoesOnlyTuning = merged.equals(current)
                && !store.compatibilityLevel().enables(CompatibilityLevel.Behavior.TUNING_CONTINUES);
        return undoesOnlyTuning
                ? Tuning.NONE
                : new Tuning(
                        merged,
                        kept,
                        restore(snapshot, release, content, KeySet.WHOLE_FILE).record());
    }

    /** Returns the current content with the declared values in place of the tuned ones. */
    public Document removeTuning(FileSnapshot snapshot, Document current) {
        Document declared = current;
        for (TunedKey each : findTuned(snapshot))
            declared = KeyEdits.apply(declared, KeyEdit.set(each.key(), each.declared()), (alias, value) -> true);
        return declared;
    }

    /** Returns the keys of acting policies that are named, or to which a content gives other values than a release does. */
    public List<Replacement> listReplaced(FileSnapshot snapshot, long release, Supplier<Bytes> content, KeySet named) {
        List<TuningPolicy> acting = release == 0 ? List.of() : listActing(snapshot);
        if (acting.isEmpty()) return List.of();
        Map<String, Entry> entries = read(snapshot);
        Map<String, String> before = parseKeys(
                snapshot.file(), snapshot.readRelease(release).release().text());
        List<Replacement> replaced = new ArrayList<>();
        parseKeys(snapshot.file(), content.get()).forEach((key, value) -> {
            String old = before.get(key);
            if (old == null || (old.equals(value) && !named.contains(key))) return;
            Entry entry = entries.get(key);
            boolean tuned = entry != null && entry.tuned.contains(old) && !entry.declared.equals(old);
            findOwner(key, acting)
                    .ifPresent(policy -> replaced.add(new Replacement(key, value, tuned ? old : null, policy)));
        });
        return replaced;
    }

    /** Returns the content that a deployment would release, in a state that is at least this recent. */
    public Bytes preview(Coordinate file, Bytes content, ReadLevel level) {
        return Objects.requireNonNullElse(
                transactions
                        .read(level, view -> keepTunedValues(FileSnapshot.read(view, cache, file), content))
                        .merged(),
                content);
    }

    /** Returns the tuned keys of a file, in a state that is at least this recent. */
    public List<TunedKey> findTuned(Coordinate file, ReadLevel level) {
        return transactions.read(level, view -> findTuned(FileSnapshot.read(view, cache, file)));
    }

    /** Returns the keys of the current release that differ from their declared values because of a policy. */
    private List<TunedKey> findTuned(FileSnapshot snapshot) {
        Map<String, Entry> entries = read(snapshot);
        if (entries.isEmpty()) return List.of();
        return selectValid(snapshot.file(), entries, snapshot.readCurrentContent(), listActing(snapshot)).stream()
                .filter(each ->
                        !each.tuned().equals(each.declared()) || !each.earlier().isEmpty())
                .toList();
    }

    private static List<TunedKey> selectValid(
            Coordinate file, Map<String, Entry> entries, Bytes content, List<TuningPolicy> policies) {
        Map<String, String> values = parseKeys(file, content);
        List<TunedKey> tuned = new ArrayList<>();
        entries.forEach((key, entry) -> {
            String value = values.get(key);
            if (value == null || !entry.tuned.contains(value)) return;

            findOwner(key, policies)
                    .ifPresent(owner -> tuned.add(new TunedKey(
                            key, entry.declared, value, owner.metadata().name(), entry.earlier)));
        });
        return tuned;
    }

    private static Optional<TuningPolicy> findOwner(String key, List<TuningPolicy> policies) {
        return policies.stream()
                .filter(each -> each.keys().contains(key))
                .max(Comparator.comparingInt(each -> each.action().priority()));
    }

    /** Returns the policies that may change a file. */
    private List<TuningPolicy> listActing(FileSnapshot snapshot) {
        try {
            return policies.findInOverlayOf(snapshot.view(), snapshot.file()).stream()
                    .map(PolicyFiles.Found::policy)
                    .filter(TuningPolicy.class::isInstance)
                    .map(TuningPolicy.class::cast)
                    .filter(each -> each.mode() == Mode.AUTO || each.mode() == Mode.APPROVE)
                    .filter(each -> each.action().file().equals(snapshot.file().file()))
                    .toList();
        } catch (AttuneException e) {
            // Policies that are too large to load must not prevent a rollback or an emergency release.
            if (e.code().retry() == ErrorCode.Retry.SAFE) throw e;
            return List.of();
        }
    }

    private static Map<String, String> parseKeys(Coordinate file, Bytes content) {
        return Documents.findKeys(file.file(), Format.of(file.file()), content, NodeLimits.parsing())
                .orElse(Map.of());
    }

    private static Map<String, Entry> read(FileSnapshot snapshot) {
        if (snapshot.current() == 0) return Map.of();
        return snapshot.view()
                .get(storeKey(snapshot.file()))
                .map(DeclaredValues::decode)
                .orElse(Map.of());
    }

    private static Map<String, Entry> read(KeyspaceClient reads, Coordinate file, ReadLevel level) {
        return reads.one(storeKey(file), level).map(DeclaredValues::decode).orElse(Map.of());
    }

    private static Bytes storeKey(Coordinate file) {
        return SystemKeys.of(PREFIX + file);
    }

    private static Map<String, Entry> decode(KeyValue stored) {
        return Records.read(stored.value(), Stored.class).keys();
    }
}
