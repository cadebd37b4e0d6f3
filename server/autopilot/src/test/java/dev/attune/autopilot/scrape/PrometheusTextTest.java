package dev.attune.autopilot.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.health.work.Period;
import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.TrafficRecorder;
import dev.attune.health.work.WorkKind;
import dev.attune.model.signal.Measurement;
import dev.attune.signals.series.Steps;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PrometheusTextTest {
    private static List<Measurement> read(String text) {
        return PrometheusText.read(text, 1_000).measurements();
    }

    @Test
    void metersOfOutgoingCalls_countTheirIncrease() {
        TrafficLog log = new TrafficLog(Steps.DEFAULT, 0);
        TrafficRecorder recorder = new TrafficRecorder(log);
        for (int total : new int[] {10, 14}) {
            String text = String.format(Locale.ROOT, """
                    # TYPE resilience4j_circuitbreaker_not_permitted_calls_total counter
                    resilience4j_circuitbreaker_not_permitted_calls_total{kind="not_permitted",name="cards"} %d
                    # TYPE http_client_requests_seconds summary
                    http_client_requests_seconds_count{client_name="cards",status="500"} %d
                    """, total, total);
            recorder.readOtherWork("i1", PrometheusText.read(text, 10).measurements(), true);
            log.advanceTo(log.step() + 1);
        }

        Period calls = Period.sum(log.readRecent()).select(WorkKind.OUTGOING);
        assertThat(calls.get("the circuit breaker cards").errors()).isEqualTo(4);
        assertThat(calls.get("cards").errors()).isEqualTo(4);
    }

    @Test
    void textFormat_isRead() {
        List<Measurement> page = read("""
                # HELP http_requests_total Requests
                # TYPE http_requests_total counter
                http_requests_total{method="post",path="a\\"b\\\\c\\nd",instance="x"} 1027 1395066363000
                # TYPE heap gauge
                heap{} 1.5e3
                not_typed -Inf
                not_typed 4
                heap NaN
                """);
        assertThat(page).hasSize(3);
        assertThat(page.get(0).value()).isEqualTo(Measurement.Counter.of(1027));
        assertThat(page.get(0).labels())
                .containsEntry("method", "post")
                .containsEntry("path", "a\"b\\c\nd")
                .containsEntry("exported_instance", "x");
        assertThat(page.get(0).atMillis()).isZero();
        assertThat(page.get(1).value()).isEqualTo(Measurement.Gauge.of(1500));
        assertThat(page.get(2).name()).isEqualTo("not_typed");
    }

    @Test
    void histogram_isOneSpread() {
        List<Measurement> page = read("""
                # TYPE h_seconds histogram
                h_seconds_bucket{le="1",u="a"} 2
                h_seconds_bucket{le="4",u="a"} 5
                h_seconds_bucket{le="+Inf",u="a"} 6
                h_seconds_sum{u="a"} 12
                h_seconds_count{u="a"} 6
                h_seconds_created{u="a"} 1
                """);
        assertThat(page).hasSize(3);
        Measurement.Histogram spread = (Measurement.Histogram) page.get(2).value();
        assertThat(page.get(2).name()).isEqualTo("h_seconds");
        assertThat(page.get(2).labels()).containsOnlyKeys("u");
        assertThat(spread.values()).containsExactly(0.5, 2, 4);
        assertThat(spread.counts()).containsExactly(2, 3, 1);
        assertThat(spread.cumulative()).isTrue();
        assertThat(page.get(0).value()).isEqualTo(Measurement.Counter.of(12));
    }

    @Test
    void openMetrics_isRead() {
        List<Measurement> page = read("""
                # TYPE foo counter
                foo_total{a="b"} 17.0 1520879607.789 # {id="x"} 1.0
                foo_created{a="b"} 1520430000.123
                # TYPE s summary
                s{quantile="0.5"} 2
                s_count 4
                # EOF
                """);
        assertThat(page).hasSize(3);
        assertThat(page.get(0).name()).isEqualTo("foo_total");
        assertThat(page.get(0).value()).isEqualTo(Measurement.Counter.of(17));
        assertThat(page.get(1).value()).isEqualTo(Measurement.Gauge.of(2));
        assertThat(page.get(2).value()).isEqualTo(Measurement.Counter.of(4));
    }

    @Test
    void malformedLinesAndTooMany_areLeftOutAndCounted() {
        PrometheusText.Page page = PrometheusText.read("a 1\nb{x=\"1\nc{y} 2\n{} 3\nd one\ne{a=\"b\"} 4\nf 5\n", 2);
        assertThat(page.measurements()).extracting(Measurement::name).containsExactly("a", "e");
        assertThat(page.malformed()).isEqualTo(5);
    }

    @Test
    void lineWithTooManyLabels_isSkipped() {
        String line = IntStream.range(0, 300)
                .mapToObj(i -> "k" + i + "=\"\"")
                .collect(Collectors.joining(",", "m{", "} 1\n"));
        assertThat(PrometheusText.read(line + "up 1", 10).measurements()).hasSize(1);
    }
}
