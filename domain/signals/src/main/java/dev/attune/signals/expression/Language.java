package dev.attune.signals.expression;

import dev.attune.model.text.RegexSize;
import dev.attune.signals.series.Reading;
import dev.attune.signals.series.Selector;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelIssue;
import dev.cel.common.CelOptions;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.CelValidationException;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.navigation.CelNavigableAst;
import dev.cel.common.types.CelType;
import dev.cel.common.types.OpaqueType;
import dev.cel.common.types.SimpleType;
import dev.cel.compiler.CelCompilerBuilder;
import dev.cel.compiler.CelCompilerFactory;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelFunctionBinding;
import dev.cel.runtime.CelRuntime;
import dev.cel.runtime.CelRuntimeFactory;
import java.util.ArrayList;
import java.util.List;

/**
 * Compiles expressions. The language is CEL without loops, plus functions over metrics. Every number is a double,
 * selectors are written without quotes ({@code rate(http_total{code="500"}, 1m) > 5}), and a duration is a number of
 * seconds. Expressions are type-checked, and errors include their position. Thread-safe.
 */
public final class Language {
    private static final CelType SELECTOR = OpaqueType.create("selector");
    private static final CelOptions OPTIONS =
            CelOptions.current().maxParseRecursionDepth(64).build();

    private final CelRuntime runtime;
    private final List<CelFunctionDecl> declarations = new ArrayList<>();

    @SuppressWarnings("deprecation") // Recorded decisions must replay with the runtime that made them.
    public Language() {
        for (Function function : Function.values()) {
            List<CelType> arguments = new ArrayList<>();
            for (char kind : function.arguments.toCharArray()) arguments.add(type(kind));
            CelType result = function.isCondition() ? SimpleType.BOOL : SimpleType.DOUBLE;
            declarations.add(CelFunctionDecl.newFunctionDeclaration(
                    function.celName, CelOverloadDecl.newGlobalOverload(overload(function), result, arguments)));
        }
        runtime =
                CelRuntimeFactory.legacyCelRuntimeBuilder().setOptions(OPTIONS).build();
    }

    /** Returns an instance that is created on first use, which takes most of a second. */
    public static Language shared() {
        return SharedInstance.LANGUAGE;
    }

    private static final class SharedInstance {
        static final Language LANGUAGE = new Language();
    }

    /** The required result type of an expression. */
    public enum Result {
        NUMBER,
        CONDITION
    }

    /**
     * Compiles an expression.
     *
     * @throws ExpressionException if the text is not a valid expression with this result type
     */
    public Expression compile(String text, Result result) {
        try {
            return compileRewritten(text, result);
        } catch (ExpressionException e) {
            if (text.length() <= CelRewriter.LENGTH_MAX) PromQlHints.reject(text);
            throw e;
        }
    }

    private Expression compileRewritten(String text, Result result) {
        CelRewriter rewriting = CelRewriter.of(text);
        CelCompilerBuilder compiler = CelCompilerFactory.standardCelCompilerBuilder()
                .setOptions(OPTIONS)
                .setStandardMacros()
                .setResultType(result == Result.NUMBER ? SimpleType.DOUBLE : SimpleType.BOOL)
                .addFunctionDeclarations(declarations);
        for (int i = 0; i < rewriting.selectors().size(); i++) compiler.addVar(CelRewriter.VARIABLE + i, SELECTOR);
        try {
            CelAbstractSyntaxTree tree =
                    compiler.build().compile(rewriting.cel()).getAst();
            if (CelNavigableAst.fromAst(tree).getRoot().allNodes().anyMatch(node -> hasUnboundedPattern(node.expr())))
                throw new ExpressionException(
                        text,
                        0,
                        "matches: the pattern is computed or too large (expected: a string literal with few repetitions)");
            return new Expression(text, rewriting, runtime.createProgram(tree));
        } catch (CelValidationException e) {
            CelIssue issue = e.getErrors().get(0);
            if (issue.getMessage().contains("selector")) rewriting.rejectBareSelector();
            int offset =
                    rewriting.original(Math.max(0, issue.getSourceLocation().getColumn()));
            throw new ExpressionException(text, offset, problem(issue.getMessage(), rewriting));
        } catch (CelEvaluationException e) {
            throw new ExpressionException(text, 0, String.valueOf(e.getMessage()));
        }
    }

    private static boolean hasUnboundedPattern(CelExpr node) {
        if (node.getKind() != CelExpr.ExprKind.Kind.CALL
                || !node.call().function().equals("matches")) return false;
        CelExpr pattern = node.call().args().get(node.call().args().size() - 1);
        return pattern.getKind() != CelExpr.ExprKind.Kind.CONSTANT
                || RegexSize.estimate(pattern.constant().stringValue()) > Selector.PATTERN_SIZE_MAX;
    }

    /** Rewrites a message of the CEL type checker so that it refers to the original text. */
    private static String problem(String message, CelRewriter rewriting) {
        String problem = message.replace(" (in container '')", "").replaceFirst(" \\(candidates: .*", "");
        for (Function function : Function.values())
            if (problem.contains("overload for '" + function.celName + "'")) problem += "; write " + function.example();
        for (int i = rewriting.selectors().size() - 1; i >= 0; i--)
            problem = problem.replace(
                    CelRewriter.VARIABLE + i, rewriting.selectors().get(i).toString());
        return problem;
    }

    /** Returns the functions bound to one evaluation. They are used only during it, on its thread. */
    @SuppressWarnings("Immutable")
    static List<CelFunctionBinding> bindings(Function.Context context, List<Evaluation.Input> inputs) {
        List<CelFunctionBinding> bindings = new ArrayList<>();
        for (Function function : Function.values()) {
            List<Class<?>> classes = new ArrayList<>();
            for (char kind : function.arguments.toCharArray())
                classes.add(kind == 'S' ? Selector.class : kind == 'T' ? String.class : Double.class);
            bindings.add(CelFunctionBinding.from(overload(function), classes, arguments -> {
                List<Object> given = List.of(arguments);
                Reading reading = function.read(context, given);
                if (function.readsSignals()) inputs.add(new Evaluation.Input(function.question(given), reading));
                if (reading.isMissing()) throw new MissingSignalException(reading.missing());
                if (function.isCondition()) return reading.value() != 0;
                return reading.value();
            }));
        }
        return bindings;
    }

    private static String overload(Function function) {
        return "attune_" + function.celName;
    }

    private static CelType type(char kind) {
        if (kind == 'S') return SELECTOR;
        return kind == 'T' ? SimpleType.STRING : SimpleType.DOUBLE;
    }
}
