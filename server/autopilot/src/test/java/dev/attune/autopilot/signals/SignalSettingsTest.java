package dev.attune.autopilot.signals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.http.Json;
import org.junit.jupiter.api.Test;

final class SignalSettingsTest {
    @Test
    void expensivePatterns_areRefusedInARequest_butStoredOnesOpen() {
        var json = Json.object();
        var keep = json.putArray("keep");
        for (int i = 0; i < 64; i++) keep.add("m" + i + "{a=~\".{0,999}.{0,999}\"}");

        assertThatThrownBy(() -> SignalSettings.parseRequest(json)).hasMessageContaining("elements in total");
        assertThat(SignalSettings.of(json).selectors()).hasSize(64);
    }
}
