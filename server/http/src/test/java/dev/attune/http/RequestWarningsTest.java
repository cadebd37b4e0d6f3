package dev.attune.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.api.warnings.CodedWarning;
import dev.attune.api.warnings.WarningCode;
import dev.attune.model.Bytes;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RequestWarningsTest {
    private static Optional<String> sendAfter(Runnable checks) {
        var warnings = new RequestWarnings();
        Reply reply = warnings.collect(() -> {
            checks.run();
            return Reply.empty(204);
        });
        return warnings.addTo(reply).header(CodedWarning.HEADER);
    }

    @Test
    void repeatedWarningWithAnyCharacters_arrivesOnceAndUnchanged() {
        String text = "订单 \"a\"\r\nSet-Cookie: 😀";
        String header = sendAfter(() -> {
                    RequestWarnings.add(WarningCode.NOT_CHECKED, text);
                    RequestWarnings.add(WarningCode.NOT_CHECKED, text);
                })
                .orElseThrow();

        assertThat(header).matches("[ -~]+");
        assertThat(Json.read(Bytes.utf8(header), CodedWarning[].class))
                .containsExactly(new CodedWarning("not-checked", text));
    }

    @Test
    void manyLongWarnings_fitAProxysBufferAndKeepEveryCode() {
        String header = sendAfter(() -> {
                    for (int i = 0; i < 500; i++) RequestWarnings.add(WarningCode.NOT_CHECKED, i + "订".repeat(2000));
                    RequestWarnings.add(WarningCode.OTHER, "the last");
                })
                .orElseThrow();

        assertThat(header).hasSizeLessThanOrEqualTo(3000).contains("not-checked", "are omitted", "the last");
    }

    @Test
    void warningsOfOtherWorkOnTheSameThread_areNotSent() {
        assertThat(sendAfter(() -> RequestWarnings.add(WarningCode.OTHER, "an earlier request")))
                .isPresent();
        RequestWarnings.add(WarningCode.OTHER, "a background task");

        assertThat(RequestWarnings.drain()).isEmpty();
        assertThat(sendAfter(() -> {})).isEmpty();
    }
}
