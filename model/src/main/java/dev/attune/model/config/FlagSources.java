package dev.attune.model.config;

import java.util.List;
import java.util.Map;

/**
 * The files of feature flags that an instance reads, beside the files that it subscribes to. They are delivered as text, without keys.
 *
 * @param own whether it reads its application's {@link #FILE}
 * @param shared whether it reads the {@link #FILE} of {@link #SHARED_APPLICATION}
 */
public record FlagSources(boolean own, boolean shared) {
    /** The name of a file of flags. */
    public static final String FILE = "flags.json";

    /** The application whose flags are for all applications of its environment. */
    public static final String SHARED_APPLICATION = "flags";

    /** The name of the shared file among the files of an instance. */
    public static final String SHARED_FILE = SHARED_APPLICATION + ":" + FILE;

    /** The label by which an instance asks for flags. A node lists in it only what the token may read. */
    public static final String LABEL = "attune.flags";

    /** No flags. */
    public static final FlagSources NONE = new FlagSources(false, false);

    /** Reads the {@link #LABEL} among an instance's labels. */
    public static FlagSources of(Map<String, String> labels) {
        String label = labels.get(LABEL);
        if (label == null) return NONE;
        List<String> words = List.of(label.split(" ", -1));
        return new FlagSources(words.contains("own"), words.contains("shared"));
    }

    /** Returns the value of the {@link #LABEL}. */
    public String toLabel() {
        return own ? (shared ? "own shared" : "own") : (shared ? "shared" : "none");
    }

    /** Returns whether a file of an instance is one of these. */
    public boolean includes(String name) {
        return (own && name.equals(FILE)) || (shared && name.equals(SHARED_FILE));
    }

    /** Returns whether a file has the shared flags, in any overlay. */
    public static boolean isShared(Coordinate file) {
        return file.application().equals(SHARED_APPLICATION) && file.file().equals(FILE);
    }

    /** Returns whether the keys of a {@link #FILE} are flags. Such a file can also have ordinary keys instead. */
    public static boolean areFlags(Map<String, String> keys) {
        return keys.keySet().stream()
                .anyMatch(key -> key.equals("flags") || (key.startsWith("flags") && key.contains(".variants")));
    }

    /** Returns a file as a reader of flags gets it. Its keys are empty, not null, which tells it from plain text. */
    public static FileContent toText(String name, FileContent file) {
        return new FileContent(
                name, file.cluster(), file.release(), file.revision(), file.sha256(), file.text(), Map.of());
    }

    /** Returns whether a file is a result of {@link #toText}. */
    public static boolean isText(FileContent file) {
        return (file.file().equals(FILE) || file.file().equals(SHARED_FILE))
                && Map.of().equals(file.keys())
                && file.layers().isEmpty();
    }
}
