package dev.attune.facades.consul;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class GoDurationTest {
    private static final long SEED = 7;

    @Test
    void generatedDurations_areTheSumOfTheirParts() {
        Random random = new Random(SEED);
        for (int i = 0; i < 1_000; i++) {
            Duration duration = Duration.ofNanos(random.nextLong(Long.MAX_VALUE) >>> random.nextInt(60));
            String text = duration.toString().substring(2).toLowerCase(Locale.ROOT);
            long nanos = duration.toNanos();
            for (String each :
                    List.of(text, nanos / 1_000_000 + "ms" + nanos / 1_000 % 1_000 + "us" + nanos % 1_000 + "ns"))
                assertThat(ConsulParameters.parseDuration("wait", each))
                        .as("seed %d: %s", SEED, each)
                        .isEqualTo(duration);
        }
    }

    @Test
    void otherNotations_areRefused() {
        for (String text : List.of("", "5", "s", "-1s", "1S", "1 s", "1d", "1s1", "1s".repeat(100)))
            assertThatThrownBy(() -> ConsulParameters.parseDuration("wait", text))
                    .hasMessageStartingWith("Invalid wait");
    }
}
