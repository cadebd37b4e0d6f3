package dev.attune.model.text;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Estimates the size of a compiled RE2 pattern. RE2 expands counted repetitions, so a short pattern can take gigabytes. */
public final class RegexSize {
    private static final long SATURATED = Integer.MAX_VALUE;
    // RE2/J compiles groups recursively.
    private static final int DEPTH_MAX = 100;
    // A repetition after empty quotations or flags applies to what precedes them.
    private static final Pattern TRANSPARENT = Pattern.compile("[*+?]|\\\\Q\\\\E|\\(\\?[-a-zA-Z]*+\\)");
    // A quotation, an escape, a character class, a counted repetition, or any other character.
    private static final Pattern TOKEN = Pattern.compile(
            TRANSPARENT.pattern() + "|"
                    + "\\\\Q.*?(?:\\\\E|\\z)|\\\\x\\{\\w*+}|\\\\.|\\[\\^?+]?+(?:\\[:\\^?\\w++:]|\\\\.|[^]])*+]?|\\{(\\d{1,4})(?:,(\\d{1,4})?)?}|.",
            Pattern.DOTALL);

    private static final Pattern IGNORE_CASE = Pattern.compile("\\(\\?[a-zA-Z]*i");
    private static final Pattern CHARACTER = Pattern.compile("\\\\x\\{0*(\\p{XDigit}{1,6})}|\\\\?(.)", Pattern.DOTALL);
    // RE2/J follows the case variants of a letter until it is back at that letter. For these letters it never is.
    private static final int ENDLESS_FIRST = 0x1C80;
    private static final int ENDLESS_LAST = 0x1C88;
    private static final int UNICODE_CLASS_COST = 500;
    private static final int FOLDED_CHARACTERS_PER_COST = 50;

    private RegexSize() {}

    /** Returns about how many instructions the pattern compiles to. The pattern need not be valid. Endless compilation and very deep nesting exceed every limit. */
    public static long estimate(String pattern) {
        if (compilesEndlessly(pattern)) return SATURATED;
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
                if (groupStarts.size() == DEPTH_MAX) return SATURATED;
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

    /** Returns the work to compile the pattern, in instructions. A Unicode class or a range is one instruction, but slow to build. */
    public static long estimateCompileCost(String pattern) {
        long classes = CHARACTER
                .matcher(pattern)
                .results()
                .filter(each -> each.group().equalsIgnoreCase("\\p"))
                .count();
        return estimate(pattern)
                + UNICODE_CLASS_COST * classes
                + countFolded(pattern, 0, Character.MAX_VALUE) / FOLDED_CHARACTERS_PER_COST;
    }

    /** Returns whether RE2/J may never finish compiling the pattern, because it ignores the case of U+1C80..U+1C88. */
    public static boolean compilesEndlessly(String pattern) {
        return countFolded(pattern, ENDLESS_FIRST, ENDLESS_LAST) > 0;
    }

    /** Returns at least how often the pattern ignores the case of a character in {@code first..last}, alone or in a range. */
    private static long countFolded(String pattern, int first, int last) {
        if (!IGNORE_CASE.matcher(pattern).find()) return 0;
        int classesStart = pattern.indexOf('[');
        int classesEnd = pattern.lastIndexOf(']');
        long count = 0;
        int previous = 0;
        int beforePrevious = 0;
        for (Matcher each = CHARACTER.matcher(pattern); each.find(); ) {
            int high = each.group(1) == null ? each.group(2).codePointAt(0) : Integer.parseInt(each.group(1), 16);
            boolean endsRange = previous == '-' && each.start() > classesStart && each.start() < classesEnd;
            int low = endsRange ? Math.min(beforePrevious, high) : high;
            count += Math.max(0, Math.min(high, last) - Math.max(low, first) + 1);
            beforePrevious = previous;
            previous = high;
        }
        return count;
    }
}
