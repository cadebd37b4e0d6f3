package dev.attune.services.instances.subscribe.cache;

import com.google.common.collect.Maps;
import dev.attune.config.edit.WithheldSecrets;
import dev.attune.config.format.Document;
import dev.attune.config.format.InvalidDocumentException;
import dev.attune.config.format.ParseLimits;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.format.SpringScalars;
import dev.attune.config.release.MergedCopy;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.resolve.Layer;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.FileLayer;
import dev.attune.model.config.PackedKeys;
import dev.attune.model.config.Placeholders;
import dev.attune.model.config.Release;
import dev.attune.model.config.UnsetSecretNotes;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.LiveDocuments;
import dev.attune.services.files.secrets.Secrets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One parsed release.
 *
 * @param content the file without its imports, and with unresolved placeholders
 * @param layer its keys for merging with other files; null if it has no keys
 * @param written the unresolved form, for readers that parse the content themselves
 * @param merged whether it is a {@link MergedCopy}
 * @param withheld the names of its secrets without a value, which the other fields lack
 * @param absent whether the whole file is such a secret
 */
public record ParsedRelease(
        FileContent content,
        @Nullable Layer layer,
        FileLayer written,
        boolean merged,
        List<String> withheld,
        boolean absent) {
    public static final long TEXT_WEIGHT = 2;
    // Two strings and an entry in each of up to three maps.
    private static final int KEY_BYTES = 230;
    private static final int OVERHEAD_BYTES = 1 << 10;

    /** Estimates the memory that this takes: the text, the same again in keys and values, and their objects. */
    public long bytes() {
        return OVERHEAD_BYTES
                + TEXT_WEIGHT * Math.max(content.text().size(), PackedKeys.countCharacters(content.keys()))
                + (layer == null ? 0 : (long) KEY_BYTES * layer.keys().size());
    }

    /** Parses a release for subscribers.  */
    public static ParsedRelease of(Coordinate file, Pointer pointer, StoredRelease stored) {
        return parse(file, pointer, stored, NodeLimits.parsing().forDelivery());
    }

    /** Parses a release for a single request.  */
    public static ParsedRelease parseForRequest(Coordinate file, Pointer pointer, StoredRelease stored) {
        return parse(file, pointer, stored, NodeLimits.parsing());
    }

    private static ParsedRelease parse(Coordinate file, Pointer pointer, StoredRelease original, ParseLimits limits) {
        StoredRelease stored = withhold(file, original, limits);
        Release release = stored.release();
        Document document = document(file, stored, limits);
        Map<String, String> keys = document == null ? null : stored.fixed() ? document.undivided() : document.keys();
        if (keys != null) keys = PackedKeys.copyOf(PackedKeys.pack(keys, release.sha256()));
        List<String> values = document == null ? List.of() : document.values();
        Map<String, String> pieces = stored.pieces(values, limits);
        Layer layer = keys == null ? null : layer(file, stored, keys, pieces);
        FileContent content = new FileContent(
                file.file(),
                file.cluster(),
                release.number(),
                pointer.revision(),
                release.sha256(),
                release.text(),
                layer == null ? keys : layer.keys());
        boolean fixed = !pieces.isEmpty() && stored.fixed();
        Map<String, String> replaced = new LinkedHashMap<>(pieces);
        // Secrets in profile-specific documents are not among the keys.
        if (keys != null && values.size() > keys.size())
            for (String value : values) for (String token : Secrets.tokens(value)) replaced.put(token, token);
        // Clients parse a layer by its suffix, which would give keys to a file that is declared to have none.
        Bytes parsable = keys == null && stored.declaredFormat() != null ? Bytes.EMPTY : release.text();
        if (document != null && keys != null && stored.spelled() != null)
            parsable = SpringScalars.tag(document, stored.spelled());
        List<String> withheld = original.withholds() ? listWithheld(file, original) : List.of();
        return new ParsedRelease(
                content,
                layer,
                UnsetSecretNotes.add(
                        new FileLayer(file, release.number(), parsable, keys, replaced, fixed),
                        withheld.stream().map(name -> name + " in " + file).toList()),
                stored.mergedWith() > 0,
                withheld,
                original.withholds()
                        && WithheldSecrets.isWholeFile(original.release().text()));
    }

    private static List<String> listWithheld(Coordinate file, StoredRelease stored) {
        List<String> names = new ArrayList<>(Secrets.listUnset(
                file, stored.formatOf(file.file()), stored.release().text()));
        names.addAll(
                Maps.filterValues(stored.bindings(), SecretSyntax::hasUnset).keySet());
        return List.copyOf(names);
    }

    private static StoredRelease withhold(Coordinate file, StoredRelease stored, ParseLimits limits) {
        try {
            return stored.toDelivered(file.file(), limits);
        } catch (AttuneException e) {
            if (e.code().retry() == ErrorCode.Retry.SAFE) throw e;
            // A write is refused for this, but a rollback or a merge is not.
            return stored.withText(Bytes.EMPTY);
        }
    }

    private static @Nullable Document document(Coordinate file, StoredRelease stored, ParseLimits limits) {
        try {
            // Parsing is how a request announces its memory.
            return limits.delivery() ? LiveDocuments.parse(file, stored, limits) : stored.parse(file.file(), limits);
        } catch (InvalidDocumentException e) {
            // The release predates the current validation rules. Its content is still served, without keys.
            return null;
        }
    }

    private static @Nullable Layer layer(
            Coordinate file, StoredRelease stored, Map<String, String> keys, Map<String, String> pieces) {
        try {
            return Layer.of(file, stored.release().number(), keys, pieces, stored.fixed());
        } catch (IllegalArgumentException e) {
            // The release predates the validation of imports.
            return null;
        }
    }

    /** Returns the same release for another revision of its pointer. */
    public ParsedRelease atRevision(long revision) {
        FileContent moved = new FileContent(
                content.file(),
                content.cluster(),
                content.release(),
                revision,
                content.sha256(),
                content.text(),
                content.keys());
        return new ParsedRelease(moved, layer, written, merged, withheld, absent);
    }

    /** Returns whether a value needs resolving, and may therefore depend on the reader's other files. */
    boolean refers() {
        return layer != null && !layer.keys().values().stream().allMatch(Placeholders::isPlain);
    }
}
