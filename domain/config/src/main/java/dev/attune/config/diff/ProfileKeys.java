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
            Document document = Document.stored(file, format, content, limits);
            if (document.keys() == null) return Optional.empty();
            Map<String, String> values = new TreeMap<>();
            for (Part part : document.documents())
                part.keys()
                        .forEach((key, value) -> values.put(part.isForAll() ? key : part.scope() + ":" + key, value));
            return Optional.of(values);
        } catch (InvalidDocumentException e) {
            return Optional.empty();
        }
    }
}
