package dev.attune.config.diff;

import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.InvalidDocumentException;
import dev.attune.config.format.ParseLimits;
import dev.attune.config.format.Part;
import dev.attune.model.Bytes;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the keys of all Spring profiles of a content into one map. */
public final class ProfileKeys {
    private ProfileKeys() {}

    /** Returns the values by {@code KEY} or {@code PROFILE:KEY}; empty if the content has no keys or is invalid. */
    public static Optional<Map<String, String>> read(String file, Format format, Bytes content, ParseLimits limits) {
        if (!format.hasKeys()) return Optional.empty();
        try {
            return read(Document.stored(file, format, content, limits));
        } catch (InvalidDocumentException e) {
            return Optional.empty();
        }
    }

    /** Returns the values of a parsed content in a new sorted map; empty if it has no keys. */
    public static Optional<Map<String, String>> read(Document document) {
        if (document.keys() == null) return Optional.empty();
        Map<String, String> values = new TreeMap<>();
        for (Part part : document.documents()) {
            String prefix = part.isForAll() ? "" : part.scope() + ":";
            part.keys().forEach((key, value) -> values.put(prefix.concat(key), value));
        }
        return Optional.of(values);
    }
}
