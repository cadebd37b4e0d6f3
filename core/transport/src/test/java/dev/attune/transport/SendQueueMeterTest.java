package dev.attune.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class SendQueueMeterTest {
    private final AtomicLong total = new AtomicLong();
    private final AtomicLong refused = new AtomicLong();

    @Test
    void slowPeers_shareOneLimit_andDoNotBlockAPeerThatKeepsUp() {
        SendQueueMeter slow = new SendQueueMeter(total, refused, 1_000);
        SendQueueMeter third = new SendQueueMeter(total, refused, 1_000);
        assertThat(slow.tryAdd(1_000)).isTrue();
        assertThat(slow.tryAdd(1)).isFalse();
        assertThat(new SendQueueMeter(total, refused, 1_000).tryAdd(1_000)).isTrue();

        assertThat(third.tryAdd(100)).isTrue();
        assertThat(third.tryAdd(100)).isFalse();
        slow.remove(1_000);
        assertThat(third.tryAdd(100)).isTrue();
        assertThat(total).hasValue(1_200);
        assertThat(refused).hasValue(2);
    }
}
