package dev.attune.e2e.overload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.format.ParseMeter;
import dev.attune.facades.PropertiesText;
import dev.attune.facades.SharedReplies;
import dev.attune.http.Reply;
import dev.attune.http.memory.MemoryShare;
import dev.attune.server.state.DocumentMemory;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class SharedRepliesTest {
    @Test
    void expandedText_isCountedWhileTheResponseIsBuilt() {
        MemoryShare share = new MemoryShare("documents", () -> 1L << 30);
        DocumentMemory memory = new DocumentMemory(share, () -> false);
        ParseMeter.install(memory);
        try {
            new SharedReplies().get(List.of(), List.of(), () -> {
                String text = PropertiesText.of(Map.of("key", "x".repeat(1_000_000)));
                assertThat(share.used()).isGreaterThan(text.length());
                return Reply.json(200, text);
            });
        } finally {
            ParseMeter.uninstall(memory);
        }
    }
}
