package dev.attune.services.secrets;

import dev.attune.api.health.Finding;
import dev.attune.config.edit.Credentials;
import dev.attune.config.edit.NamedValue;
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
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.services.memory.NodeLimits;
import dev.attune.services.problems.OpenProblem;
import dev.attune.services.problems.ProblemScope;
import dev.attune.services.problems.ProblemSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds the evident credentials that current releases have in plaintext. It passes over the files' pointers again and again, a few hundred in
 * each round, and parses only the files that have changed since the last pass began.
 */
public final class PlaintextCredentials implements ProblemSource {
    private static final int PAGE_KEYS = 100;
    private static final int PAGES_PER_ROUND = 50;
    private static final int PARSED_BYTES_PER_ROUND = 1 << 20;
    private static final int KEYS_NAMED = 5;

    private final KeyspaceClient reads;
    private Map<Coordinate, List<String>> lastPass = Map.of();
    private Map<Coordinate, List<String>> thisPass = new HashMap<>();
    private Bytes position = FileKeys.all().start();
    private long lastPassRevision;
    private long thisPassRevision;
    private long parsedBytes;
    private volatile List<OpenProblem> problems = List.of();

    public PlaintextCredentials(KeyspaceClient reads) {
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
            problems = describe(lastPass);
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
            return Credentials.find(current.parse(file.file(), NodeLimits.parsing())).stream()
                    .map(NamedValue::key)
                    .distinct()
                    .toList();
        } catch (AttuneException e) {
            if (e.code() != ErrorCode.TOO_LARGE && e.code() != ErrorCode.INVALID_ARGUMENT) throw e;
            return List.of();
        }
    }

    private static List<OpenProblem> describe(Map<Coordinate, List<String>> found) {
        Map<String, List<String>> byApplication = new TreeMap<>();
        found.forEach((file, keys) -> keys.forEach(key -> byApplication
                .computeIfAbsent(file.environment() + "/" + file.application(), none -> new ArrayList<>())
                .add(file.file() + ":" + key)));
        List<OpenProblem> all = new ArrayList<>();
        byApplication.forEach((application, keys) -> {
            String[] parts = application.split("/", 2);
            String named = keys.stream().sorted().limit(KEYS_NAMED).collect(Collectors.joining(", "));
            all.add(new OpenProblem(
                    ProblemScope.ofApplication(parts[0], parts[1]),
                    Finding.advice(
                            "plaintext-credentials",
                            application,
                            application + " has credentials in plaintext: " + named
                                    + (keys.size() > KEYS_NAMED ? ", …" : ""),
                            "Run: attune secret encrypt " + application
                                    + ". For a public value, first add a comment to its file: " + Credentials.PUBLIC
                                    + " KEY")));
        });
        return List.copyOf(all);
    }
}
