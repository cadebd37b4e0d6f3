package dev.attune.config.diff;

import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.config.format.InvalidDocumentException;
import dev.attune.config.format.ParseLimits;
import dev.attune.model.Bytes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Compares the contents of a file with each other, newest first, as {@link KeyDiff#between} does. Of YAML, it parses only the entries
 * that differ, if the others cannot be affected. Not thread-safe.
 */
public final class KeyCursor {
    // Cutting excerpts from a text costs about this fraction of parsing it.
    private static final int EXCERPT_DIVISOR = 16;

    private final String file;
    private final ParseLimits limits;
    private Bytes content;
    private Map<String, String> keys = Map.of();
    private boolean hasIndependentEntries;
    // Whether the keys were changed since they were parsed, and so have lost their order.
    private boolean isPatched;

    /** @param costBytes the size of a content whose parsing would take as long as the step */
    public record Step(List<KeyDiff.Entry> changes, boolean mayHaveProfiles, long costBytes) {}

    public KeyCursor(String file, Format format, Bytes content, ParseLimits limits) {
        this.file = file;
        this.limits = limits;
        this.content = content;
        parse(format);
    }

    public Bytes content() {
        return content;
    }

    /** Moves to an older content, and returns the changes from that to the one that it leaves. An invalid content has no keys. */
    public Step moveBack(Format format, Bytes older) {
        Step step = hasIndependentEntries && format == Format.YAML ? tryPatching(older) : null;
        if (step != null) return step;
        long bytes = (long) content.size() + older.size();
        if (isPatched) parse(Format.YAML);
        Map<String, String> newer = keys;
        content = older;
        parse(format);
        return new Step(KeyDiff.between(keys, newer), true, bytes);
    }

    private void parse(Format format) {
        keys = Map.of();
        Document parsed = Document.storedOrBinary(file, format, content, limits);
        keys = listKeys(parsed);
        hasIndependentEntries = parsed.hasIndependentEntries();
        isPatched = false;
    }

    private @Nullable Step tryPatching(Bytes older) {
        try {
            YamlExcerpts excerpts = YamlExcerpts.of(Documents.decode(older), Documents.decode(content));
            if (excerpts == null) return null;
            int parsedBytes = excerpts.older().length() + excerpts.newer().length();
            if (parsedBytes > older.size()) return null;
            Document before = Document.stored(file, Format.YAML, Bytes.utf8(excerpts.older()), limits);
            Map<String, String> after =
                    listKeys(Document.stored(file, Format.YAML, Bytes.utf8(excerpts.newer()), limits));
            if (!before.hasIndependentEntries()) return null;
            // A dotted and a nested name can be the same key.
            for (String key : listKeys(before).keySet())
                if (keys.containsKey(key) && !after.containsKey(key)) return null;
            if (!isPatched) keys = new HashMap<>(keys);
            isPatched = true;
            after.keySet().forEach(keys::remove);
            keys.putAll(listKeys(before));
            content = older;
            return new Step(
                    KeyDiff.between(listKeys(before), after), false, parsedBytes + older.size() / EXCERPT_DIVISOR);
        } catch (InvalidDocumentException e) {
            return null;
        }
    }

    private static Map<String, String> listKeys(Document parsed) {
        return Objects.requireNonNullElse(parsed.keys(), Map.of());
    }
}
