package dev.attune.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class OutageLogTest {
    private static final long SECOND = 1_000_000_000;

    private final List<String> lines = new ArrayList<>();
    private final OutageLog log = new OutageLog((level, text) -> lines.add(level + " " + text));

    @Test
    void failovers_areNotLogged() {
        for (int second = 0; second < 60; second++) {
            if (second % 5 == 0) log.recordContact("n1", second * SECOND);
            else log.recordOutage("closed", false, second * SECOND);
        }
        assertThat(lines).isEmpty();
    }

    @Test
    void eachOutage_isLoggedOnce_andSoAreARefusedTokenAndTheRecovery() {
        for (int second = 0; second < 90; second++) {
            if (second / 10 == 6) log.recordContact("n2", second * SECOND);
            else log.recordOutage("reason " + second, second / 10 == 3, second * SECOND);
        }
        assertThat(lines)
                .containsExactly(
                        "WARNING no updates from Attune (reason 5); retrying",
                        "WARNING no updates from Attune (reason 30); retrying",
                        "INFO updates from Attune resumed after 60 s (connected to n2)",
                        "WARNING no updates from Attune (reason 75); retrying");
    }
}
