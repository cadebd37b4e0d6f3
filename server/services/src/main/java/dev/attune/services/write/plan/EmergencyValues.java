package dev.attune.services.write.plan;

import dev.attune.config.diff.KeyDiff;
import dev.attune.config.diff.ProfileKeys;
import dev.attune.config.edit.KeyEdit;
import dev.attune.config.edit.SecretMarks;
import dev.attune.config.format.Format;
import dev.attune.config.record.Excerpts;
import dev.attune.config.record.Records;
import dev.attune.config.release.Exemption;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Digests;
import dev.attune.model.config.ReleaseKind;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.tuned.DeclaredValues;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.FileEdit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The values that emergency releases gave one file, and that its source has not had since. A pipeline must not undo them by accident. A value
 * counts only while it is current or declared, so any other write except tuning ends its protection. A rollback adds no values, because
 * {@code StoppedEdits} blocks what it took back.
 *
 * @param deleter the author of the last emergency release or rollback if it deleted the file; otherwise null
 * @param revision the revision of the stored record; 0 for none
 * @param declared returns the declared value of a key that has some value
 */
public record EmergencyValues(
        Coordinate file,
        List<Entry> entries,
        @Nullable String deleter,
        long revision,
        BinaryOperator<String> declared) {
    private static final String FOLDER = "emergency/";
    // Beyond this, the content is protected as a whole.
    private static final int KEYS_MAX = 100;
    private static final int REASON_LENGTH_MAX = 200;
    private static final int NAMED_MAX = 5;

    /**
     * One protected value.
     *
     * @param key the key, or the name of the file for its whole content
     * @param digest the SHA-256 of the stored value; empty if the release removed it
     * @param rollback whether it is the value of an ordinary rollback, which only earlier versions stored
     */
    public record Entry(String key, String digest, String author, String reason, boolean rollback) {}

    private record Stored(
            List<Entry> entries,
            @Nullable List<Entry> rollbacks,
            @Nullable String deleter) {
        static Bytes encode(List<Entry> all, @Nullable String deleter) {
            return Records.write(new Stored(
                    all.stream().filter(each -> !each.rollback).toList(),
                    all.stream().filter(Entry::rollback).toList(),
                    deleter));
        }
    }

    /** Returns the files of an environment that have such values. Blocks. */
    public static Map<Coordinate, EmergencyValues> list(KeyspaceClient store, String environment, ReadLevel level) {
        Map<Coordinate, EmergencyValues> found = new HashMap<>();
        Transactions transactions = new Transactions(store);
        for (KeyValue each : store.range(KeyRange.prefix(SystemKeys.of(FOLDER + environment + "/")), level)) {
            EmergencyValues values = transactions.read(ReadLevel.STALE, view -> decode(view, each));
            if (!values.entries.isEmpty()) found.put(values.file, values);
        }
        return found;
    }

    private static EmergencyValues decode(StoreView view, KeyValue stored) {
        String[] path = stored.key().toUtf8().split("/", 5);
        Stored read = Records.read(stored.value(), Stored.class);
        List<Entry> entries = new ArrayList<>(read.entries);
        if (read.rollbacks != null) entries.addAll(read.rollbacks);
        String deleter = read.deleter;
        // An earlier version has only the entry.
        if (read.rollbacks == null)
            for (Entry each : entries) if (each.key.equals(path[4]) && each.digest.isEmpty()) deleter = each.author;
        Coordinate file = new Coordinate(path[1], path[2], path[3], path[4]);
        return new EmergencyValues(
                file, entries, deleter, stored.modRevision(), DeclaredValues.readDeclared(view, file));
    }

    private static Bytes key(Coordinate file) {
        return SystemKeys.of(FOLDER + file);
    }

    /** Returns the values of a file in the view of its snapshot. */
    public static Optional<EmergencyValues> read(FileSnapshot snapshot) {
        return snapshot.view().get(key(snapshot.file())).map(stored -> decode(snapshot.view(), stored));
    }

    /** Returns who deleted a file in an emergency or a rollback. The file must not exist. */
    static Optional<String> findDeleter(FileSnapshot snapshot) {
        return read(snapshot).map(EmergencyValues::deleter);
    }

    /** Returns the write that records the values of an emergency release, or the deletion by a rollback; empty for any other edit. */
    public static Optional<Operation> planRecord(Plan.PlannedEdit planned, Batch batch) {
        ReleaseMetadata metadata = batch.metadata();
        FileEdit edit = planned.resolved().edit();
        boolean releasesCanary = edit instanceof FileEdit.ReleaseCanary;
        boolean emergency = metadata.has(Exemption.EMERGENCY);
        boolean rollback = edit instanceof FileEdit.RollBack || metadata.kind() == ReleaseKind.ROLLBACK;
        if (!edit.changesValuesForAll() || !(emergency || rollback)) return Optional.empty();
        FileSnapshot snapshot = planned.snapshot();
        Coordinate file = edit.file();
        Bytes current = snapshot.current() == 0 ? null : snapshot.readCurrentContent();
        Map<String, String> before = readValues(snapshot, current);
        Map<String, String> after = readValues(
                snapshot,
                releasesCanary
                        ? planned.exposures().get(0).content()
                        : planned.resolved().bytes());
        List<String> changed = findChangedKeys(file, before, after);
        if (emergency && edit instanceof FileEdit.EditKeys named) changed = addNamedKeys(changed, named.keys(), after);
        if (changed.isEmpty()) return Optional.empty();
        if (rollback) changed = List.of();
        String reason = Excerpts.truncate(metadata.message(), REASON_LENGTH_MAX);
        // An earlier value of the same key stays, because the instances may yet refuse this release.
        List<Entry> entries = read(snapshot).stream()
                .flatMap(values -> values.findCurrent(snapshot.format(), current).stream())
                .collect(Collectors.toCollection(ArrayList::new));
        for (String key : changed) {
            String value = after.get(key);
            String digest = value == null ? "" : key.equals(file.file()) ? value : Digests.sha256(Bytes.utf8(value));
            entries.removeIf(each -> each.key.equals(key) && each.digest.equals(digest));
            entries.add(new Entry(key, digest, metadata.author(), reason, false));
        }
        return Optional.of(
                Operation.Put.of(key(file), Stored.encode(entries, after.isEmpty() ? metadata.author() : null)));
    }

    /** Returns the values of a content, and its digest under the name of the file. */
    private static Map<String, String> readValues(FileSnapshot snapshot, @Nullable Bytes content) {
        if (content == null) return Map.of();
        Map<String, String> values = snapshot.readValues(snapshot.format(), content);
        values.put(snapshot.file().file(), Digests.sha256(content));
        return values;
    }

    /** Whoever sets a key in an emergency depends on its value, even if that was current already. */
    private static List<String> addNamedKeys(List<String> changed, List<KeyEdit> named, Map<String, String> after) {
        Set<String> keys = new LinkedHashSet<>(changed);
        for (KeyEdit each : named) {
            String key =
                    each.profile() == null || each.profile().isEmpty() ? each.key() : each.profile() + ":" + each.key();
            if (keys.size() < KEYS_MAX && (each.value() == null || after.containsKey(key))) keys.add(key);
        }
        return List.copyOf(keys);
    }

    private static List<String> findChangedKeys(
            Coordinate file, Map<String, String> before, Map<String, String> after) {
        List<String> changed =
                KeyDiff.between(before, after).stream().map(KeyDiff.Entry::key).toList();
        if (changed.isEmpty()) return changed;
        boolean hasKeys = before.size() > 1 || after.size() > 1;
        if (!hasKeys || before.isEmpty() || after.isEmpty() || changed.size() > KEYS_MAX) return List.of(file.file());
        return changed.stream().filter(key -> !key.equals(file.file())).toList();
    }

    private static Map<String, String> digest(Coordinate file, Format format, @Nullable Bytes content) {
        return digest(file, format, content, (key, value) -> value);
    }

    private static Map<String, String> digest(
            Coordinate file, Format format, @Nullable Bytes content, BinaryOperator<String> values) {
        Map<String, String> digests = new TreeMap<>();
        if (content == null) return digests;
        ProfileKeys.read(file.file(), format, content, NodeLimits.parsing())
                .ifPresent(keys -> keys.forEach(
                        (key, value) -> digests.put(key, Digests.sha256(Bytes.utf8(values.apply(key, value))))));
        digests.put(file.file(), Digests.sha256(content));
        return digests;
    }

    private static boolean isIn(Entry entry, Map<String, String> digests) {
        return entry.digest.equals(digests.getOrDefault(entry.key, ""));
    }

    /** Returns the values that are still current, or that only tuning has changed. A null content means that the file does not exist. */
    public List<Entry> findCurrent(Format format, @Nullable Bytes current) {
        if (entries.isEmpty()) return List.of();
        Map<String, String> digests = digest(file, format, current);
        Map<String, String> untuned = digest(file, format, current, declared);
        return entries.stream()
                .filter(each -> isIn(each, digests) || isIn(each, untuned))
                .toList();
    }

    /** Returns the current values at which a pipeline stops. It passes a secret, whose value stays on the server. */
    public List<Entry> findCurrentExceptSecrets(Format format, @Nullable Bytes current) {
        Map<String, String> values = current == null
                ? Map.of()
                : ProfileKeys.read(file.file(), format, current, NodeLimits.parsing())
                        .orElse(Map.of());
        return findCurrent(format, current).stream()
                .filter(each -> !SecretMarks.isSecret(values.getOrDefault(each.key, "")))
                .toList();
    }

    /**
     * Returns a warning if the next content undoes a protected value. Fails with {@code FAILED_PRECONDITION} unless that is allowed.
     *
     * @param allowed the keys that the caller has decided to undo; {@code *} for all
     * @param binding selects the values whose undo needs such a decision
     */
    public Optional<String> checkUndo(
            Format format, @Nullable Bytes current, Bytes next, List<String> allowed, Predicate<Entry> binding) {
        Map<String, String> wanted = digest(file, format, next);
        Map<String, String> present = digest(file, format, current);
        List<Entry> undone = findCurrent(format, current).stream()
                .filter(each -> !isIn(each, wanted) && !Objects.equals(wanted.get(each.key), present.get(each.key)))
                .toList();
        if (undone.isEmpty()) return Optional.empty();
        List<Entry> refused = undone.stream()
                .filter(each -> !allowed.contains("*") && !allowed.contains(each.key))
                .filter(binding)
                .toList();
        if (refused.isEmpty())
            return Optional.of(
                    undone.stream().allMatch(Entry::rollback)
                            ? "releases the undone value of " + describe(undone)
                            : "undoes the emergency release of " + describe(undone));
        String keys = refused.size() == 1 ? refused.get(0).key : "KEY";
        throw new AttuneException(
                ErrorCode.FAILED_PRECONDITION,
                refused.stream().allMatch(Entry::rollback)
                        ? "This would release the undone value of " + describe(refused)
                                + " (expected: the same value in the source, or --undo-rollback " + keys + ")"
                        : "This would undo the emergency release of " + describe(refused)
                                + " (expected: the same value in the source, or --undo-emergency " + keys + ")");
    }

    private static String describe(List<Entry> entries) {
        Entry last = entries.get(entries.size() - 1);
        return entries.stream().limit(NAMED_MAX).map(Entry::key).collect(Collectors.joining(", "))
                + (entries.size() > NAMED_MAX ? " and " + (entries.size() - NAMED_MAX) + " more" : "")
                + " by " + last.author + (last.reason.isEmpty() ? "" : ", \"" + last.reason + "\"");
    }

    /** Ends the protection of the values that the source has too. A null content means that it lacks the file. Blocks. */
    public void settle(KeyspaceClient store, Format format, @Nullable Bytes source) {
        List<Entry> open = new ArrayList<>(entries);
        if (open.removeAll(findCurrent(format, source))) replace(store, open);
    }

    /** Ends the protection of all values, because the source has the current content. Blocks. */
    public void settleAll(KeyspaceClient store) {
        replace(store, List.of());
    }

    /** Does nothing if another such write came first. */
    private void replace(KeyspaceClient store, List<Entry> open) {
        Operation write = open.isEmpty() && deleter == null
                ? Operation.Delete.of(key(file))
                : Operation.Put.of(key(file), Stored.encode(open, deleter));
        store.run(new Operation.Txn(List.of(Compare.modRevisionIs(key(file), revision)), List.of(write), List.of()));
    }
}
