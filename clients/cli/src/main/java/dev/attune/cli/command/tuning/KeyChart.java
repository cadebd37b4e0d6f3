package dev.attune.cli.command.tuning;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Draws a key's value over time as one line of blocks. Each column is a time interval, and its height is the value that
 * was active at the end of the interval, scaled between the minimum and the maximum. Non-numeric values are not drawn.
 */
final class KeyChart {
    private static final String LEVELS = "▁▂▃▄▅▆▇█";

    private KeyChart() {}

    /** A value and the time at which it became active. */
    record Point(long atMillis, String value) {}

    /**
     * Returns the chart.
     *
     * @param points the values in order of time; the chart starts at the first
     * @param untilMillis the end of the chart, in epoch milliseconds
     * @param width the number of columns
     */
    static String draw(List<Point> points, long untilMillis, int width) {
        List<double[]> numbers = new ArrayList<>();
        for (Point each : points) {
            try {
                double value = Double.parseDouble(each.value());
                if (Double.isFinite(value)) numbers.add(new double[] {each.atMillis(), value});
            } catch (NumberFormatException e) {
                // A non-numeric value or a removed key leaves a gap.
                if (!numbers.isEmpty()) numbers.add(new double[] {each.atMillis(), Double.NaN});
            }
        }
        if (numbers.isEmpty() || width < 1) return "";
        double least = numbers.stream()
                .mapToDouble(each -> each[1])
                .filter(Double::isFinite)
                .min()
                .orElse(0);
        double greatest = numbers.stream()
                .mapToDouble(each -> each[1])
                .filter(Double::isFinite)
                .max()
                .orElse(0);
        double start = numbers.get(0)[0];
        double length = Math.max(1, untilMillis - start);
        StringBuilder line = new StringBuilder();
        int next = 0;
        double value = numbers.get(0)[1];
        for (int column = 0; column < width; column++) {
            double end = start + length * (column + 1) / width;
            while (next < numbers.size() && numbers.get(next)[0] <= end) value = numbers.get(next++)[1];
            double height = greatest > least ? (value - least) / (greatest - least) : 0;
            line.append(Double.isNaN(value) ? '·' : LEVELS.charAt((int) Math.round(height * (LEVELS.length() - 1))));
        }
        return line + "  " + shown(least) + " to " + shown(greatest);
    }

    private static String shown(double value) {
        return value == Math.rint(value) ? String.format(Locale.ROOT, "%.0f", value) : Double.toString(value);
    }
}
