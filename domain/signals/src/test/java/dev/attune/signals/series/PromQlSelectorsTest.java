package dev.attune.signals.series;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class PromQlSelectorsTest {
    private static final Map<String, String> SELECTORS = new TreeMap<>(Map.of(
            "errors_total", "errors_total",
            "job:errors:rate5m{app=\"a}\\\"b\",}", "job:errors:rate5m",
            "errors {pod =~ '$canary', status='500'}", "errors{pod=~'$canary'}",
            "{__name__='errors',pod=~'$group'}", "{__name__='errors',pod=~'$group'}",
            "{'http.errors','k8s.pod'=~`$canary`}", "{'http.errors','k8s.pod'=~`$canary`}",
            "errors{pod!~'$canary'}", "errors"));
    private static final List<String> CONTEXTS = List.of(
            "sum by (le, pod) (%s)",
            "SUM(%s) WITHOUT (pod)",
            "rate((%s)[5m:1m] offset 1h30m)",
            "%s or vector(0)",
            "%s > bool 1e-3",
            "%s # a comment\n",
            "vector(1) * on (pod) group_left (zone) (%s)",
            "label_replace(%s, 'a', 'b{', 'c', '(')",
            "%s unless absent(sum(other))",
            "%s < Inf",
            "%s + count(ALERTS{a='b'})");

    @Test
    void selector_isFoundInAnyExpression() {
        Random random = new Random(1);
        SELECTORS.forEach((written, expected) -> {
            for (int i = 0; i < 200; i++) {
                String query = written;
                for (int depth = random.nextInt(5); depth > 0; depth--)
                    query = CONTEXTS.get(random.nextInt(CONTEXTS.size())).formatted(query);

                assertThat(PromQlSelectors.list(new PromQlTemplate(query), true))
                        .as("seed 1: %s", query)
                        .containsExactly(expected);
                PromQlTemplate truncated = new PromQlTemplate(query.substring(0, 1 + random.nextInt(query.length())));
                assertThatCode(() -> PromQlSelectors.list(truncated, true)).doesNotThrowAnyException();
            }
        });
    }

    @Test
    void withoutInstances_onlyNamesRemain() {
        assertThat(PromQlSelectors.list(new PromQlTemplate("a{pod=~'$canary'} / b / {pod=~'$canary'}"), false))
                .containsExactly("a", "b");
    }
}
