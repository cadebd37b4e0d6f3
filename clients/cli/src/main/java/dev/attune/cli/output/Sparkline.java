package dev.attune.cli.output;

/** Draws numbers as a line of small bars, scaled between their minimum and maximum. A missing value is a dot. */
public final class Sparkline {
    private static final String BARS = "▁▂▃▄▅▆▇█";

    private Sparkline() {}

    /** Returns one character for each value. NaN marks a missing value. */
    public static String of(double[] values) {
        double least = Double.POSITIVE_INFINITY;
        double greatest = Double.NEGATIVE_INFINITY;
        for (double each : values) {
            if (!Double.isFinite(each)) continue;
            least = Math.min(least, each);
            greatest = Math.max(greatest, each);
        }
        StringBuilder line = new StringBuilder();
        for (double each : values) {
            if (!Double.isFinite(each)) {
                line.append('·');
                continue;
            }
            double share = greatest > least ? (each - least) / (greatest - least) : 0.5;
            line.append(BARS.charAt((int) Math.min(BARS.length() - 1, share * BARS.length())));
        }
        return line.toString();
    }
}
