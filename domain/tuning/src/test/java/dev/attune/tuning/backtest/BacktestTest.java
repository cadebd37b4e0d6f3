package dev.attune.tuning.backtest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.signals.expression.Facts;
import dev.attune.signals.expression.Language;
import dev.attune.signals.series.ConnectedInstances;
import dev.attune.signals.series.Quality;
import dev.attune.signals.series.Sample;
import dev.attune.signals.series.SeriesId;
import dev.attune.signals.series.SignalLimits;
import dev.attune.signals.series.SignalQuery;
import dev.attune.signals.series.SignalStore;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.policy.PolicyReader;
import dev.attune.tuning.policy.TuningPolicy;
import java.util.List;
import org.junit.jupiter.api.Test;

class BacktestTest {
    private static final long START = 1_700_000_000_000L;
    private static final long STEP = 10_000;
    private static final TuningPolicy POLICY =
            (TuningPolicy) new PolicyReader(new Language()).read("""
                    kind: TuningPolicy
                    metadata: {name: level, app: orders}
                    spec:
                      key: log.level
                      steps: {clear: 'avg(errors, 30s) < 5', when: 'avg(errors, 30s) > 50', for: 30s, set: WARN}
                      return: {for: 1m, to: previous}
                      limits: {tick: 10s, cooldown: 30s}
                    """).get(0);

    private final SignalStore store = new SignalStore("orders", SignalLimits.DEFAULT);

    BacktestTest() {
        store.want(POLICY.selectors(), List.of());
    }

    private void measured(int from, int to, double value) {
        for (int i = from; i < to; i++)
            for (String each : List.of("a", "b"))
                store.offer(
                        "orders",
                        new Sample.Gauge(SeriesId.of("errors", each), START + i * STEP, value),
                        START + i * STEP);
    }

    private SignalQuery query(int step) {
        return new SignalQuery(store, ConnectedInstances.of(List.of("a", "b")), Quality.DEFAULT, START + step * STEP);
    }

    private Backtest.Report run(int to) {
        return Backtest.run(
                POLICY,
                POLICY.decider("v1"),
                query(to),
                value -> Facts.NONE,
                Setting.of("INFO"),
                new Backtest.Span(START, START + to * STEP));
    }

    @Test
    void aBurstOfErrors_wouldHaveFiredOnceAndReturned() {
        measured(0, 30, 0);
        measured(30, 60, 100);
        measured(60, 120, 0);

        Backtest.Report report = run(120);

        assertThat(report.ticks()).isEqualTo(120);
        assertThat(report.told())
                .extracting(each -> each.from().text() + ">" + each.to().text())
                .containsExactly("INFO>WARN", "WARN>INFO");
        assertThat(report.told().get(0).atMillis()).isBetween(START + 33 * STEP, START + 40 * STEP);
        assertThat(report.codes()).containsKey("NOTHING");
    }

    @Test
    void theSameSignals_giveTheSameReport() {
        measured(0, 30, 0);
        measured(30, 60, 100);

        assertThat(run(60)).isEqualTo(run(60));
    }

    @Test
    void whatWasNotMeasured_isCountedAsMissing() {
        assertThat(run(20).codes()).containsEntry("NO_DATA", 20);
    }
}
