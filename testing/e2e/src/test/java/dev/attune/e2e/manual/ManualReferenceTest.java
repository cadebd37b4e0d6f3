package dev.attune.e2e.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.attune.cli.ExitCode;
import dev.attune.http.Problems;
import dev.attune.http.RpcStatus;
import dev.attune.model.ErrorCode;
import dev.attune.signals.expression.Language;
import dev.attune.tuning.policy.PolicyReader;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the reference pages cover the code: policy fields, functions, metrics, error codes and limits. */
@Tag("static")
final class ManualReferenceTest {
    private static final Language LANGUAGE = new Language();
    private static final String[] PRODUCT = {"model", "core", "domain", "server", "clients"};

    /** A limit's value, its unit and the constants that define it, as in {@code 2 MiB <!-- Release.TEXT_BYTES_MAX -->}. */
    private static final Pattern LIMIT = Pattern.compile("\\| ([\\d,]+) ?(\\w*) <!-- (.+) -->");

    private static final Map<String, Long> UNITS = Map.of(
            "KiB", 1L << 10,
            "MiB", 1L << 20,
            "GiB", 1L << 30,
            "second", 1_000L,
            "seconds", 1_000L,
            "minutes", 60_000L,
            "hours", 3_600_000L,
            "days", 86_400_000L);

    @Test
    void policyReference_hasEveryField() throws IOException {
        List<Path> readers = new ArrayList<>();
        for (Path source : SourceTree.find("main", "domain/tuning"))
            if (Files.readString(source).matches("(?s).*\\bFields \\w+[,)].*")) readers.add(source);
        Set<String> fields = SourceTree.search(
                readers,
                "(?:\\.(?:has|need|find|map|list|texts?|flag|number|count|duration|word|expression)\\(|optional\\(\\w+, )"
                        + "\"(\\w+)\"");
        Set<String> documented = new TreeSet<>();
        for (String path : Page.named("docs/reference/policies.md").codeInColumn(1))
            documented.addAll(Arrays.asList(path.split("\\.", -1)));

        assertThat(fields).contains("envelope", "minChange", "guardsFrom");
        fields.removeAll(documented);
        assertThat(fields)
                .as("policy fields to add to docs/reference/policies.md")
                .isEmpty();
    }

    @Test
    void everyPolicyExample_isValid() throws IOException {
        Pattern policy = Pattern.compile("(?ms)^```yaml[^\\n]*\\n((?:apiVersion: \\S+\\n)?kind: \\w+Policy\\n.*?)^```");
        int examples = 0;
        for (Page page : Page.all()) {
            String markdown = Files.readString(Page.root().resolve(page.name()));
            for (MatchResult example : policy.matcher(markdown).results().toList()) {
                assertThatCode(() -> new PolicyReader(LANGUAGE).read(example.group(1)))
                        .as("policy example in %s:%n%s", page.name(), example.group(1))
                        .doesNotThrowAnyException();
                examples += example.group(1).split("(?m)^---$", -1).length;
            }
        }

        assertThat(examples).isGreaterThanOrEqualTo(8);
    }

    @Test
    void expressionReference_hasEveryFunctionWithAValidExample() throws IOException {
        Set<String> functions = SourceTree.search(
                SourceTree.find("main", "domain/signals"), "(?m)^    [A-Z_]+\\(\\s*\"(\\w+)\",\\s*\"[SWNT]*\",");
        Page page = Page.named("docs/reference/expressions.md");
        List<String> documented = page.codeInColumn(1).stream()
                .map(signature -> signature.replaceFirst("\\(.*", ""))
                .toList();

        assertThat(documented)
                .as("functions in docs/reference/expressions.md")
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(functions);
        assertThat(page.codeInColumn(3))
                .as("examples in docs/reference/expressions.md")
                .hasSameSizeAs(documented)
                .allSatisfy(example -> LANGUAGE.compile(
                        example, example.startsWith("absent") ? Language.Result.CONDITION : Language.Result.NUMBER));
    }

    @Test
    void monitoringPage_hasEveryMetric() throws IOException {
        Set<String> metrics = SourceTree.search(
                SourceTree.find("main", "server"), "\\.(?:gauge|counter|family)\\(\\s*\"(attune_\\w+)\"");

        assertThat(metrics).contains("attune_ready");
        metrics.removeAll(Page.named("docs/operate/monitoring.md").codeInColumn(1));
        assertThat(metrics).as("metrics to add to docs/operate/monitoring.md").isEmpty();
    }

    @Test
    void errorReference_hasEveryCodeWithItsStatuses() throws IOException {
        List<String> rows = Page.named("docs/reference/errors.md").prose();
        for (ErrorCode code : ErrorCode.values()) {
            String expected = "| `%s` | %s | %s | %s | %s |"
                    .formatted(
                            code,
                            Problems.status(code),
                            RpcStatus.number(code),
                            ExitCode.of(code).number(),
                            code.retry().name().toLowerCase(Locale.ROOT).replace('_', ' '));
            assertThat(rows.stream().filter(row -> row.startsWith(expected)))
                    .as("docs/reference/errors.md needs a row that starts with: %s", expected)
                    .hasSize(1);
        }
    }

    @Test
    void commandLinePage_hasEveryExitCode() throws IOException {
        List<String> rows = Page.named("docs/use/cli.md").prose();
        for (ExitCode code : ExitCode.values())
            assertThat(rows.stream().filter(row -> row.startsWith("| " + code.number() + " |")))
                    .as("docs/use/cli.md needs a row for exit code %s (%s)", code.number(), code)
                    .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"docs/reference/limits.md", "docs/reference/rollouts.md"})
    void limits_haveTheValuesOfTheCode(String page) throws Exception {
        List<Path> sources = SourceTree.find("main", PRODUCT);
        List<MatchResult> rows = LIMIT.matcher(Files.readString(Page.root().resolve(page)))
                .results()
                .toList();

        assertThat(rows).isNotEmpty();
        for (MatchResult row : rows) {
            long documented = Long.parseLong(row.group(1).replace(",", "")) * UNITS.getOrDefault(row.group(2), 1L);
            for (String constant : row.group(3).split(" ", -1))
                assertThat(readConstant(sources, constant))
                        .as("%s is missing from the code or has another value; update %s", constant, page)
                        .contains(documented);
        }
    }

    /** Returns the value of {@code Class.FIELD} in each class with that simple name, including nested classes. */
    private static List<Long> readConstant(List<Path> sources, String constant) throws ReflectiveOperationException {
        String[] parts = constant.split("\\.", 2);
        List<Long> values = new ArrayList<>();
        for (Path source : sources) {
            if (!SourceTree.simpleName(source).equals(parts[0])) continue;
            for (Class<?> type : Class.forName(SourceTree.className(source)).getNestMembers()) {
                for (Field field : type.getDeclaredFields()) {
                    if (!field.getName().equals(parts[1])) continue;
                    field.setAccessible(true);
                    values.add(field.getLong(null));
                }
            }
        }
        return values;
    }
}
