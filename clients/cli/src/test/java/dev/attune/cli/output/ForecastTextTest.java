package dev.attune.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.api.apply.VoteResponse;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.model.config.ChangeForecast;
import dev.attune.model.config.KeyStatus;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ForecastTextTest {
    @Test
    void warningsInADetail_getTheirCodes() {
        List<VoteResponse.Key> keys = Stream.of(
                        "@Value of shop.size",
                        KeyStatus.VARIABLE_UNSET + "HOST",
                        KeyStatus.CONDITION_FIXED + "Audit",
                        KeyStatus.NOT_VALIDATED,
                        ChangeForecast.REMOVED_BUT_READ)
                .map(detail -> new VoteResponse.Key("shop", "size", "live", detail, false, 1))
                .toList();

        assertThat(ForecastText.listWarnings(
                        new VoteResponse(VoteResponse.ACCEPTED, "", keys, null, null, null, null, null, null)))
                .extracting(CodedWarning::code)
                .containsExactly("variable-unset", "condition-fixed", "key-not-checked", "key-removed");
    }
}
