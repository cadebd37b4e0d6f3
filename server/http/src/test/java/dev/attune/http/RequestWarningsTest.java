package dev.attune.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.api.warnings.CodedWarning;
import dev.attune.api.warnings.WarningCode;
import dev.attune.model.Bytes;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @ParameterizedTest
    @CsvSource({"NODE_UNREACHABLE, true", "NOT_CHECKED, false"})
    void onlyAnUnreachableNode_isRepeatedForEarlierClients(WarningCode code, boolean repeated) {
        var warnings = new RequestWarnings();
        Reply reply = warnings.addTo(warnings.collect(() -> {
            RequestWarnings.add(code, "node n3 did not respond");
            return Reply.empty(204);
        }));

        assertThat(reply.header(CodedWarning.HEADER).orElseThrow()).contains("node n3");
        assertThat(reply.header("Attune-Warning"))
                .isEqualTo(Optional.of("node n3 did not respond").filter(any -> repeated));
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
