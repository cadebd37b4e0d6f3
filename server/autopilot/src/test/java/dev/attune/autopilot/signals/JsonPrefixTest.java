package dev.attune.autopilot.signals;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.http.Json;
import org.junit.jupiter.api.Test;

final class JsonPrefixTest {
    @Test
    void everyPrefix_equalsTheStartOfTheWholeText() {
        var value = Json.object().put("a\n", "\1".repeat(30)).put("long", "x".repeat(300));
        value.putArray("list").add(1).add(true).addObject().putArray("empty");
        String whole = value.toString();

        for (int length = 0; length <= whole.length(); length++)
            assertThat(JsonPrefix.write(value, length)).isEqualTo(whole.substring(0, length));
    }

    @Test
    void largeStructuredLine_isNotWrittenAsAWhole() {
        var value = Json.object();
        for (int i = 0; i < 10; i++) value.putArray("k" + i).add("\1".repeat(100_000));

        assertThat(LogObject.text(value).length()).isLessThan(20_000);
    }
}
