package dev.attune.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;

final class LibraryWarningsTest {
    private static final String REPLICATOR = "com.alipay.sofa.jraft.core.Replicator";

    private final LibraryWarnings filter = new LibraryWarnings();

    private boolean shown(Level level, String logger, int second, String message) {
        LogRecord record = new LogRecord(level, message);
        record.setLoggerName(logger);
        record.setInstant(Instant.EPOCH.plusSeconds(second));
        return filter.isLoggable(record);
    }

    private boolean warned(int second, String message) {
        return shown(Level.WARNING, REPLICATOR, second, message);
    }

    @Test
    void repeatedWarnings_areShownOnceAMinute() {
        assertThat(warned(0, "Fail to issue RPC to n3:1, consecutiveErrorTimes=1"))
                .isTrue();
        assertThat(warned(1, "Fail to issue RPC to n3:1, consecutiveErrorTimes=11"))
                .isFalse();
        assertThat(warned(2, "Fail to issue RPC to n2:1, consecutiveErrorTimes=1"))
                .isTrue();
        assertThat(warned(60, "Fail to issue RPC to n3:1, consecutiveErrorTimes=601"))
                .isTrue();
        assertThat(warned(61, "Fail to issue RPC to n3:1, consecutiveErrorTimes=611"))
                .isFalse();
    }

    @Test
    void errorsAndEverybodyElsesWarnings_areAlwaysShown() {
        for (int second = 0; second < 3; second++) {
            assertThat(shown(Level.SEVERE, REPLICATOR, second, "fatal")).isTrue();
            assertThat(shown(Level.WARNING, "dev.attune.server.membership.HashCheck", second, "again"))
                    .isTrue();
        }
    }

    @Test
    void electionMessages_areHidden() {
        assertThat(warned(0, "Node <attune/n1:1> received invalid RequestVoteResponse from n2:1, term=2"))
                .isFalse();
        assertThat(warned(0, "Node <attune/n1:1> steps down when alive nodes don't satisfy quorum, term=4"))
                .isTrue();
        assertThat(warned(0, "Node <attune/n3:1> can't do preVote as it is not in conf <ConfigurationEntry>."))
                .isFalse();
        assertThat(warned(0, "Node <attune/n1:1> ignore PreVoteRequest from n3:1 as it is not in conf <x>."))
                .isFalse();
    }
}
