package dev.attune.signals.series;

import com.datadoghq.sketch.ddsketch.DDSketch;
import com.datadoghq.sketch.ddsketch.mapping.CubicallyInterpolatedMapping;
import com.datadoghq.sketch.ddsketch.mapping.IndexMapping;
import com.datadoghq.sketch.ddsketch.store.CollapsingLowestDenseStore;
import java.util.Arrays;

/**
 * The bins of a DDSketch with a relative error of 1% (Masson, Rim, Lee: DDSketch, VLDB 2019), packed into about two bytes for each bin that
 * is not empty. An array holds pairs of a key, as the difference from the previous one, and a count. Keys ascend with their values.
 */
final class Bins {
    static final byte[] NONE = {};

    private static final IndexMapping MAPPING = new CubicallyInterpolatedMapping(0.01);

    /** Beyond this many, a sketch merges its lowest bins, so high quantiles stay accurate. */
    private static final int SKETCH_BINS_MAX = 512;

    /** Larger than the magnitude of any index. */
    private static final int INDEX_LIMIT = 1 << 16;

    private static final int ZERO = 2 * INDEX_LIMIT;

    private Bins() {}

    static DDSketch createSketch() {
        return new DDSketch(MAPPING, () -> new CollapsingLowestDenseStore(SKETCH_BINS_MAX));
    }

    static byte[] pack(double[] values, double[] counts) {
        long[] sorted = new long[values.length];
        int used = 0;
        for (int i = 0; i < values.length; i++) if (counts[i] > 0) sorted[used++] = (long) toKey(values[i]) << 32 | i;
        if (used == 0) return NONE;
        Arrays.sort(sorted, 0, used);
        PackedNumbers.Writer out = new PackedNumbers.Writer(2 * used);
        for (int i = 0, previous = 0; i < used; ) {
            int key = (int) (sorted[i] >> 32);
            double count = 0;
            while (i < used && sorted[i] >> 32 == key) count += counts[(int) sorted[i++]];
            out.write(key - previous).write(count);
            previous = key;
        }
        return out.toArray();
    }

    static byte[] merge(byte[] first, byte[] second) {
        if (first.length == 0 || second.length == 0) return first.length == 0 ? second : first;
        Cursor a = new Cursor(first);
        Cursor b = new Cursor(second);
        PackedNumbers.Writer out = new PackedNumbers.Writer(first.length + second.length);
        for (int previous = 0, key = Math.min(a.key, b.key); key != Cursor.END; key = Math.min(a.key, b.key)) {
            out.write(key - previous).write(a.take(key) + b.take(key));
            previous = key;
        }
        return out.toArray();
    }

    static void addTo(DDSketch sketch, byte[] bins) {
        for (Cursor each = new Cursor(bins); each.key != Cursor.END; )
            sketch.accept(toValue(each.key), each.take(each.key));
    }

    /** Returns the sum of the observations, each counted as the value of its bin. */
    static double sum(byte[] bins) {
        double sum = 0;
        for (Cursor each = new Cursor(bins); each.key != Cursor.END; ) sum += toValue(each.key) * each.take(each.key);
        return sum;
    }

    private static int toKey(double value) {
        double magnitude = Math.min(Math.abs(value), MAPPING.maxIndexableValue() / 2);
        if (magnitude <= MAPPING.minIndexableValue()) return ZERO;
        int distance = INDEX_LIMIT + MAPPING.index(magnitude);
        return value > 0 ? ZERO + distance : ZERO - distance;
    }

    private static double toValue(int key) {
        return key == ZERO ? 0 : Integer.signum(key - ZERO) * MAPPING.value(Math.abs(key - ZERO) - INDEX_LIMIT);
    }

    private static final class Cursor {
        static final int END = Integer.MAX_VALUE;

        private final PackedNumbers.Reader in;
        int key;

        Cursor(byte[] bins) {
            in = new PackedNumbers.Reader(bins);
            advance();
        }

        /** Returns the count of a key and moves past it; 0 if the cursor is at a later key. */
        double take(int wanted) {
            if (key != wanted) return 0;
            double count = in.read();
            advance();
            return count;
        }

        private void advance() {
            key = in.hasNext() ? key + (int) in.read() : END;
        }
    }
}
