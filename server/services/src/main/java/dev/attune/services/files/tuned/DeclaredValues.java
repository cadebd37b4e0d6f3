package dev.attune.services.files.tuned;

import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.release.TunedValues;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.ParsedContents;
import dev.attune.services.files.policies.PolicyFiles;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/** The entry to tuned and declared values. {@link FileTuning} has the rules. Thread-safe; blocks. */
public final class DeclaredValues {
    private final Transactions transactions;
    private final FileSnapshot.SettingsCache cache = new FileSnapshot.SettingsCache();
    private final PolicyFiles policies;

    public DeclaredValues(KeyspaceClient store, PolicyFiles policies) {
        this.transactions = new Transactions(store);
        this.policies = policies;
    }

    public FileTuning of(FileSnapshot snapshot) {
        return new FileTuning(snapshot, policies);
    }

    /** Returns the declared value of a key that has the value {@code current}: that value, unless a policy has set it. */
    public static String findDeclared(KeyspaceClient reads, Coordinate file, String key, String current) {
        return new Transactions(reads)
                .read(ReadLevel.STALE, view -> readDeclared(view, file).apply(key, current));
    }

    /** Returns {@link #findDeclared} for one file, as a function of a key and its value. */
    public static BinaryOperator<String> readDeclared(StoreView view, Coordinate file) {
        TuningRecord record = TuningRecord.read(view, file).orElse(null);
        if (record == null) return (key, current) -> current;
        TunedValues stored = readStored(view, file).orElse(null);
        return stored == null ? record::findDeclared : stored::findDeclared;
    }

    /** Returns whether a rollback has given a key a tuned value, and no policy has changed it since. */
    public static boolean isRestored(KeyspaceClient reads, Coordinate file, String key) {
        return new Transactions(reads)
                .read(ReadLevel.STALE, view -> readStored(view, file))
                .map(values -> values.entries().get(key))
                .filter(entry -> entry.restored() && !entry.tuned().equals(entry.declared()))
                .isPresent();
    }

    /** Returns the tuned values of the current release, if it stores them. */
    public static Optional<TunedValues> readStored(StoreView view, Coordinate file) {
        return view.get(FileKeys.pointer(file))
                .map(Pointer::decode)
                .filter(pointer -> !pointer.isDeleted())
                .flatMap(pointer -> view.get(FileKeys.release(file, pointer.stable())))
                .map(stored -> StoredRelease.decode(stored).tuned());
    }

    /** Returns the content of a release with the declared values in place of the tuned ones. */
    public Document parseDeclared(Coordinate file, StoredRelease stored, ReadLevel level) {
        return readTuned(file, level, tuning -> tuning.parseDeclared(stored))
                .orElseGet(() -> ParsedContents.parseStored(
                        file.file(),
                        stored.formatOf(file.file()),
                        stored.release().text()));
    }

    /** Returns the keys whose tuned values a deployed content would declare. */
    public List<String> listAdopted(Coordinate file, Bytes content, ReadLevel level) {
        return readTuned(file, level, tuning -> tuning.listAdopted(content)).orElse(List.of());
    }

    /** Returns the content that a deployment would release, in a state that is at least this recent. */
    public Bytes preview(Coordinate file, Bytes content, ReadLevel level) {
        return readTuned(file, level, tuning -> tuning.deploy(content, false))
                .map(TuningEffect::merged)
                .orElse(content);
    }

    /** Returns the tuned keys of a file, in a state that is at least this recent. */
    public List<TunedKey> findTuned(Coordinate file, ReadLevel level) {
        return readTuned(file, level, FileTuning::listTuned).orElse(List.of());
    }

    /** Returns nothing for a file that has never been tuned. */
    private <T> Optional<T> readTuned(Coordinate file, ReadLevel level, Function<FileTuning, T> reader) {
        return transactions.read(
                level,
                view -> TuningRecord.read(view, file)
                        .map(any -> reader.apply(of(FileSnapshot.read(view, cache, file)))));
    }

    static Map<String, String> parseKeys(Coordinate file, Bytes content) {
        return Documents.findKeys(file.file(), Format.of(file.file()), content, NodeLimits.parsing())
                .orElse(Map.of());
    }
}
