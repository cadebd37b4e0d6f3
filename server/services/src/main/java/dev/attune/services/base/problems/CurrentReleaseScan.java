package dev.attune.services.base.problems;

import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Finds keys in the current releases of all files. It passes over the files' pointers again and again, a few hundred in
 * each round, and parses only the files that have changed since the last pass began.
 */
public final class CurrentReleaseScan implements ProblemSource {
    private static final int PAGE_KEYS = 100;
    private static final int PAGES_PER_ROUND = 50;
    private static final int PARSED_BYTES_PER_ROUND = 1 << 20;

    private final KeyspaceClient reads;
    private final BiFunction<String, StoredRelease, List<String>> finder;
    private final Function<Map<Coordinate, List<String>>, List<OpenProblem>> describer;
    private Map<Coordinate, List<String>> lastPass = Map.of();
    private Map<Coordinate, List<String>> thisPass = new HashMap<>();
    private Bytes position = FileKeys.all().start();
    private long lastPassRevision;
    private long thisPassRevision;
    private long parsedBytes;
    private volatile List<OpenProblem> problems = List.of();

    /**
     * @param finder returns the keys in question for a file name and its release
     * @param describer returns the problems for the files that have such keys
     */
    public CurrentReleaseScan(
            KeyspaceClient reads,
            BiFunction<String, StoredRelease, List<String>> finder,
            Function<Map<Coordinate, List<String>>, List<OpenProblem>> describer) {
        this.finder = finder;
        this.describer = describer;
        this.reads = reads;
    }

    /** Returns the result of the last complete pass. Thread-safe. */
    @Override
    public List<OpenProblem> find(long nowMillis) {
        return problems;
    }

    /** Continues the pass. Blocks; calls must not overlap. */
    public void runRound() {
        parsedBytes = 0;
        for (int i = 0; i < PAGES_PER_ROUND && parsedBytes < PARSED_BYTES_PER_ROUND; i++) {
            if (scanPage()) continue;
            lastPass = thisPass;
            lastPassRevision = thisPassRevision;
            thisPass = new HashMap<>();
            position = FileKeys.all().start();
            problems = describer.apply(lastPass);
            return;
        }
    }

    /** Returns false after the last page. */
    private boolean scanPage() {
        var page = reads.found(
                Operation.Range.of(new KeyRange(position, FileKeys.all().end()))
                        .withLimit(PAGE_KEYS)
                        .withView(Operation.View.KEYS_ONLY),
                ReadLevel.STALE);
        if (position.equals(FileKeys.all().start())) thisPassRevision = page.revision();
        for (KeyValue each : page.keyValues()) {
            FileKeys.Address address = FileKeys.parse(each.key());
            Coordinate file = address.file();
            // The pointers of an application come before its releases.
            if (!address.isPointer()) {
                position = FileKeys.ofApplication(file.environment(), file.application())
                        .end();
                break;
            }
            List<String> keys =
                    each.modRevision() > lastPassRevision ? readKeys(file) : lastPass.getOrDefault(file, List.of());
            if (!keys.isEmpty()) thisPass.put(file, keys);
            position = FileKeys.behindPointer(file);
            if (parsedBytes >= PARSED_BYTES_PER_ROUND) break;
        }
        return !page.keyValues().isEmpty();
    }

    private List<String> readKeys(Coordinate file) {
        StoredRelease current = reads.one(FileKeys.pointer(file), ReadLevel.STALE)
                .flatMap(pointer ->
                        reads.one(FileKeys.release(file, Pointer.decode(pointer).stable()), ReadLevel.STALE))
                .map(StoredRelease::decode)
                .orElse(null);
        if (current == null) return List.of();
        parsedBytes += current.release().text().size();
        try {
            return finder.apply(file.file(), current);
        } catch (AttuneException e) {
            if (e.code() != ErrorCode.TOO_LARGE && e.code() != ErrorCode.INVALID_ARGUMENT) throw e;
            return List.of();
        }
    }
}
