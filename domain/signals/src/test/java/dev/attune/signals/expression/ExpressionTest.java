package dev.attune.signals.expression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.within;

import dev.attune.signals.expression.Language.Result;
import dev.attune.signals.series.ComparisonSide;
import dev.attune.signals.series.ConnectedInstances;
import dev.attune.signals.series.Quality;
import dev.attune.signals.series.Sample;
import dev.attune.signals.series.Selector;
import dev.attune.signals.series.SeriesId;
import dev.attune.signals.series.SignalLimits;
import dev.attune.signals.series.SignalQuery;
import dev.attune.signals.series.SignalStore;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ExpressionTest {
    private static final long NOW = 1_700_000_000_000L;
    private static final Language LANGUAGE = new Language();
    private static final Facts FACTS = new Facts() {
        @Override
        public double current(String key) {
            return key.equals("pool.size") ? 16 : Double.NaN;
        }

        @Override
        public double appliedForSeconds(String key) {
            return 600;
        }

        @Override
        public long changedAtMillis() {
            return NOW - 300_000;
        }
    };

    private final SignalStore store = new SignalStore("shop/orders", SignalLimits.DEFAULT);

    @BeforeEach
    void fill() {
        store.want(
                List.of(
                        Selector.of("http_total"),
                        Selector.of("heap_used"),
                        Selector.of("heap_max"),
                        Selector.of("log_lines_total")),
                List.of());
        for (int i = 0; i < 60; i++) {
            long at = NOW - 600_000 + i * 10_000L;
            for (String instance : List.of("a", "b")) {
                boolean changed = instance.equals("a") && at >= NOW - 300_000;
                offer(new Sample.Increase(SeriesId.of("http_total", instance, Map.of("code", "200")), at, 90));
                offer(new Sample.Increase(SeriesId.of("http_total", instance, Map.of("code", "500")), at, 10));
                offer(new Sample.Gauge(SeriesId.of("heap_used", instance), at, changed ? 75 : 50));
                offer(new Sample.Gauge(SeriesId.of("heap_max", instance), at, 100));
                offer(new Sample.Increase(SeriesId.of("log_lines_total", instance, Map.of("level", "ERROR")), at, 2));
            }
        }
    }

    @Test
    void patternWithNestedRepetitions_isRefused() {
        assertThat(catchThrowableOfType(
                        ExpressionException.class,
                        () -> LANGUAGE.compile("matches(\"a\", \"((a{1000}){1000}){100}\")", Result.CONDITION)))
                .hasMessageContaining("too large");
    }

    @Test
    void selectorsAndDurations_standForThemselves() {
        assertThat(number("rate(http_total{code=\"500\"}, 1m)")).isEqualTo(2);
        assertThat(number("max(heap_used{}, 30s) / max(heap_max, 30s)")).isEqualTo(0.75);
        assertThat(number("ratio(http_total{code=\"500\"}, http_total, 1m)")).isEqualTo(0.1, within(1e-9));
        assertThat(number("2 * current(\"pool.size\") + 1")).isEqualTo(33);
        assertThat(number("logs(\"ERROR\", 1m)")).isEqualTo(24);
        assertThat(number("slo_score(100, 0.3, 0.2, 10)")).isEqualTo(95, within(1e-9));
        assertThat(number("delta_after_change(heap_used, 1m)")).isEqualTo(0.5, within(1e-6));
    }

    @Test
    void conditions_combine() {
        assertThat(holds("rate(http_total{code=\"500\"}, 1m) > 1 && appliedFor(\"pool.size\") > 5m"))
                .isTrue();
        assertThat(holds("last(heap_used) >= 0.9 * last(heap_max)")).isFalse();
        assertThat(holds("absent(never_seen, 1m)")).isTrue();
        assertThat(holds("last(heap_used) > 60 ? true : false")).isTrue();
    }

    @Test
    void whatWasRead_isRecordedInOrder() {
        Evaluation evaluation = evaluate("avg(heap_used, 30s) / avg(heap_max, 30s)", Result.NUMBER);

        assertThat(evaluation.inputs())
                .extracting(Evaluation.Input::question)
                .containsExactly("avg(heap_used{},30.0s)", "avg(heap_max{},30.0s)");
        assertThat(evaluation.inputs().get(0).reading().instances()).isEqualTo(2);
    }

    @Test
    void missingSignals_spreadUnlessTheRestDecides() {
        assertThat(evaluate("1 + rate(never_seen, 1m)", Result.NUMBER).missing())
                .contains("never_seen");
        assertThat(evaluate("rate(never_seen, 1m) > 1", Result.CONDITION).isMissing())
                .isTrue();
        assertThat(evaluate("rate(never_seen, 1m) > 1 || true", Result.CONDITION)
                        .holds())
                .isTrue();
        assertThat(evaluate("rate(never_seen, 1m) > 1 && false", Result.CONDITION)
                        .isMissing())
                .isFalse();
        assertThat(evaluate("current(\"unknown\")", Result.NUMBER).isMissing()).isTrue();
        assertThat(evaluate("1 / 0", Result.NUMBER).isMissing()).isTrue();
        assertThat(evaluate("rate(http_total, 20d)", Result.NUMBER).missing()).contains("window");
    }

    @Test
    void aMistake_isRefusedWithItsPlace() {
        assertMistake("rate(http_total) > 1", 1, 5, "write rate(metric, 1m)");
        assertMistake("1 +\n  nonsense(3)", 2, 11, "undeclared reference to 'nonsense'");
        assertMistake("rate(http_total{code:\"5\"}, 1m)", 1, 21, "one of = != =~ !~");
        assertMistake("rate(http_total, 5q)", 1, 19, "unit: q");
        assertMistake("rate(http_total, 1m) +", 1, 22, "mismatched input");
        assertMistake("\"open", 1, 1, "does not end");
        assertMistake("x".repeat(2_001), 1, 1, "2000");
    }

    @Test
    void bareSelectorsAndPromQl_areToldWhatToWrite() {
        assertMistake("1 + waiting", 1, 5, "write last(waiting)");
        assertMistake("waiting", 1, 1, "write last(waiting)");
        assertMistake("rate(x[1m])", 1, 6, "write rate(x, 1m)");
        assertMistake("sum(rate(x[$__rate_interval]))", 1, 10, "not PromQL");
        assertMistake("sum by (uri) (rate(x[1m]))", 1, 5, "no grouping");
        assertMistake("histogram_quantile(0.95, rate(x_bucket[5m]))", 1, 1, "write quantile(");
    }

    @Test
    void aReportingInstanceWithoutEvents_countsAsZero() {
        assertThat(number("logs(\"warn\", 1m)")).isZero();
        offer(new Sample.Increase(SeriesId.of("http_total", "a", Map.of("code", "503")), NOW - 30_000, 30));
        assertThat(number("increase(http_total{code=\"503\"}, 1m)")).isEqualTo(30);

        assertThat(evaluate("logs(\"WARN\", 1h)", Result.NUMBER).isMissing())
                .as("before the instances reported")
                .isTrue();
        assertThat(evaluate("rate(http_total{cod=\"503\"}, 1m)", Result.NUMBER).isMissing())
                .as("a misspelt label")
                .isTrue();
        store.disconnected("b", NOW);
        assertThat(evaluate("logs(\"WARN\", 1m)", Result.NUMBER).isMissing()).isTrue();
    }

    @Test
    void namesThatCannotHaveData_areExplained() {
        assertThat(evaluate("logs(\"upstream timed out\", 1m)", Result.NUMBER).missing())
                .contains("not a log level", "log_messages");
        assertThat(evaluate("last(heap_usd)", Result.NUMBER).missing()).contains("nearest names: heap_used");
    }

    @Test
    void aSingleInstance_isEnough() {
        SignalQuery query = new SignalQuery(store, ConnectedInstances.of(List.of("b")), Quality.DEFAULT, NOW + 10_000);

        assertThat(query.avg(Selector.of("heap_used"), 60_000).value()).isEqualTo(50);
    }

    @Test
    void theWrongResult_isRefused() {
        assertThat(catchThrowableOfType(ExpressionException.class, () -> LANGUAGE.compile("1 + 1", Result.CONDITION)))
                .hasMessageContaining("expected type 'bool'");
        assertThat(catchThrowableOfType(ExpressionException.class, () -> LANGUAGE.compile("heap_used", Result.NUMBER)))
                .isNotNull();
    }

    @Test
    void loopsAndHiddenNames_doNotExist() {
        assertThat(catchThrowableOfType(
                        ExpressionException.class, () -> LANGUAGE.compile("[1, 2].all(x, x > 0)", Result.CONDITION)))
                .isNotNull();
        assertMistake("_s0 > 1", 1, 1, "may not begin");
    }

    private static void assertMistake(String text, int line, int column, String problem) {
        ExpressionException mistake =
                catchThrowableOfType(ExpressionException.class, () -> LANGUAGE.compile(text, Result.NUMBER));
        assertThat(mistake).as(text).hasMessageContaining(problem);
        assertThat(List.of(mistake.line(), mistake.column())).as(text).containsExactly(line, column);
    }

    private double number(String text) {
        Evaluation evaluation = evaluate(text, Result.NUMBER);
        assertThat(evaluation.missing()).isEmpty();
        return evaluation.value();
    }

    private boolean holds(String text) {
        return evaluate(text, Result.CONDITION).holds();
    }

    private Evaluation evaluate(String text, Result result) {
        ConnectedInstances fleet =
                new ConnectedInstances(new TreeMap<>(Map.of("a", ComparisonSide.CANARY, "b", ComparisonSide.BASELINE)));
        return LANGUAGE.compile(text, result)
                .evaluate(new SignalQuery(store, fleet, Quality.DEFAULT, NOW + 10_000), FACTS);
    }

    private void offer(Sample sample) {
        store.offer("shop/orders", sample, sample.atMillis());
    }
}
