package dev.attune.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.consensus.MemberId;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class ForeignNodesTest {
    private static final MemberId R1 = new MemberId("r1");

    private final AtomicLong nanos = new AtomicLong();
    private final ForeignNodes nodes = new ForeignNodes(nanos::get);

    @Test
    void caller_isListedUntilItStopsOrJoins() {
        nodes.recordCall(R1);
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(30));
        assertThat(nodes.listCallers()).containsExactly(R1);
        nanos.incrementAndGet();
        assertThat(nodes.listCallers()).isEmpty();

        nodes.recordCall(R1);
        nodes.forgetCaller(R1);
        assertThat(nodes.listCallers()).isEmpty();
    }

    @Test
    void callers_areLimited() {
        for (int i = 0; i < 1_000; i++) nodes.recordCall(new MemberId("n" + i));

        assertThat(nodes.listCallers()).hasSize(100);
    }
}
