package dev.attune.cli.command.tuning;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/** Draws a metric over time as columns of blocks, with its goal as a dotted line. */
final class MetricChart {
    /** The width of the labels to the left of a chart. */
    static final int LABEL_WIDTH = 11;

    private static final int ROWS = 6;
    private static final String BLOCKS = " ▁▂▃▄▅▆▇█";
    private static final int LEVELS = BLOCKS.length() - 1;

    private MetricChart() {}

    /**
     * Returns the lines of the chart, or an empty string without data.
     *
     * @param values one per column; NaN for a gap
     * @param goal NaN for none
     */
    static String draw(double[] values, double goal) {
        if (DoubleStream.of(values).noneMatch(Double::isFinite)) return "";
        java.util.DoubleSummaryStatistics all = DoubleStream.concat(DoubleStream.of(values), DoubleStream.of(0, goal))
                .filter(Double::isFinite)
                .summaryStatistics();
        double low = all.getMin();
        double span = all.getMax() > low ? all.getMax() - low : 1;
        int goalRow = Double.isNaN(goal) ? -1 : Math.min(ROWS - 1, (int) ((goal - low) / span * ROWS));
        StringBuilder chart = new StringBuilder();
        for (int row = ROWS - 1; row >= 0; row--) {
            String label = row == ROWS - 1 ? format(low + span) : row == 0 ? format(low) : "";
            StringBuilder line = new StringBuilder(label(label));
            for (double value : values) line.append(cell((value - low) / span, row, row == goalRow));
            if (row == goalRow) line.append(" goal ").append(format(goal));
            chart.append(line.toString().stripTrailing()).append('\n');
        }
        return chart.toString();
    }

    private static char cell(double share, int row, boolean goalRow) {
        if (Double.isNaN(share)) return goalRow ? '┄' : row == 0 ? '·' : ' ';
        // At least one level, so that the lowest value differs from a gap.
        long level = Math.max(1, Math.round(share * ROWS * LEVELS)) - (long) row * LEVELS;
        if (level <= 0) return goalRow ? '┄' : ' ';
        return BLOCKS.charAt((int) Math.min(LEVELS, level));
    }

    /** Returns the start of a line, up to the axis. */
    static String label(String text) {
        return " ".repeat(Math.max(0, LABEL_WIDTH - 2 - text.length())) + text + " │";
    }

    /** Returns a number with three significant digits. */
    static String format(double value) {
        if (!Double.isFinite(value)) return "unknown";
        return new BigDecimal(value)
                .round(new MathContext(3))
                .stripTrailingZeros()
                .toPlainString();
    }

    /** Returns the number in a config value; NaN if the value is absent or not a number. */
    static double parse(@Nullable String value) {
        try {
            return value == null ? Double.NaN : Double.parseDouble(value);
        } catch (NumberFormatException e) {
            return Double.NaN;
        }
    }
}
