package dev.attune.config.format;

import java.util.Set;
import java.util.StringTokenizer;

/**
 * Evaluates a profile expression: {@code prod}, {@code !prod}, {@code a & b}, {@code a | b} and parentheses. It is as
 * lenient as Spring: adjacent operands without an operator are alternatives, and a parenthesis may stay unclosed.
 */
final class ProfileExpression {
    private static final int LENGTH_MAX = 1024;

    /** The token that precedes the subexpression being parsed. */
    private enum Context {
        NOTHING,
        PARENTHESIS,
        NEGATION
    }

    private final StringTokenizer tokens;
    private final Set<String> profiles;

    private ProfileExpression(String expression, Set<String> profiles) {
        this.tokens = new StringTokenizer(expression, "()&|!", true);
        this.profiles = profiles;
    }

    /**
     * Returns whether any of the comma-separated expressions matches these profiles.
     *
     * @throws IllegalArgumentException if an expression is malformed
     */
    static boolean matches(String expressions, Set<String> profiles) {
        if (expressions.length() > LENGTH_MAX)
            throw new IllegalArgumentException("longer than " + LENGTH_MAX + " characters");
        boolean matches = false;
        for (String each : expressions.split(",", -1))
            if (!each.isBlank()) matches |= new ProfileExpression(each, profiles).part(Context.NOTHING);
        return matches;
    }

    // Recursion is bounded by the length of the expression.
    private boolean part(Context context) {
        Operands operands = new Operands();
        while (tokens.hasMoreTokens()) {
            String token = tokens.nextToken().strip();
            switch (token) {
                case "" -> {
                    // White space is ignored.
                }
                case "&", "|" -> operands.joinedBy(token);
                case "!" -> operands.add(!part(Context.NEGATION));
                case ")" -> {
                    boolean whole = operands.evaluate();
                    if (context == Context.PARENTHESIS) return whole;
                    operands = new Operands();
                    operands.add(whole);
                }
                default -> {
                    boolean value = token.equals("(") ? part(Context.PARENTHESIS) : profiles.contains(token);
                    if (context == Context.NEGATION) return value;
                    operands.add(value);
                }
            }
        }
        return operands.evaluate();
    }

    /** The operands of one operator. */
    private static final class Operands {
        private String operator = "";
        private boolean any;
        private boolean all = true;
        private boolean none = true;

        void joinedBy(String next) {
            if (!operator.isEmpty() && !operator.equals(next))
                throw new IllegalArgumentException("both & and | (expected: parentheses, as in (a & b) | c)");
            operator = next;
        }

        void add(boolean value) {
            any |= value;
            all &= value;
            none = false;
        }

        boolean evaluate() {
            if (none) throw new IllegalArgumentException("the name of a profile is missing");
            return operator.equals("&") ? all : any;
        }
    }
}
