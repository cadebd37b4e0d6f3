package dev.attune.signals.expression;

import dev.attune.signals.series.Selector;
import dev.attune.signals.series.SignalQuery;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelLateFunctionBindings;
import dev.cel.runtime.CelRuntime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A compiled expression. Missing data propagates: a number that depends on a missing metric is missing, and so is a
 * condition, unless its other operands decide it ({@code missing || true} is true). Thread-safe.
 */
public final class Expression {
    private static final Pattern LOG_LEVEL = Pattern.compile("\\blogs\\s*\\(\\s*([\"'])(.*?)\\1");

    private final String text;
    private final List<Selector> selectors;
    private final long longestWindowMillis;
    private final CelRuntime.Program program;
    private final Map<String, Object> variables = new TreeMap<>();

    Expression(String text, CelRewriter rewriting, CelRuntime.Program program) {
        this.text = text;
        this.selectors = List.copyOf(rewriting.selectors());
        this.longestWindowMillis = StrictMath.round(rewriting.longestSeconds() * 1_000);
        this.program = program;
        for (int i = 0; i < selectors.size(); i++) variables.put(CelRewriter.VARIABLE + i, selectors.get(i));
    }

    /** Returns whether the text of an expression may call a function. */
    public static boolean calls(String text, String function) {
        return Pattern.compile(function + "\\p{javaWhitespace}*\\(")
                .matcher(text)
                .find();
    }

    /** Returns a sentence for each call of {@code logs} whose argument is not a log level. */
    public List<String> findUnknownLogLevels() {
        return LOG_LEVEL
                .matcher(text)
                .results()
                .flatMap(call -> Function.checkLogLevel(call.group(2)).stream())
                .toList();
    }

    /** Returns the source text. */
    public String text() {
        return text;
    }

    /** Returns the selectors of the series that the expression reads, which the store must retain. */
    public List<Selector> selectors() {
        return selectors;
    }

    /** Returns the longest duration in the expression; 0 if there is none. */
    public long longestWindowMillis() {
        return longestWindowMillis;
    }

    /** Evaluates the expression at the time of the query. */
    public Evaluation evaluate(SignalQuery query, Facts facts) {
        query.checkLimit();
        List<Evaluation.Input> inputs = new ArrayList<>();
        CelLateFunctionBindings functions =
                CelLateFunctionBindings.from(Language.bindings(new Function.Context(query, facts), inputs));
        try {
            Object result = program.eval(variables, functions);
            double value = result instanceof Boolean holds ? (holds ? 1 : 0) : ((Number) result).doubleValue();
            if (!Double.isFinite(value)) return new Evaluation(Double.NaN, "not a finite number", inputs);
            return new Evaluation(value, "", inputs);
        } catch (CelEvaluationException e) {
            // An exceeded limit is not missing data.
            query.checkLimit();
            return new Evaluation(Double.NaN, why(e), inputs);
        }
    }

    private static String why(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause())
            if (cause instanceof MissingSignalException) return String.valueOf(cause.getMessage());
        return String.valueOf(failure.getMessage());
    }

    @Override
    public String toString() {
        return text;
    }
}
