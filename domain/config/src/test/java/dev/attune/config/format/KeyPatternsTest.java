package dev.attune.config.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class KeyPatternsTest {
    @ParameterizedTest
    @CsvSource({
        "*, anything, true",
        "a*b*c, a.b.b.c, true",
        "a*c, a.c.c, true",
        "a*b*c, a.c.b, false",
        "ab*bc, abc, false",
        "plain, plainer, false",
        "routes, routes[0], true",
        "routes.*, routes[0].uri, true",
        "routes[*], routes, true",
        "routes[0], routes[1], false",
        "db.pool, db.pool.size, true",
        "db.pool.size, db.pool, false",
        "max-pool-size, maxPoolSize, true",
        "limits.eu, limits[eu], true",
        "db.*, *, false"
    })
    void pattern_selectsItsKeys(String pattern, String key, boolean covered) {
        KeyPatterns patterns = new KeyPatterns(List.of(pattern));

        assertThat(patterns.covers(key)).isEqualTo(covered);
    }

    @Test
    void manyWildcards_needNoBacktracking() {
        assertThat(new KeyPatterns(List.of("*a".repeat(60) + "b")).covers("a".repeat(2_000)))
                .isFalse();
    }

    @Test
    void keyThatMatchesAsARegularExpression_isCovered() {
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            String pattern = draw(random, "aB.-[]**");
            String key = draw(random, "aB.-[]");
            KeyPatterns patterns = new KeyPatterns(List.of(pattern));
            boolean expected = key.matches(Pattern.quote(pattern).replace("*", "\\E.*\\Q"));

            assertThat(patterns.covers(key) || !expected)
                    .as("seed 1: %s, %s", pattern, key)
                    .isTrue();
        }
    }

    private static String draw(Random random, String alphabet) {
        return random.ints(1 + random.nextInt(5), 0, alphabet.length())
                .mapToObj(at -> alphabet.substring(at, at + 1))
                .collect(Collectors.joining());
    }
}
