package dev.attune.signals.expression;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes PromQL in an expression that does not compile, and says what to write instead. */
final class PromQlHints {
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"|'[^']*'");
    private static final List<Hint> HINTS = List.of(
            new Hint(
                    "\\bhistogram_quantile\\b",
                    "write quantile(0.95, x, 1m), with the name of the histogram without _bucket"),
            new Hint(
                    "\\b(by|without|on|ignoring)\\s*\\(",
                    "there is no grouping; write rate(x{label=\"value\"}, 1m), which sums over all instances"),
            new Hint("\\boffset\\s+\\d", "there is no offset; baseline(x) returns the usual value at this time of day"),
            new Hint("_over_time\\b", "write avg(x, 1m), min(x, 1m) or max(x, 1m)"),
            new Hint(
                    "[\\w}]\\s*\\[(\\d+[a-z]|\\$)",
                    "the window is an argument; write rate(x, 1m) instead of rate(x[1m]) or sum(rate(x[1m]))"),
            new Hint("\\s(and|or|unless)\\s", "write && for and, and || for or"));

    private record Hint(Pattern pattern, String advice) {
        Hint(String regex, String advice) {
            this(Pattern.compile(regex), advice);
        }
    }

    private PromQlHints() {}

    /**
     * Throws if the text contains PromQL syntax.
     *
     * @throws ExpressionException with the position and the equivalent expression
     */
    static void reject(String text) {
        String unquoted = QUOTED.matcher(text)
                .replaceAll(found -> " ".repeat(found.group().length()));
        for (Hint hint : HINTS) {
            Matcher found = hint.pattern.matcher(unquoted);
            if (found.find())
                throw new ExpressionException(
                        text,
                        found.start(),
                        "expressions are not PromQL: " + hint.advice
                                + ". Or send the query unchanged to your Prometheus: promql('QUERY') in an expression, the field"
                                + " promql in a guard, or --guard 'NAME=promql:QUERY;limit=N'");
        }
    }
}
