package dev.attune.signals.series;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StepsTest {
    private static final long START_MILLIS = 1_800_000_000_000L;

    @ParameterizedTest
    @ValueSource(longs = {500, 1_000, 2_000, 5_000, 10_000})
    void rate_isPerSecondAndKnownAfterFiveSteps_atEveryResolution(long stepMillis) {
        Selector requests = Selector.of("requests");
        SignalStore store = new SignalStore("app", SignalLimits.DEFAULT, new Steps(stepMillis));
        store.want(List.of(requests), List.of());
        for (int step = 0; step < 5; step++) {
            long atMillis = START_MILLIS + step * stepMillis;
            store.offer(
                    "app", new Sample.Increase(SeriesId.of("requests", "a"), atMillis, stepMillis / 10.0), atMillis);
        }

        SignalQuery query = new SignalQuery(
                store, new ConnectedInstances(new TreeMap<>()), new Quality(0.8, 1), START_MILLIS + 5 * stepMillis);

        assertThat(query.rate(requests, 3 * stepMillis).value()).isEqualTo(100);
    }
}
