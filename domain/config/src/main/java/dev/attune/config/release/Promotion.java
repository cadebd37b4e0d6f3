package dev.attune.config.release;

import dev.attune.config.record.Digits;
import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Names;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;

/**
 * Records that the release of a gray rule, or a {@link MergedCopy}, became current. A promotion writes no release, so nothing else shows this.
 *
 * @param replaced the release that was current before
 * @param timeMillis epoch milliseconds
 */
public record Promotion(long release, long replaced, long timeMillis) {
    public static Bytes key(Coordinate file, long release) {
        return SystemKeys.of(folder(file) + Digits.padded(release, 19));
    }

    /** Returns the range of all promotions of a file. */
    public static KeyRange all(Coordinate file) {
        return KeyRange.prefix(SystemKeys.of(folder(file)));
    }

    private static String folder(Coordinate file) {
        return "promotion/" + file.environment() + "/" + file.application() + "/" + file.cluster() + "/"
                + Names.toSegment(file.file()) + "/";
    }

    /** Returns the write that records that a release has become current. */
    public static Operation plan(Coordinate file, long release, long replaced, long timeMillis) {
        return Operation.Put.of(key(file, release), new Promotion(release, replaced, timeMillis).encode());
    }

    public Bytes encode() {
        return Records.write(this);
    }

    public static Promotion decode(Bytes stored) {
        return Records.read(stored, Promotion.class);
    }
}
