package dev.attune.model.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.model.config.InstanceSpec;
import dev.attune.model.wire.Decoder;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ClientFrameLimitsTest {
    @Test
    void subscriptionWithTooManyFileNames_isRefused() {
        ClientFrame frame = new ClientFrame.Subscribe(
                1, InstanceSpec.of("i", "prod", "a"), Collections.nCopies(10_001, "f"), 0, 0, true, null);

        assertThatThrownBy(() -> transfer(frame)).hasMessage("files: 10001 (expected: <= 10000)");
    }

    @Test
    void reportWithTooManyStates_isTruncated() {
        var states = Collections.nCopies(20_001, new ClientFrame.FileState("f", 1, true, ""));

        var report = (ClientFrame.Report) transfer(new ClientFrame.Report(1, states, List.of("key")));

        assertThat(report.files().size()).isEqualTo(20_000);
        assertThat(report.readKeys()).containsExactly("key");
    }

    private static ClientFrame transfer(ClientFrame frame) {
        return ClientFrameCodec.decode(new Decoder(ClientFrameCodec.encode(frame)));
    }
}
