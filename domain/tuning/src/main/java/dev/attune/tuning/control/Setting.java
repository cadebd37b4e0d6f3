package dev.attune.tuning.control;

import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;

/**
 * The value of a key, as text and as a number.
 *
 * @param text the value as written in the file
 * @param number NaN if the value is not numeric
 */
public record Setting(String text, double number) {
    /** Returns a setting with this text, and with its numeric value if it has one. */
    public static Setting of(String text) {
        return new Setting(text, parse(text));
    }

    /** Returns a numeric setting. Whole numbers are written without a decimal point. */
    public static Setting of(double number) {
        if (!Double.isFinite(number)) throw new IllegalArgumentException("number: " + number + " (expected: finite)");
        boolean whole = number == StrictMath.rint(number) && Math.abs(number) < 1e15;
        return new Setting(whole ? Long.toString((long) number) : Double.toString(number), number);
    }

    public boolean isNumber() {
        return !Double.isNaN(number);
    }

    /** Returns whether the values are equal. Numbers are compared numerically. */
    public boolean sameAs(Setting other) {
        return isNumber() ? number == other.number : text.equals(other.text);
    }

    /** Appends the canonical form. */
    public void write(Encoder out) {
        out.text(text).fixed64(Double.doubleToRawLongBits(number));
    }

    /** Reads what {@link #write} wrote. */
    public static Setting read(Decoder in) {
        return new Setting(in.text(), Double.longBitsToDouble(in.fixed64()));
    }

    private static double parse(String text) {
        try {
            double number = Double.parseDouble(text);
            return Double.isFinite(number) ? number : Double.NaN;
        } catch (NumberFormatException e) {
            return Double.NaN;
        }
    }
}
