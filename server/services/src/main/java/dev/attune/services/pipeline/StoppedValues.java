package dev.attune.services.pipeline;

import dev.attune.config.diff.KeyDiff;
import dev.attune.config.diff.ProfileKeys;
import dev.attune.config.format.Format;
import dev.attune.config.record.Excerpts;
import dev.attune.config.record.Records;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.settings.CompatibilityLevel;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Digests;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.rollout.coordinate.StopCause;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.services.keyspace.StoreView;
import dev.attune.services.memory.NodeLimits;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The values that stopped rollouts and writes would have given one file. Its source may still have them, and a pipeline must not release them
 * again by accident. They are stored as digests, and only below level 6, where {@link StoppedEdits} merely warns.
 *
 * @param stops newest first
 */
record StoppedValues(Coordinate file, List<Stop> stops) {
    private static final String FOLDER = "stopped/";
    // The records must not make an abort exceed the size of a transaction.
    private static final int TRANSACTION_BYTES_MAX = 1 << 20;
    private static final int FILE_BYTES_MAX = 64 << 10;
    private static final int DIGEST_LENGTH = 16;
    private static final int REASON_LENGTH_MAX = 300;
    private static final int NAMED_MAX = 5;
    private static final Pattern LIST_INDEX = Pattern.compile("\\[\\d+]");

    /**
     * The values of one rollout.
     *
     * @param release the release that it delivered; 0 for a deletion
     * @param digests by key, or by the name of the file for its whole content. An empty digest stands for a removal
     * @param byInstance whether a failing instance stopped it, and no person or guard. False in the records of f659d3f1
     */
    record Stop(long rollout, long release, String reason, Map<String, String> digests, boolean byInstance) {}

    private record Stored(List<Stop> stops) {}

    private static Bytes key(Coordinate file) {
        return SystemKeys.of(FOLDER + file);
    }

    /** @param stored null if the file has no record */
    private static StoppedValues decode(Coordinate file, @Nullable KeyValue stored) {
        return stored == null
                ? new StoppedValues(file, List.of())
                : new StoppedValues(file, Records.read(stored.value(), Stored.class).stops);
    }

    /** Reads the record of a file from this node's state. Blocks. */
    static StoppedValues read(KeyspaceClient store, Coordinate file) {
        return decode(file, store.one(key(file), ReadLevel.STALE).orElse(null));
    }

    /** Returns the files of an environment that have such values, with the revisions of their records. Blocks. */
    static Map<Coordinate, Long> listRevisions(KeyspaceClient store, String environment, ReadLevel level) {
        Operation.Range keys = Operation.Range.of(KeyRange.prefix(SystemKeys.of(FOLDER + environment + "/")))
                .withView(Operation.View.KEYS_ONLY);
        Map<Coordinate, Long> revisions = new LinkedHashMap<>();
        for (KeyValue each : store.found(keys, level).keyValues()) {
            String[] path = each.key().toUtf8().split("/", 5);
            revisions.put(new Coordinate(path[1], path[2], path[3], path[4]), each.modRevision());
        }
        return revisions;
    }

    /** Returns the writes that record the values of rollouts, for the transaction that stops them. Blocks. */
    static List<Operation> planRecords(StoreView view, List<RolloutRecord> stopped, StopCause cause) {
        int files =
                stopped.stream().mapToInt(each -> each.plan().files().size()).sum();
        int bytesMax = Math.min(FILE_BYTES_MAX, TRANSACTION_BYTES_MAX / Math.max(1, files));
        Map<Coordinate, List<Stop>> added = new LinkedHashMap<>();
        for (RolloutRecord rollout : stopped)
            for (FileMove move : rollout.plan().files())
                describe(view, rollout, cause, move, bytesMax)
                        .ifPresent(stop -> added.computeIfAbsent(move.file(), file -> new ArrayList<>())
                                .add(stop));
        List<Operation> writes = new ArrayList<>();
        added.forEach((file, stops) -> {
            int bytes = Records.write(stops).size();
            for (Stop earlier : decode(file, view.get(key(file)).orElse(null)).stops) {
                bytes += Records.write(earlier).size();
                if (bytes <= bytesMax) stops.add(earlier);
            }
            writes.add(Operation.Put.of(key(file), Records.write(new Stored(stops))));
        });
        return writes;
    }

    private static Optional<Stop> describe(
            StoreView view, RolloutRecord rollout, StopCause cause, FileMove planned, int bytesMax) {
        FileMove move = StoppedWrite.findMove(view, rollout, planned).orElse(null);
        if (move == null) return Optional.empty();
        Map<String, String> digests = new TreeMap<>();
        int bytes = 0;
        for (Map.Entry<String, String> each : digestChanges(view, move).entrySet()) {
            if (bytes > bytesMax) break;
            digests.put(each.getKey(), each.getValue());
            bytes += each.getKey().length() + DIGEST_LENGTH;
        }
        String reason = Excerpts.truncate(rollout.reason(), Math.min(REASON_LENGTH_MAX, bytesMax));
        return digests.isEmpty()
                ? Optional.empty()
                : Optional.of(new Stop(rollout.number(), move.after(), reason, digests, cause == StopCause.FAILURE));
    }

    private static Map<String, String> digestChanges(StoreView view, FileMove move) {
        String name = move.file().file();
        StoredRelease next =
                StoppedWrite.readRelease(view, move.file(), move.after()).orElse(null);
        if (next == null) return Map.of(name, "");
        Map<String, String> whole = Map.of(name, digest(next.release().text()));
        try {
            Map<String, String> after =
                    digestKeys(name, next.formatOf(name), next.release().text());
            Map<String, String> before = StoppedWrite.readRelease(view, move.file(), move.before())
                    .map(each ->
                            digestKeys(name, each.formatOf(name), each.release().text()))
                    .orElse(Map.of());
            if (before.isEmpty() && after.isEmpty()) return whole;
            Map<String, String> changed = new TreeMap<>();
            KeyDiff.between(before, after).forEach(each -> changed.put(each.key(), after.getOrDefault(each.key(), "")));
            return changed;
        } catch (AttuneException e) {
            // An abort must work even if the node has no memory left for parsing.
            return whole;
        }
    }

    /** A list is one key, whose digest covers all its elements. */
    private static Map<String, String> digestKeys(String name, Format format, Bytes content) {
        Map<String, String> digests = new TreeMap<>();
        ProfileKeys.read(name, format, content, NodeLimits.parsing())
                .orElse(Map.of())
                .forEach((key, value) -> digests.merge(
                        LIST_INDEX.split(key, 2)[0],
                        digest(Bytes.utf8(key + "=" + value)),
                        (earlier, next) -> digest(Bytes.utf8(earlier + next))));
        return digests;
    }

    private static String digest(Bytes value) {
        return Digests.sha256(value).substring(0, DIGEST_LENGTH);
    }

    private Map<String, String> digestFile(Format format, @Nullable Bytes content) {
        if (content == null) return Map.of();
        Map<String, String> digests = digestKeys(file.file(), format, content);
        digests.put(file.file(), digest(content));
        return digests;
    }

    /** Returns the keys to which the next content would give a stopped value, each with its stop. A null content is an absent file. */
    Map<String, Stop> findRepeated(Format format, @Nullable Bytes current, @Nullable Bytes next) {
        Map<String, Stop> repeated = new LinkedHashMap<>();
        if (stops.isEmpty()) return repeated;
        Map<String, String> before = digestFile(format, current);
        Map<String, String> after = digestFile(format, next);
        for (Stop stop : stops)
            stop.digests.forEach((key, digest) -> {
                if (digest.equals(after.getOrDefault(key, "")) && !digest.equals(before.getOrDefault(key, "")))
                    repeated.merge(key, stop, (newer, older) -> newer.byInstance && !older.byInstance ? older : newer);
            });
        return repeated;
    }

    /**
     * Returns a warning if the next content repeats a stopped value. Fails with {@code FAILED_PRECONDITION} unless that is allowed.
     *
     * @param allowed the keys that the caller has decided to release anyway; {@code *} for all
     */
    Optional<String> checkRepeat(
            Format format,
            @Nullable Bytes current,
            @Nullable Bytes next,
            List<String> allowed,
            CompatibilityLevel level) {
        Map<String, Stop> repeated = findRepeated(format, current, next);
        if (repeated.isEmpty()) return Optional.empty();
        Map<String, Stop> blocked = new LinkedHashMap<>(repeated);
        allowed.forEach(blocked::remove);
        if (!level.enables(CompatibilityLevel.Behavior.FAILED_VALUES_STAY))
            blocked.values().removeIf(Stop::byInstance);
        if (allowed.contains("*") || blocked.isEmpty() || !level.enables(CompatibilityLevel.Behavior.ROLLBACKS_STAY))
            return Optional.of("releases the stopped value of " + name(repeated));
        String keys = blocked.size() == 1 ? blocked.keySet().iterator().next() : "KEY";
        throw new AttuneException(
                ErrorCode.FAILED_PRECONDITION,
                "This would release the stopped value of " + name(blocked)
                        + " (expected: another value in the source, or --undo-rollback " + keys + ")");
    }

    private static String name(Map<String, Stop> repeated) {
        Stop newest = repeated.values().iterator().next();
        return repeated.keySet().stream().limit(NAMED_MAX).collect(Collectors.joining(", "))
                + (repeated.size() > NAMED_MAX ? " and " + (repeated.size() - NAMED_MAX) + " more" : "")
                + " from rollout " + newest.rollout + ", \"" + newest.reason + "\"";
    }

    /** Forgets the values, because the source has given them up or may release them. Does nothing if another stop came first. Blocks. */
    static void forget(KeyspaceClient store, Coordinate file, long revision) {
        store.run(new Operation.Txn(
                List.of(Compare.modRevisionIs(key(file), revision)),
                List.of(Operation.Delete.of(key(file))),
                List.of()));
    }
}
