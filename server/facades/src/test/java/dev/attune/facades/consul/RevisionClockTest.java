package dev.attune.facades.consul;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class RevisionClockTest {
    private long seconds;
    private final RevisionClock clock = new RevisionClock(() -> TimeUnit.SECONDS.toNanos(seconds));

    private void sample(long atSeconds, long latest) {
        seconds = atSeconds;
        clock.sample(latest);
    }

    @Test
    void age_countsFromTheFirstSampleWithTheRevision() {
        sample(0, 5);
        sample(10, 9);
        sample(25, 9);

        assertThat(clock.hasAge(7, Duration.ofSeconds(15))).isTrue();
        assertThat(clock.hasAge(7, Duration.ofSeconds(16))).isFalse();
        assertThat(clock.hasAge(10, Duration.ofMillis(1))).isFalse();
    }

    @Test
    void ageAboveTheLimit_isReachedAtTheLimit() {
        sample(0, 5);
        sample(60, 9);

        assertThat(clock.hasAge(5, Duration.ofHours(1))).isTrue();
        assertThat(clock.hasAge(6, Duration.ofHours(1))).isFalse();
    }
}
