package dev.attune.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.services.base.audit.WriteLog;
import java.time.Instant;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LogFormatTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void linesThatAreWrittenTogether_lookLikeSingleOnes(boolean json) {
        LogFormat format = new LogFormat(json);
        List<String> messages = List.of("event=a author=x\nevent=forged {0}", "event=b url=https://ada:hunter2@host");
        LogRecord together = toRecord("{0}");
        together.setParameters(new Object[] {new WriteLog.Lines(messages)});

        assertThat(format.format(together))
                .isEqualTo(format.format(toRecord(messages.get(0))) + format.format(toRecord(messages.get(1))))
                .hasLineCount(2)
                .doesNotContain("hunter2");
    }

    private static LogRecord toRecord(String message) {
        LogRecord record = new LogRecord(Level.INFO, message);
        record.setInstant(Instant.EPOCH);
        return record;
    }
}
