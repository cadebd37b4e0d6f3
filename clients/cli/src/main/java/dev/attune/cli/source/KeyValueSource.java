package dev.attune.cli.source;

import dev.attune.config.format.Document;
import dev.attune.config.format.InvalidDocumentException;
import dev.attune.config.format.Part;
import dev.attune.model.Bytes;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The formats that keys can be read from. */
public enum KeyValueSource {
    /** Lines {@code NAME=value}, with {@code export} before them, comments and quotes as shells have them. */
    DOTENV,
    /** Java properties. */
    PROPERTIES,
    /** YAML; nested keys are joined by dots, list elements by {@code [n]}. */
    YAML,
    /** JSON, flattened as YAML is. */
    JSON;

    /** Returns the format that a file name indicates. */
    public static KeyValueSource ofName(String fileName) {
        String name = fileName.toLowerCase(Locale.ROOT);
        if (name.endsWith(".yaml") || name.endsWith(".yml")) return YAML;
        if (name.endsWith(".json")) return JSON;
        if (name.endsWith(".env") || name.startsWith(".env")) return DOTENV;
        return PROPERTIES;
    }

    /**
     * Returns the keys in {@code text}, in order.
     *
     * @throws IllegalArgumentException if the text is invalid, or has a profile-specific document, which flat keys
     *     cannot express
     */
    public Map<String, String> read(String text) {
        if (this == DOTENV) return Dotenv.parse(text);
        Document document = document(text, false);
        for (Part each : document.documents())
            if (!each.isForAll())
                throw new IllegalArgumentException("a document that is for certain profiles (expected: keys for all;"
                        + " a file of the same format takes the text as it is)");
        Map<String, String> keys = document.keys();
        return keys == null ? Map.of() : keys;
    }

    /** Like {@link #read}, for keys that become a file whose placeholders are resolved. */
    public Map<String, String> readForImport(String text) {
        return this == DOTENV ? Dotenv.parse(text, true) : read(text);
    }

    /** Validates the text like {@link #read}, but accepts profile-specific documents. */
    public void check(String text) {
        if (this == DOTENV) Dotenv.parse(text);
        else document(text, true);
    }

    private Document document(String text, boolean whole) {
        try {
            Document document = Document.read("source." + name().toLowerCase(Locale.ROOT), Bytes.utf8(text));
            if (this != PROPERTIES
                    && !(this == YAML && !whole
                            ? document.tree().isObject()
                            : document.tree().isContainerNode()))
                throw new IllegalArgumentException("a list or value without a key (expected: keys and values)");
            return document;
        } catch (InvalidDocumentException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Returns the variables whose names start with {@code prefix}, without the prefix and sorted by name. */
    public static Map<String, String> environment(Map<String, String> environment, String prefix) {
        var keys = new TreeMap<String, String>();
        environment.forEach((name, value) -> {
            if (name.startsWith(prefix) && name.length() > prefix.length()) {
                keys.put(name.substring(prefix.length()), value);
            }
        });
        return keys;
    }
}
