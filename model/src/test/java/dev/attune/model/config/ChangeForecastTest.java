package dev.attune.model.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.config.ChangeForecast.Entry;
import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.RolloutCodec;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChangeForecastTest {
    private static final Answer ACCEPTED = new Answer(Answer.Kind.ACCEPTED, 1, 1, "");
    private static final Entry LIVE = Entry.of(new KeyStatus("a", KeyStatus.Effect.LIVE), false);
    private static final Entry UNCHECKED =
            new Entry(new KeyStatus("b", KeyStatus.Effect.UNKNOWN, "unsafe"), ChangeForecast.Warning.UNCHECKED);

    @Test
    void longForecast_keepsItsWarnings_onTheWire() {
        List<Entry> entries = new ArrayList<>(Collections.nCopies(ChangeForecast.ENTRIES_MAX, LIVE));
        entries.add(UNCHECKED);
        ChangeForecast forecast = ChangeForecast.of(entries);

        assertThat(forecast.entries()).startsWith(UNCHECKED);
        assertThat(forecast.omitted()).isEqualTo(1);
        for (Answer sent : List.of(ACCEPTED, ACCEPTED.withForecast(forecast)))
            assertThat(RolloutCodec.readAnswer(
                            new Decoder(RolloutCodec.write(new Encoder(), sent).toBytes())))
                    .isEqualTo(sent);
    }
}
