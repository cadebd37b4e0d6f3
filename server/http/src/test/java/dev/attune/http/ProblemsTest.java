package dev.attune.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.ErrorCode;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ProblemsTest {
    @Test
    void queuedWrite_differsFromAnOverloadOnlyByItsHeader() {
        Reply queued = Problems.reply(new WriteQueuedException("Wait."));
        Reply overloaded = Problems.reply(ErrorCode.OVERLOADED, "Wait.");

        assertThat(queued.body()).isEqualTo(overloaded.body());
        assertThat(queued.headers()).containsAll(overloaded.headers()).contains(Map.entry("Attune-Queued", "true"));
        assertThat(overloaded.headers()).doesNotContain(Map.entry("Attune-Queued", "true"));
    }
}
