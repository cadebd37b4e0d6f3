package dev.attune.config.release;

import dev.attune.config.diff.KeyDiff;
import dev.attune.config.edit.WithheldSecrets;
import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.config.format.InvalidDocumentException;
import dev.attune.config.format.ParseLimits;
import dev.attune.config.format.PlainScalar;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.format.SpringScalars;
import dev.attune.config.layers.KeySet;
import dev.attune.config.resolve.References;
import dev.attune.model.Bytes;
import dev.attune.model.config.ConfigCodec;
import dev.attune.model.config.Digests;
import dev.attune.model.config.Release;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.text.TextFile;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A release in its stored form.
 *
 * @param bindings the value of each reference at release time; empty without references
 * @param fixed true if every placeholder was resolved at release time, as in the first release format; false if only
 *     references to other files were
 * @param gray whether it was released only to the instances of a canary rule
 * @param declaredFormat null if the suffix of the name selects the format
 * @param emergency whether it bypassed approvals and freeze windows
 * @param tuned null if an earlier version wrote it without them
 * @param withholds whether it has a secret without a value that programs do not get. The releases of earlier versions deliver it empty
 * @param spelled the ids of the {@link SpringScalars} that keep their spelling; null for all, as in the releases of earlier versions
 */
public record StoredRelease(
        Release release,
        Map<String, String> bindings,
        boolean fixed,
        boolean gray,
        @Nullable Format declaredFormat,
        boolean emergency,
        LayerFacts layer,
        @Nullable TunedValues tuned,
        boolean withholds,
        @Nullable Set<String> spelled) {
    // These flags follow the bindings. The first format has none.
    private static final int PLACEHOLDERS_LEFT = 1;
    private static final int GRAY = 2;
    private static final int FORMAT_FOLLOWS = 4;
    private static final int EMERGENCY = 8;
    private static final int LAYER_FOLLOWS = 16;
    private static final int TUNED_FOLLOW = 32;
    private static final int WITHHOLDS = 64;
    private static final int SPELLED_FOLLOW = 128;

    public StoredRelease {
        bindings = bindings.isEmpty()
                ? Collections.emptyMap()
                : Collections.unmodifiableMap(new LinkedHashMap<>(bindings));
        if (spelled != null) spelled = Collections.unmodifiableSet(new TreeSet<>(spelled));
    }

    /** Creates a new release. */
    public StoredRelease(
            Release release,
            Map<String, String> bindings,
            boolean fixed,
            boolean gray,
            @Nullable Format declaredFormat,
            boolean emergency,
            LayerFacts layer,
            @Nullable TunedValues tuned) {
        this(
                release,
                bindings,
                fixed,
                gray,
                declaredFormat,
                emergency,
                layer,
                tuned,
                SecretSyntax.hasUnset(release.text())
                        || bindings.values().stream().anyMatch(SecretSyntax::hasUnset),
                null);
    }

    /** Creates a release for all instances. */
    public StoredRelease(Release release, Map<String, String> bindings, boolean fixed) {
        this(release, bindings, fixed, false);
    }

    /** Creates a release in the format that its suffix selects. */
    public StoredRelease(Release release, Map<String, String> bindings, boolean fixed, boolean gray) {
        this(release, bindings, fixed, gray, null, false, LayerFacts.NONE, null);
    }

    /** Returns a copy with another content, for a rollback that keeps some current values. */
    public StoredRelease withText(Bytes text) {
        if (text.equals(release.text())) return this;
        Release edited = new Release(
                release.number(),
                release.kind(),
                release.author(),
                release.message(),
                release.timeMillis(),
                release.revision(),
                release.parent(),
                Digests.sha256(text),
                Digests.md5(text),
                text);
        return new StoredRelease(edited, bindings, fixed, gray, declaredFormat, emergency, layer, tuned)
                .withSpelled(spelled);
    }

    /** Returns the release as programs get it. Fails as {@link WithheldSecrets#remove} does. */
    public StoredRelease toDelivered(String file, ParseLimits limits) {
        if (!withholds) return this;
        Document content = parse(file, limits);
        return withText(WithheldSecrets.remove(content, pieces(content.values(), limits)));
    }

    /** Returns a copy whose references have other values. */
    public StoredRelease withBindings(Map<String, String> values) {
        return new StoredRelease(release, values, fixed, gray, declaredFormat, emergency, layer, tuned)
                .withSpelled(spelled);
    }

    public StoredRelease withTuned(@Nullable TunedValues values) {
        return new StoredRelease(release, bindings, fixed, gray, declaredFormat, emergency, layer, values)
                .withSpelled(spelled);
    }

    public StoredRelease withSpelled(@Nullable Set<String> ids) {
        return new StoredRelease(
                release, bindings, fixed, gray, declaredFormat, emergency, layer, tuned, withholds, ids);
    }

    /** Returns whether Spring applications get this value of the content as it is written. */
    public boolean keepsSpelling(PlainScalar value) {
        return spelled == null || spelled.contains(value.id());
    }

    /** See {@link TunedValues#compare}. Returns no key unless both releases store their tuned values. */
    public KeySet compareTuning(StoredRelease other) {
        return tuned == null || other.tuned == null ? KeySet.NONE : tuned.compare(other.tuned);
    }

    /** Returns the declared values of the keys in which a later release changes nothing else. */
    public List<KeyDiff.Entry> listRedeclared(StoredRelease later, String file, ParseLimits limits) {
        KeySet changed = compareTuning(later);
        if (changed.isEmpty()) return List.of();
        Map<String, String> after = later.keys(file, limits);
        return keys(file, limits).entrySet().stream()
                .filter(each ->
                        changed.contains(each.getKey()) && each.getValue().equals(after.get(each.getKey())))
                .map(each -> new KeyDiff.Entry(
                        each.getKey(),
                        findDeclared(each.getKey(), each.getValue()),
                        later.findDeclared(each.getKey(), each.getValue())))
                .filter(each -> !Objects.equals(each.before(), each.after()))
                .toList();
    }

    /** Returns {@link #listRedeclared} for a diff, which must not suggest that instances get these values. */
    public List<KeyDiff.Entry> describeRedeclared(StoredRelease later, String file, ParseLimits limits) {
        return listRedeclared(later, file, limits).stream()
                .map(each -> each.mapValues(value -> value + " (declared)"))
                .toList();
    }

    /** See {@link TunedValues#findDeclared}. */
    public String findDeclared(String key, String value) {
        return tuned == null ? value : tuned.findDeclared(key, value);
    }

    /** Returns the release of the write for which this copy was made; 0 if it is no copy. */
    public long mergedWith() {
        return layer.mergedWith();
    }

    /** See {@link LayerFacts#copyOf}. */
    public long copyOf() {
        return layer.copyOf();
    }

    /** Returns the format of this release of the file. */
    public Format formatOf(String file) {
        return declaredFormat == null ? Format.of(file) : declaredFormat;
    }

    /** Parses the content, as {@link Document#stored} does. */
    public Document parse(String file, ParseLimits limits) {
        return Document.stored(file, formatOf(file), release.text(), limits);
    }

    /** Parses the content; empty if only the rules of an earlier version allowed it. */
    public Optional<Document> tryParsing(String file, ParseLimits limits) {
        try {
            return Optional.of(parse(file, limits));
        } catch (InvalidDocumentException e) {
            return Optional.empty();
        }
    }

    /** Returns the keys; none if the content has none or is not valid under the present rules. */
    public Map<String, String> keys(String file, ParseLimits limits) {
        return Documents.findKeys(file, formatOf(file), release.text(), limits).orElse(Map.of());
    }

    /** Returns the IDs of the encryption keys that the content and its references need. */
    public Set<String> findEncryptionKeyIds() {
        if (bindings.isEmpty() && !SecretSyntax.mayHaveEncrypted(release.text())) return Set.of();
        return Stream.concat(Stream.of(TextFile.shown(release.text())), bindings.values().stream())
                .flatMap(each -> SecretSyntax.ENCRYPTED.matcher(each).results())
                .map(secret -> secret.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the replacements for the references in these values, as {@link References#pieces} does. */
    public Map<String, String> pieces(Collection<String> values, ParseLimits limits) {
        return References.pieces(values, bindings, fixed, limits);
    }

    /** Returns whether releasing the same content now, with these bindings, would give the same values. */
    public boolean wouldMean(Map<String, String> now) {
        return !fixed && bindings.equals(now);
    }

    /** Returns the stored form, which omits the revision. */
    public Bytes encode() {
        Encoder out = ConfigCodec.write(new Encoder(), release);
        int marks = (fixed ? 0 : PLACEHOLDERS_LEFT)
                | (gray ? GRAY : 0)
                | (declaredFormat == null ? 0 : FORMAT_FOLLOWS)
                | (emergency ? EMERGENCY : 0)
                | (gray ? LAYER_FOLLOWS : 0)
                | (tuned == null ? 0 : TUNED_FOLLOW)
                | (withholds ? WITHHOLDS : 0)
                | (spelled == null ? 0 : SPELLED_FOLLOW);
        if (!bindings.isEmpty() || marks != 0) {
            out.varint(bindings.size());
            bindings.forEach((name, value) -> out.text(name).text(value));
        }
        if (marks != 0) out.byteValue(marks);
        if (declaredFormat != null) out.text(declaredFormat.word());
        if (gray) layer.write(out);
        if (tuned != null) tuned.write(out);
        if (spelled != null) {
            out.varint(spelled.size());
            spelled.forEach(out::text);
        }
        return out.toBytes();
    }

    /** Reads what {@link #encode} wrote under this key. */
    public static StoredRelease decode(KeyValue stored) {
        Decoder in = new Decoder(stored.value());
        Release release = ConfigCodec.readRelease(in, stored.createRevision());
        Map<String, String> bindings = new LinkedHashMap<>();
        if (in.remaining() > 0) for (int left = in.count(2); left > 0; left--) bindings.put(in.text(), in.text());
        int marks = in.remaining() > 0 ? in.byteValue() : 0;
        boolean fixed = (marks & PLACEHOLDERS_LEFT) == 0;
        // Earlier versions also stored the values of other placeholders, which only the first format uses.
        return new StoredRelease(
                release,
                fixed || bindings.isEmpty() ? bindings : References.foreign(bindings),
                fixed,
                (marks & GRAY) != 0,
                (marks & FORMAT_FOLLOWS) == 0 ? null : Format.parse(in.text()),
                (marks & EMERGENCY) != 0,
                readLayer(in, marks, release),
                (marks & TUNED_FOLLOW) == 0 ? null : TunedValues.read(in),
                (marks & WITHHOLDS) != 0,
                (marks & SPELLED_FOLLOW) == 0 ? null : readSpelled(in));
    }

    private static Set<String> readSpelled(Decoder in) {
        Set<String> ids = new TreeSet<>();
        for (int left = in.count(1); left > 0; left--) ids.add(in.text());
        return ids;
    }

    private static LayerFacts readLayer(Decoder in, int marks, Release release) {
        if ((marks & LAYER_FOLLOWS) != 0) return LayerFacts.read(in);
        return (marks & GRAY) != 0 ? LayerFacts.fromMessage(release.message()) : LayerFacts.NONE;
    }
}
