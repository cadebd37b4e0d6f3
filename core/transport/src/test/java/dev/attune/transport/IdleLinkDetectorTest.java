package dev.attune.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.transport.IdleLinkDetector.Next;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class IdleLinkDetectorTest {
    private final IdleLinkDetector pulse = new IdleLinkDetector(0);

    private Next after(long millis) {
        return pulse.check(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    @Test
    void idleConnection_isLeftAlone() {
        assertThat(after(3_600_000)).isEqualTo(Next.NOTHING);
    }

    @Test
    void nothingHeard_asksOnceAndGivesUp() {
        pulse.onSent(100);

        assertThat(after(900)).isEqualTo(Next.NOTHING);
        assertThat(after(1_000)).isEqualTo(Next.PING);
        assertThat(after(3_900)).isEqualTo(Next.NOTHING);
        assertThat(after(4_100)).isEqualTo(Next.CLOSE);
    }

    @Test
    void anyByte_isASignOfLife() {
        pulse.onSent(100);
        assertThat(after(1_000)).isEqualTo(Next.PING);

        pulse.onReceived(TimeUnit.MILLISECONDS.toNanos(3_900));

        assertThat(after(10_000)).isEqualTo(Next.NOTHING);
        pulse.onSent(100);
        assertThat(after(10_000)).isEqualTo(Next.PING);
    }

    @Test
    void muchSentBefore_isGivenItsTimeOnASlowLine() {
        pulse.onSent(1 << 20);

        assertThat(after(1_000)).isEqualTo(Next.PING);
        assertThat(after(11_900)).isEqualTo(Next.NOTHING);
        assertThat(after(12_100)).isEqualTo(Next.CLOSE);
    }
}
