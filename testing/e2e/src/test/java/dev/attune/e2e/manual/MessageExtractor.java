package dev.attune.e2e.manual;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import dev.attune.model.config.KeyStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/** Finds the English messages in Java sources, as templates with {@code {}} for each argument. */
final class MessageExtractor extends TreeScanner<@Nullable Void, Path> {
    private static final Pattern WORDS = Pattern.compile("[A-Za-z] [a-z]{2}|\\} [a-z]{2}|[a-z]{2} \\{");
    private static final Pattern FORMAT_SPECIFIER = Pattern.compile("%[,+]?\\d*(\\.\\d+)?[sdfg]");
    private static final Pattern CLAUSE = Pattern.compile("(?s)|([;,:.] | [(A-Z]).*");

    /** Methods whose arguments go to the log, the metrics or the OpenAPI document. */
    private static final Pattern OTHER_READERS = Pattern.compile(
            "log|debug|info|warn|error|summary|query|compile|matches|replaceAll|ofPattern|gauge|counter|histogram|family|requireNonNull");

    private final Map<String, Path> messages = new LinkedHashMap<>();

    private MessageExtractor() {}

    /** Returns each template with the first file that has it. */
    static Map<String, Path> extract(List<Path> sources) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        var extractor = new MessageExtractor();
        try (var files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            var task = (JavacTask) compiler.getTask(
                    null, files, null, List.of("-proc:none"), null, files.getJavaFileObjectsFromPaths(sources));
            for (CompilationUnitTree unit : task.parse()) extractor.scan(unit, files.asPath(unit.getSourceFile()));
        }
        return extractor.messages;
    }

    @Override
    public @Nullable Void scan(@Nullable Tree tree, Path file) {
        if (tree == null || tree instanceof AnnotationTree) return null;
        if (tree instanceof NewClassTree created
                && created.getIdentifier().toString().matches("IllegalStateException|AssertionError|\\w*IOException"))
            return null;
        if (tree instanceof MethodInvocationTree call
                && call.getMethodSelect() instanceof MemberSelectTree method
                && OTHER_READERS.matcher(method.getIdentifier()).matches()) return scan(method, file);
        if (tree.getKind() != Tree.Kind.PLUS && tree.getKind() != Tree.Kind.STRING_LITERAL)
            return super.scan(tree, file);
        expand(tree, file, true).forEach(each -> add(each, file));
        return null;
    }

    private void add(String text, Path file) {
        String template = FORMAT_SPECIFIER
                .matcher(text)
                .replaceAll("{}")
                .replace("%%", "%")
                .replaceAll("(\\{})+", "{}");
        if (WORDS.matcher(template).find() && !template.contains("\n")) messages.putIfAbsent(template, file);
    }

    /** Returns the texts that an expression can give. An optional clause at the end is a template of its own. */
    private List<String> expand(Tree tree, Path file, boolean last) {
        if (tree instanceof ParenthesizedTree inner) return expand(inner.getExpression(), file, last);
        if (tree instanceof LiteralTree literal)
            return List.of(literal.getValue() instanceof Number ? "{}" : String.valueOf(literal.getValue()));
        if (tree instanceof MemberSelectTree constant
                && constant.getIdentifier().contentEquals("HAS_VALUE")) return List.of(KeyStatus.HAS_VALUE);
        if (tree instanceof BinaryTree sum && sum.getKind() == Tree.Kind.PLUS) {
            List<String> ends = expand(sum.getRightOperand(), file, last);
            return expand(sum.getLeftOperand(), file, last && ends.equals(List.of(""))).stream()
                    .flatMap(start -> ends.stream().map(end -> start + end))
                    .toList();
        }
        if (tree instanceof ConditionalExpressionTree choice) {
            List<String> both = List.of(choice.getTrueExpression(), choice.getFalseExpression()).stream()
                    .flatMap(branch -> expand(branch, file, last).stream())
                    .toList();
            if (!last || !both.contains("") || !both.stream().allMatch(CLAUSE.asMatchPredicate())) return both;
            both.forEach(each -> add(each, file));
            return List.of("");
        }
        scan(tree, file);
        return List.of("{}");
    }
}
