package dev.attune.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.format.ParseMeter;
import dev.attune.model.kv.KeyValue;
import org.junit.jupiter.api.Test;

/** Lists that many requests can hold at the same time are counted. */
final class ConcurrentListMemoryTest extends SharedNodeFixture {
    @Test
    void largeListOfKillSwitches_countsWhileItIsHeld() throws Exception {
        for (int i = 0; i < 200; i++)
            call("PUT", "/api/v1/envs/e/apps/a" + i + "/tune/kill-switch?message=" + "x".repeat(480), "");
        RecordingMemory memory = new RecordingMemory();
        ParseMeter.install(memory);
        try {
            assertThat(call("GET", "/api/v1/tune/kill-switch", "").statusCode()).isEqualTo(200);
        } finally {
            ParseMeter.uninstall(memory);
        }
        assertThat(memory.retained.get(KeyValue.class)).isGreaterThan(200 * 480);
    }
}
