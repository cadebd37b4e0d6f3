package dev.attune.health.verdict;

import java.math.BigDecimal;
import java.math.MathContext;

/** Formats what a guard measured on both groups, so that a reader can check its verdict. */
public final class GroupFigures {
    private static final MathContext DIGITS = new MathContext(3);

    private GroupFigures() {}

    /** Returns a finding with both figures; without them if one is empty. */
    public static String append(String finding, String own, String other, boolean hasBaseline) {
        if (own.isEmpty() || other.isEmpty()) return finding;
        return hasBaseline
                ? finding + ": " + own + " on the canaries, " + other + " on the baseline"
                : finding + ": " + own + " since the change, " + other + " before it";
    }

    /** Returns a value with three digits and a suffix; empty if it is unknown. */
    public static String format(double value, String unit) {
        return Double.isFinite(value)
                ? new BigDecimal(value, DIGITS).stripTrailingZeros().toPlainString() + unit
                : "";
    }
}
