package dev.attune.model.config;

import dev.attune.model.Bytes;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.model.wire.MalformedException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes configuration values. The wire format is stable. Every count and length is checked before memory
 * is allocated, and malformed input causes a {@link MalformedException}.
 *
 * <p>Internal: public only for Attune's own modules.
 */
public final class ConfigCodec {
    private ConfigCodec() {}

    /** Encodes an update. Any layers come last, so that readers of the first wire format can ignore them. */
    public static Encoder write(Encoder out, ConfigUpdate update) {
        out.varint(update.revision()).bool(update.complete());
        out.varint(update.files().size());
        for (FileContent file : update.files()) write(out, file);
        out.varint(update.removed().size());
        for (String name : update.removed()) out.text(name);
        if (update.files().stream().anyMatch(file -> !file.layers().isEmpty()))
            for (FileContent file : update.files()) {
                out.varint(file.layers().size());
                for (FileLayer layer : file.layers()) write(out, layer, file);
            }
        return out;
    }

    /** Decodes an update, which must be the last value in {@code in}. */
    public static ConfigUpdate readUpdate(Decoder in) {
        return checked(() -> {
            long revision = in.varint();
            boolean complete = in.bool();
            int fileCount = in.count(38);
            List<FileContent> files = new ArrayList<>(fileCount);
            for (int i = 0; i < fileCount; i++) files.add(readFile(in));
            int removedCount = in.count(2);
            List<String> removed = new ArrayList<>(removedCount);
            for (int i = 0; i < removedCount; i++) removed.add(Names.requireFile("removed", in.text()));
            if (in.remaining() > 0) files.replaceAll(file -> readLayers(in, file));
            return new ConfigUpdate(revision, complete, files, removed);
        });
    }

    public static Encoder write(Encoder out, FileContent file) {
        out.text(file.file()).text(file.cluster());
        out.varint(file.release()).varint(file.revision());
        writeDigest(out, file.sha256());
        out.bytes(file.text());
        Map<String, String> keys = file.keys();
        out.bool(keys != null);
        if (keys != null) writeMap(out, keys);
        return out;
    }

    public static FileContent readFile(Decoder in) {
        return checked(() -> new FileContent(
                in.text(),
                in.text(),
                in.varint(),
                in.varint(),
                readDigest(in, 32),
                in.bytes(),
                in.bool() ? readMap(in, Integer.MAX_VALUE) : null));
    }

    /**
     * Encodes a layer. Content and keys that equal those of its file, as is usual for the first layer, are not
     * repeated.
     */
    private static void write(Encoder out, FileLayer layer, FileContent of) {
        Coordinate file = layer.file();
        out.text(file.environment())
                .text(file.application())
                .text(file.cluster())
                .text(file.file());
        out.varint(layer.release());
        boolean sameText = layer.text().equals(of.text());
        out.bool(sameText);
        if (!sameText) out.bytes(layer.text());
        Map<String, String> keys = layer.keys();
        boolean sameKeys = Objects.equals(keys, of.keys());
        out.bool(sameKeys);
        if (!sameKeys) out.bool(keys != null);
        if (!sameKeys && keys != null) writeMap(out, keys);
        writeMap(out, layer.replaced());
        out.bool(layer.fixed());
    }

    private static FileContent readLayers(Decoder in, FileContent file) {
        int count = in.count(9);
        List<FileLayer> layers = new ArrayList<>(count);
        for (int i = 0; i < count; i++)
            layers.add(new FileLayer(
                    new Coordinate(in.text(), in.text(), in.text(), in.text()),
                    in.varint(),
                    in.bool() ? file.text() : in.bytes(),
                    in.bool() ? file.keys() : in.bool() ? readMap(in, Integer.MAX_VALUE) : null,
                    readMap(in, Integer.MAX_VALUE),
                    in.bool()));
        return new FileContent(
                file.file(),
                file.cluster(),
                file.release(),
                file.revision(),
                file.sha256(),
                file.text(),
                file.keys(),
                layers);
    }

    public static Encoder write(Encoder out, InstanceSpec spec) {
        out.text(spec.id()).text(spec.environment()).text(spec.application());
        out.text(spec.cluster()).text(spec.dataCentre()).text(spec.ip());
        writeMap(out, spec.labels());
        return out;
    }

    public static InstanceSpec readInstance(Decoder in) {
        return checked(() -> new InstanceSpec(
                in.text(),
                in.text(),
                in.text(),
                in.text(),
                in.text(),
                in.text(),
                readMap(in, InstanceSpec.LABELS_MAX)));
    }

    /** Encodes a release without its revision. The store records the revision with the release's key. */
    public static Encoder write(Encoder out, Release release) {
        out.varint(release.number()).varint(release.kind().ordinal());
        out.text(release.author()).text(release.message());
        out.varint(release.timeMillis()).varint(release.parent());
        writeDigest(out, release.sha256());
        writeDigest(out, release.md5());
        return out.bytes(release.text());
    }

    /**
     * Decodes a release.
     *
     * @param revision the revision of the store key that holds the release
     */
    public static Release readRelease(Decoder in, long revision) {
        return checked(() -> {
            long number = in.varint();
            ReleaseKind kind = in.enumValue(ReleaseKind.values());
            String author = in.text();
            String message = in.text();
            long timeMillis = in.varint();
            long parent = in.varint();
            String sha256 = readDigest(in, 32);
            String md5 = readDigest(in, 16);
            Bytes text = in.bytes();
            return new Release(number, kind, author, message, timeMillis, revision, parent, sha256, md5, text);
        });
    }

    private static void writeDigest(Encoder out, String hex) {
        byte[] digest = HexFormat.of().parseHex(hex);
        out.raw(digest, 0, digest.length);
    }

    private static String readDigest(Decoder in, int length) {
        byte[] digest = new byte[length];
        for (int i = 0; i < length; i++) digest[i] = (byte) in.byteValue();
        return Digests.toHex(digest);
    }

    private static void writeMap(Encoder out, Map<String, String> map) {
        out.varint(map.size());
        map.forEach((key, value) -> out.text(key).text(value));
    }

    private static Map<String, String> readMap(Decoder in, int max) {
        int count = in.count(2);
        if (count > max) throw new MalformedException("entries: " + count + " (expected: <= " + max + ")");
        Map<String, String> map = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
            @Nullable String former = map.put(in.text(), in.text());
            if (former != null) throw new MalformedException("entries: a key appears twice");
        }
        return map;
    }

    private static <T> T checked(Supplier<T> read) {
        try {
            return read.get();
        } catch (IllegalArgumentException e) {
            throw new MalformedException(String.valueOf(e.getMessage()), e);
        }
    }
}
