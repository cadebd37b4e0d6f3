package dev.attune.config.record;

/** Formats numbers with a fixed width, so that store keys sort numerically. */
public final class Digits {
    private Digits() {}

    /**
     * Returns the number with leading zeros.
     *
     * @param number 0 or more
     * @param length the minimum number of digits; a longer number is not truncated
     */
    public static String padded(long number, int length) {
        if (number < 0) throw new IllegalArgumentException("number: " + number + " (expected: >= 0)");
        String digits = Long.toString(number);
        return digits.length() >= length
                ? digits
                : "0".repeat(length - digits.length()).concat(digits);
    }
}
