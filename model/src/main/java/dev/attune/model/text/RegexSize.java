package dev.attune.model.text;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Estimates the size of a compiled RE2 pattern. RE2 expands counted repetitions, so a short pattern can take gigabytes. */
public final class RegexSize {
    private static final long SATURATED = Integer.MAX_VALUE;
    // A repetition after empty quotations or flags applies to what precedes them.
    private static final Pattern TRANSPARENT = Pattern.compile("[*+?]|\\\\Q\\\\E|\\(\\?[-a-zA-Z]*+\\)");
    // A quotation, an escape, a character class, a counted repetition, or any other character.
    private static final Pattern TOKEN = Pattern.compile(
            TRANSPARENT.pattern() + "|"
                    + "\\\\Q.*?(?:\\\\E|\\z)|\\\\x\\{\\w*+}|\\\\.|\\[\\^?+]?+(?:\\[:\\^?\\w++:]|\\\\.|[^]])*+]?|\\{(\\d{1,4})(?:,(\\d{1,4})?)?}|.",
            Pattern.DOTALL);

    private RegexSize() {}

    /** Returns about how many instructions the pattern compiles to. The pattern need not be valid. */
    public static long estimate(String pattern) {
        Deque<Long> groupStarts = new ArrayDeque<>();
        long total = 0;
        // The size of what a repetition would repeat.
        long operand = 0;
        for (Matcher token = TOKEN.matcher(pattern); token.find() && total < SATURATED; ) {
            String text = token.group();
            if (token.group(1) != null) {
                long times = Math.max(1, Long.parseLong(token.group(token.group(2) == null ? 1 : 2)));
                total += operand * (times - 1) + times;
                operand = operand * times + times;
            } else if (TRANSPARENT.matcher(text).matches()) {
                total++;
            } else if (text.equals("(")) {
                groupStarts.push(total++);
            } else if (text.equals(")") && !groupStarts.isEmpty()) {
                operand = ++total - groupStarts.pop();
            } else {
                operand = text.startsWith("\\Q") ? text.length() : 1;
                total += operand;
            }
        }
        return total;
    }
}
