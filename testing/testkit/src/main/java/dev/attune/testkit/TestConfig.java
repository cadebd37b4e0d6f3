package dev.attune.testkit;

import dev.attune.client.config.Config;
import dev.attune.client.config.InMemoryConfig;
import dev.attune.model.Bytes;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Digests;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.FileLayer;
import dev.attune.model.config.FlagSources;
import dev.attune.model.config.InstanceSpec;
import dev.attune.testkit.internal.ServerRuntime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Config} for unit tests that starts nothing. Values come from a map or from file content, and the test can
 * change them. When a change returns, listeners have been called, and handles and bound records have the new values.
 * Validators can reject a change as in production; {@link Config#rejectedUpdate} reports that.
 *
 * <pre>{@code
 * TestConfig test = TestConfig.of(Map.of("pool.size", "5"));
 * Pool pool = new Pool(test.config());
 * test.set("pool.size", "7");
 * }</pre>
 *
 * <p>Files are read as the server reads them, placeholders included. For files that import others, secrets and
 * rollouts, use a {@link TestServer}.
 */
public final class TestConfig implements AutoCloseable {
    private static final String VALUES = "application.properties";
    private static final InstanceSpec INSTANCE = InstanceSpec.of("test", "test", "test");

    private final ServerRuntime runtime = ServerClassLoader.RUNTIME;
    private final SortedMap<String, FileContent> files = new TreeMap<>();
    private final InMemoryConfig memory;
    private long revision;

    private TestConfig(Map<String, Bytes> texts) {
        memory = new InMemoryConfig(INSTANCE, new ConfigUpdate(1, true, released(texts), List.of()));
    }

    /** Creates a configuration with these values. */
    public static TestConfig of(Map<String, String> values) {
        Bytes text = Bytes.EMPTY;
        for (Map.Entry<String, String> each : new TreeMap<>(values).entrySet())
            text = ServerClassLoader.RUNTIME.setKey(VALUES, text, each.getKey(), each.getValue());
        return new TestConfig(Map.of(VALUES, text));
    }

    /**
     * Creates a configuration with one file.
     *
     * @param name the file name, whose suffix selects the format, as in {@code application.yaml}
     */
    public static TestConfig ofFile(String name, String text) {
        return new TestConfig(Map.of(name, Bytes.utf8(text)));
    }

    /** Returns the configuration for the code under test. */
    public Config config() {
        return memory.config();
    }

    /** Sets a key. */
    public void set(String key, String value) {
        set(Map.of(key, value));
    }

    /** Sets several keys in one update: listeners are called once, and validators see all the values together. */
    public synchronized void set(Map<String, String> values) {
        Map<String, Bytes> texts = new TreeMap<>();
        new TreeMap<>(values).forEach((key, value) -> {
            String file = holder(key);
            texts.put(file, runtime.setKey(file, texts.getOrDefault(file, text(file)), key, value));
        });
        release(texts);
    }

    /**
     * Gives a feature flag one value for all users, for an {@code AttuneProvider} of {@link #config}.
     *
     * @param value a boolean, string, number or map
     */
    public synchronized void setFlag(String flag, Object value) {
        release(Map.of(FlagSources.FILE, runtime.setFlag(text(FlagSources.FILE), flag, value)));
    }

    /** Removes a key, if it exists. */
    public synchronized void remove(String key) {
        Map<String, Bytes> texts = new TreeMap<>();
        for (FileContent each : files.values())
            if (has(each, key)) texts.put(each.file(), runtime.removeKey(each.file(), each.text(), key));
        if (!texts.isEmpty()) release(texts);
    }

    /** Adds a file or replaces its content. If several files have a key, the first file by name wins. */
    public synchronized void put(String file, String text) {
        release(Map.of(file, Bytes.utf8(text)));
    }

    /** Returns the file that defines a key, or the file to add the key to. */
    private String holder(String key) {
        for (FileContent each : files.values()) if (has(each, key)) return each.file();
        for (FileContent each : files.values())
            if (each.keys() != null && !each.file().equals(FlagSources.FILE)) return each.file();
        return VALUES;
    }

    private static boolean has(FileContent file, String key) {
        Map<String, String> keys = file.keys();
        return keys != null && keys.containsKey(key);
    }

    private Bytes text(String file) {
        FileContent known = files.get(file);
        return known == null ? Bytes.EMPTY : known.text();
    }

    private void release(Map<String, Bytes> texts) {
        memory.offer(new ConfigUpdate(revision + 1, false, released(texts), List.of()));
    }

    /** Creates the next release of each of these files, all at one revision. */
    private List<FileContent> released(Map<String, Bytes> texts) {
        List<FileContent> contents = new ArrayList<>();
        texts.forEach((file, text) -> contents.add(content(file, text)));
        revision++;
        for (FileContent each : contents) files.put(each.file(), each);
        return contents;
    }

    private FileContent content(String file, Bytes text) {
        @Nullable Map<String, String> keys = runtime.readKeys(file, text);
        FileContent former = files.get(file);
        long release = former == null ? 1 : former.release() + 1;
        Coordinate at =
                new Coordinate(INSTANCE.environment(), INSTANCE.application(), Coordinate.DEFAULT_CLUSTER, file);
        FileLayer layer = new FileLayer(at, release, text, keys, Map.of(), false);
        return new FileContent(
                file, at.cluster(), release, revision + 1, Digests.sha256(text), text, keys, List.of(layer));
    }

    @Override
    public void close() {
        memory.close();
    }
}
