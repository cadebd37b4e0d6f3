package dev.attune.signals.series;

import com.google.re2j.PatternSyntaxException;
import dev.attune.model.text.RegexSize;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A series selector in Prometheus syntax, such as {@code http_requests_total{code=~"5..", cohort="canary"}}. The server
 * sets the labels {@code instance} and {@code cohort}; senders cannot.
 *
 * @param metric the metric name
 * @param matchers the label matchers, all of which must match
 * @param test a further condition, which has no syntax
 */
public record Selector(String metric, List<Matcher> matchers, LabelTest test) {
    /** The maximum length of a selector's text. */
    public static final int LENGTH_MAX = 512;

    /** The largest {@linkplain RegexSize size} of a regular expression. */
    public static final int PATTERN_SIZE_MAX = 5_000;

    private static final int COMPILE_COST_MAX = 200_000;
    private static final int MATCHERS_MAX = 16;
    private static final int COMPARISON_COST = 10;
    private static final LabelPattern NO_PATTERN = new LabelPattern("");
    private static final LabelTest ANY = labels -> true;

    /** A condition on several labels. Results are cached by selector, so equal tests should be equal objects. */
    @FunctionalInterface
    public interface LabelTest {
        boolean accepts(Map<String, String> labels);
    }

    public Selector(String metric, List<Matcher> matchers) {
        this(metric, matchers, ANY);
    }

    public Selector {
        matchers = List.copyOf(matchers);
    }

    /** Returns a selector for all series of a metric. */
    public static Selector of(String metric) {
        return parse(metric);
    }

    /** Returns this selector without the series whose label matches a pattern. Not for patterns from users, because it checks no limit. */
    public Selector without(String label, String pattern) {
        List<Matcher> all = new ArrayList<>(matchers);
        all.add(new Matcher(label, Operator.MATCHES_NOT, pattern, new LabelPattern(pattern)));
        return new Selector(metric, all, test);
    }

    /** Returns this selector with another test. On a request metric, that may read only the labels that its {@link RequestShape} retains. */
    public Selector where(LabelTest other) {
        return new Selector(metric, matchers, other);
    }

    boolean acceptsAll() {
        return matchers.isEmpty() && test.equals(ANY);
    }

    /** How a label is compared. */
    public enum Operator {
        EQUAL("="),
        NOT_EQUAL("!="),
        MATCHES("=~"),
        MATCHES_NOT("!~");

        private final String sign;

        Operator(String sign) {
            this.sign = sign;
        }
    }

    /** A label matcher. An absent label counts as empty. Patterns must match the whole value. */
    public record Matcher(String label, Operator operator, String value, LabelPattern pattern) {
        /** Returns whether the label is one that the server sets. */
        boolean isOfInstance() {
            return label.equals("instance") || label.equals("cohort");
        }

        boolean accepts(String actual) {
            return switch (operator) {
                case EQUAL -> actual.equals(value);
                case NOT_EQUAL -> !actual.equals(value);
                case MATCHES -> pattern.matches(actual);
                case MATCHES_NOT -> !pattern.matches(actual);
            };
        }

        @Override
        public String toString() {
            return label + operator.sign + '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
        }
    }

    /** Reports an invalid selector. */
    public static final class SyntaxException extends IllegalArgumentException {
        private final int offset;

        SyntaxException(int offset, String problem) {
            super(problem);
            this.offset = offset;
        }

        /** Returns the position of the error, in characters from the selector's start. */
        public int offset() {
            return offset;
        }
    }

    /**
     * Parses a selector.
     *
     * @throws SyntaxException if the text is not a valid selector
     */
    public static Selector parse(String text) {
        return new Parser(text).selector();
    }

    /** Returns whether the selector matches a series whose instance is in {@code cohort}. */
    public boolean accepts(SeriesId series, ComparisonSide cohort) {
        return series.metric().equals(metric)
                && acceptsInstance(series.instance(), cohort)
                && acceptsLabels(series.labels());
    }

    boolean acceptsInstance(String instance, ComparisonSide cohort) {
        for (Matcher matcher : matchers) {
            boolean accepted = switch (matcher.label()) {
                case "instance" -> matcher.accepts(instance);
                case "cohort" -> matcher.value().equals("all") || matcher.accepts(cohort.label());
                default -> true;
            };
            if (!accepted) return false;
        }
        return true;
    }

    boolean acceptsLabels(Map<String, String> labels) {
        for (Matcher matcher : matchers)
            if (!matcher.isOfInstance() && !matcher.accepts(labels.getOrDefault(matcher.label(), ""))) return false;
        return test.accepts(labels);
    }

    /** Returns whether the selector matches the series in any cohort, so that the series must be stored. */
    boolean mayAccept(SeriesId series) {
        if (matchers.stream().noneMatch(each -> each.label().equals("cohort")))
            return accepts(series, ComparisonSide.OTHER);
        for (ComparisonSide cohort : ComparisonSide.values()) if (accepts(series, cohort)) return true;
        return false;
    }

    /** Returns the most steps that matching the labels of the series can take. */
    long estimateMatchCost(SeriesId series) {
        long cost = 0;
        for (Matcher each : matchers) {
            String value = each.label().equals("instance")
                    ? series.instance()
                    : series.labels().getOrDefault(each.label(), "");
            cost += COMPARISON_COST + each.pattern().estimateMatchCost(value);
        }
        return cost;
    }

    /**
     * Adds the cost of compiling this selector's regular expressions to that of the earlier selectors of a file.
     *
     * @throws IllegalArgumentException if the sum is above the limit
     */
    public long addCompileCost(long earlier) {
        long cost = earlier;
        for (Matcher each : matchers) cost += each.pattern().estimateCompileCost();
        if (cost > COMPILE_COST_MAX)
            throw new IllegalArgumentException("patterns: more than " + COMPILE_COST_MAX
                    + " elements in total (expected: fewer repetitions and Unicode classes)");
        return cost;
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(metric).append('{');
        for (int i = 0; i < matchers.size(); i++) text.append(i == 0 ? "" : ",").append(matchers.get(i));
        return text.append('}').toString();
    }

    private static final class Parser {
        private final String text;
        private int at;

        Parser(String text) {
            if (text.length() > LENGTH_MAX)
                throw new SyntaxException(0, "selector: " + text.length() + " characters (expected: <= 512)");
            this.text = text;
        }

        Selector selector() {
            String metric = name(true);
            List<Matcher> matchers = new ArrayList<>();
            skipBlanks();
            if (at < text.length()) {
                expect('{');
                skipBlanks();
                while (peek() != '}') {
                    if (matchers.size() == MATCHERS_MAX)
                        throw new SyntaxException(at, "conditions: more than " + MATCHERS_MAX);
                    matchers.add(matcher());
                    skipBlanks();
                    if (peek() == ',') at++;
                    else if (peek() != '}') throw new SyntaxException(at, "expected: ',' or '}'");
                    skipBlanks();
                }
                at++;
            }
            skipBlanks();
            if (at != text.length()) throw new SyntaxException(at, "unexpected text after '}'");
            return new Selector(metric, matchers);
        }

        private Matcher matcher() {
            String label = name(false);
            skipBlanks();
            Operator operator = operator();
            skipBlanks();
            int valueAt = at;
            String value = quoted();
            boolean pattern = operator == Operator.MATCHES || operator == Operator.MATCHES_NOT;
            if (pattern && RegexSize.compilesEndlessly(value))
                throw new SyntaxException(
                        valueAt,
                        "pattern: (?i) with a character or range in U+1C80..U+1C88 (expected: a narrower range, or no (?i))");
            if (pattern && RegexSize.estimate(value) > PATTERN_SIZE_MAX)
                throw new SyntaxException(
                        valueAt,
                        "pattern: too many repetitions (expected: at most " + PATTERN_SIZE_MAX
                                + " elements after expansion)");
            try {
                return new Matcher(label, operator, value, pattern ? new LabelPattern(value) : NO_PATTERN);
            } catch (PatternSyntaxException e) {
                throw new SyntaxException(valueAt, "pattern: " + e.getDescription());
            }
        }

        private Operator operator() {
            for (Operator each :
                    new Operator[] {Operator.MATCHES, Operator.MATCHES_NOT, Operator.NOT_EQUAL, Operator.EQUAL}) {
                if (text.startsWith(each.sign, at)) {
                    at += each.sign.length();
                    return each;
                }
            }
            throw new SyntaxException(at, "expected: one of = != =~ !~");
        }

        private String name(boolean metric) {
            int start = at;
            while (at < text.length() && isNamePart(text.charAt(at), at == start, metric)) at++;
            if (at == start) throw new SyntaxException(at, metric ? "expected: a metric" : "expected: a label");
            return text.substring(start, at);
        }

        private static boolean isNamePart(char c, boolean first, boolean metric) {
            if ((c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_') return true;
            if (metric && c == ':') return true;
            return !first && ((c >= '0' && c <= '9') || c == '.');
        }

        private String quoted() {
            char quote = peek();
            if (quote != '"' && quote != '\'') throw new SyntaxException(at, "expected: a quoted value");
            StringBuilder value = new StringBuilder();
            for (at++; at < text.length(); at++) {
                char c = text.charAt(at);
                if (c == quote) {
                    at++;
                    return value.toString();
                }
                if (c == '\\' && at + 1 < text.length()) c = text.charAt(++at);
                value.append(c);
            }
            throw new SyntaxException(at, "the quoted value does not end");
        }

        private void expect(char c) {
            if (peek() != c) throw new SyntaxException(at, "expected: '" + c + "'");
            at++;
        }

        private char peek() {
            return at < text.length() ? text.charAt(at) : '\0';
        }

        private void skipBlanks() {
            while (at < text.length() && Character.isWhitespace(text.charAt(at))) at++;
        }
    }
}
