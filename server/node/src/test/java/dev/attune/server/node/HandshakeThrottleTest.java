package dev.attune.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class HandshakeThrottleTest {
    private final AtomicLong nanos = new AtomicLong();
    private final HandshakeThrottle throttle = new HandshakeThrottle(nanos::get);

    private long countAdmitted(long second) {
        nanos.set(TimeUnit.SECONDS.toNanos(second));
        return IntStream.range(0, 1_000).filter(each -> throttle.admit()).count();
    }

    @Test
    void burst_isLimitedInEachSecond_untilTheTimeIsUp() {
        assertThat(countAdmitted(0)).isEqualTo(HandshakeThrottle.CONNECTIONS_PER_SECOND);
        assertThat(countAdmitted(0)).isZero();
        assertThat(countAdmitted(1)).isEqualTo(HandshakeThrottle.CONNECTIONS_PER_SECOND);
        assertThat(countAdmitted(HandshakeThrottle.SECONDS_MAX)).isEqualTo(1_000);
    }
}
