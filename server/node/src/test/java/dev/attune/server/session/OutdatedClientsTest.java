package dev.attune.server.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

final class OutdatedClientsTest {
    @Test
    void largeFleet_isListedWithinTheLimits() {
        OutdatedClients outdated = new OutdatedClients(Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));

        for (int token = 0; token < 100; token++)
            for (int host = 0; host < 100; host++) outdated.record("app" + token, "host" + host);

        assertThat(outdated.find(OutdatedClients.QUIET_MILLIS))
                .hasSize(OutdatedClients.TOKENS_MAX)
                .allSatisfy(each ->
                        assertThat(each.finding().toString()).contains("include host0, host1, host2, host3, host4."));
        assertThat(outdated.find(OutdatedClients.QUIET_MILLIS + 1)).isEmpty();
    }
}
