package dev.attune.signals.series;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PromQlTemplateTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rate(errors[30s])                           | 30000
            rate(errors[1m30s])                         | 90000
            increase(errors[1d])                        | 86400000
            rate(errors[ 1500ms ])                      | 1500
            rate(errors[90])                            | 90000
            rate(errors[1m]) / rate(requests[2m])       | 120000
            max_over_time(lag[4m:10s])                  | 240000
            lag - lag offset 1h5m                       | 3900000
            job:errors:rate5m{status=~"[45]..",le="2s"} | 0
            """)
    void longestWindow_isReadInPrometheusNotation(String query, long millis) {
        assertThat(new PromQlTemplate(query).longestWindowMillis()).isEqualTo(millis);
    }
}
