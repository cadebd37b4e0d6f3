package dev.attune.services.files.policies;

import dev.attune.http.memory.LargeWork;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Names;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.signals.expression.Language;
import dev.attune.signals.series.Steps;
import dev.attune.tuning.policy.Policy;
import dev.attune.tuning.policy.PolicyReader;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Parses and indexes policy files, whose names end in {@value #SUFFIX}. Such a file is YAML, and its policies apply to
 * the files of its own application and overlay. It is released, rolled back and audited like any other file. The suffix
 * selects no format with keys, so instances get no keys from it, and it may contain several documents.
 *
 * <p>Each policy file that was ever released has an index entry under {@code tune/source/}, so that policies can be
 * found without scanning all files. Only the file's pointer says which release is current.
 *
 * <p>Thread-safe.
 */
public final class PolicyTexts {
    /** The suffix of files that hold policies. */
    public static final String SUFFIX = ".policy";

    private static final String SOURCES = "tune/source/";
    private static final String ANY_NAMESPACE = "default";
    // How much slower compiling is than parsing a file of the same size.
    private static final long COMPILE_WEIGHT = 32;

    private static final Pattern KIND = Pattern.compile("(?m)^\\{?kind: *+[\"']?(Rollout|Tuning)Policy\\b");

    private final Steps steps;

    /** Creates a reader for nodes with the default metric step. */
    public PolicyTexts() {
        this(Steps.DEFAULT);
    }

    public PolicyTexts(Steps steps) {
        this.steps = steps;
    }

    public static boolean isPolicy(Coordinate file) {
        return file.file().endsWith(SUFFIX);
    }

    /** Returns whether a file has the content of a policy file, but not its suffix. */
    public static boolean isMisnamed(Coordinate file, String text) {
        return !isPolicy(file) && text.contains("Policy") && KIND.matcher(text).find();
    }

    /**
     * Parses the policies in a text.
     *
     * @throws AttuneException {@code INVALID_ARGUMENT} with the position of the first error
     */
    public List<Policy> read(Coordinate file, String text) {
        return checkMetadata(file, new PolicyReader(Language.shared(), steps).read(text));
    }

    /** Reads a released text; see {@link PolicyReader#readStored}. */
    public List<Policy> readStored(Coordinate file, String text) {
        return checkMetadata(file, new PolicyReader(Language.shared(), steps).readStored(text));
    }

    private static List<Policy> checkMetadata(Coordinate file, List<Policy> policies) {
        TreeSet<String> names = new TreeSet<>();
        for (Policy each : policies) {
            Policy.Metadata metadata = each.metadata();
            if (!metadata.app().equals(file.application()))
                throw invalid("metadata.app: " + metadata.app() + " (expected: " + file.application()
                        + ", the application that the file lies in)");
            if (!metadata.namespace().equals(ANY_NAMESPACE)
                    && !metadata.namespace().equals(file.environment()))
                throw invalid("metadata.namespace: " + metadata.namespace() + " (expected: " + file.environment()
                        + ", the environment that the file lies in, or none)");
            if (!names.add(metadata.name()))
                throw invalid("metadata.name: " + metadata.name() + " twice (expected: once in a file)");
        }
        return policies;
    }

    /** Runs a compilation of policies or guards. A long text can take seconds, so it is compiled as large work. */
    public static <T> CompletableFuture<T> compile(int length, Supplier<T> compilation) {
        return CompletableFuture.supplyAsync(
                compilation, LargeWork.executorFor(COMPILE_WEIGHT * length, Runnable::run));
    }

    /** Returns the write of a policy file's index entry, which accompanies each of its releases. */
    public static Operation planIndexEntry(Coordinate file) {
        String path = file.environment() + "/" + file.application() + "/" + file.cluster() + "/"
                + Names.toSegment(file.file());
        return Operation.Put.of(SystemKeys.of(SOURCES + path), Bytes.EMPTY);
    }

    /** Returns the key range of all index entries, including those of deleted files. */
    public static KeyRange sources() {
        return KeyRange.prefix(SystemKeys.of(SOURCES));
    }

    /** Returns the key range of the index entries for one overlay of an application. */
    static KeyRange sources(String environment, String application, String cluster) {
        return KeyRange.prefix(SystemKeys.of(SOURCES + environment + "/" + application + "/" + cluster + "/"));
    }

    /** Returns the index entries below a path, such as {@code ENVIRONMENT/} or {@code ENVIRONMENT/APPLICATION/}. */
    public static KeyRange sourcesBelow(String path) {
        return KeyRange.prefix(SystemKeys.join(SOURCES, path));
    }

    /** Returns the index entries of one application. */
    static KeyRange sources(String environment, String application) {
        return KeyRange.prefix(SystemKeys.join(SOURCES, environment, "/", application, "/"));
    }

    /** Returns the file that an index entry names. */
    public static Coordinate source(Bytes key) {
        String[] parts = key.toUtf8().substring(1 + SOURCES.length()).split("/", -1);
        if (parts.length != 4) throw new IllegalArgumentException("key: " + key + " (expected: a file of policies)");
        return new Coordinate(parts[0], parts[1], parts[2], Names.fromSegment(parts[3]));
    }

    private static AttuneException invalid(String message) {
        return new AttuneException(ErrorCode.INVALID_ARGUMENT, message);
    }
}
