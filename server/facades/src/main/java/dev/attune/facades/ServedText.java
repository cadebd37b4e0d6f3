package dev.attune.facades;

import com.google.common.collect.Maps;
import dev.attune.config.edit.KeyEdits;
import dev.attune.config.format.Document;
import dev.attune.model.Bytes;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.FileLayer;
import dev.attune.model.config.Placeholders;
import dev.attune.model.text.TextFile;
import dev.attune.model.text.UnreadableTextException;
import dev.attune.services.base.memory.NodeLimits;

/** Renders a file's content for clients that parse it themselves. */
public final class ServedText {
    private ServedText() {}

    /**
     * Returns the released content with the values that other config servers' clients cannot resolve: secrets that the
     * token may read, and references to other files. Placeholders stay as written.
     *
     * @param content the file as delivered to a subscription that requests it as written
     */
    public static String of(FileContent content) {
        return of(content, false);
    }

    /** @param escaped whether this node resolves placeholders in the result, so that secrets must stay escaped */
    public static String of(FileContent content, boolean escaped) {
        Bytes text = content.text();
        if (content.layers().isEmpty()) return TextFile.shown(text);
        FileLayer own = content.layers().get(0);
        if (own.keys() == null || own.replaced().isEmpty()) return TextFile.shown(text);
        return TextFile.shown(KeyEdits.mapped(
                Document.of(own, NodeLimits.parsing().forDelivery()),
                (key, value) -> escaped ? own.filled(value) : fill(own, value)));
    }

    /** Returns a value of the layer with its secrets and references in place, without Attune's own escape for their dollar-braces. */
    public static String fill(FileLayer layer, String value) {
        String escaped = layer.filled(value);
        if (escaped.equals(value) || Placeholders.isPlain(escaped)) return escaped;
        return Placeholders.filled(value, Maps.transformValues(layer.replaced(), text -> text.replace("$${", "${")));
    }

    /** Returns whether the content is not text, so that {@link #of} would alter it. */
    public static boolean isBinary(FileContent content) {
        if (content.keys() != null) return false;
        try {
            TextFile unused = TextFile.of(content.text());
            return false;
        } catch (UnreadableTextException e) {
            return true;
        }
    }
}
