package dev.attune.model.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NewPlaceholdersTest {
    @ParameterizedTest
    @CsvSource({
        "routes[3].uri, ${SECRET:a}, false",
        "routes[0].uri, ${SECRET:http://b}, false",
        "size, /v2/${segment}, false",
        "nested, ${${A:b}}, false",
        "size, ${plain}/${unset:a}, false",
        "size, ${plain}/${plian}, true",
        "routes[0].order, ${SECRET:a}, true",
        "routes[0].uri, ^${SECRET:a}, true",
        "nested, ${${A:SECRET}}, true",
        "size, ${A:${SECRET}}, true",
        "size, ${A:$}{SECRET}, true",
        "store, ${sm://b}, true"
    })
    void placeholder_isNewOnlyIfItCanRevealAValue(String key, String value, boolean isNew) {
        Map<String, String> before =
                Map.of("routes[0].uri", "${SECRET:a}", "nested", "${${A:b}}", "store", "${sm://a}");

        assertThat(NewPlaceholders.find(
                        before.entrySet(),
                        Map.of(key, value).entrySet(),
                        List.of("SECRET", "plain")::contains,
                        "SECRET"::equals))
                .hasSize(isNew ? 1 : 0);
    }
}
