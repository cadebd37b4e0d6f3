package dev.attune.signals.series;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.attune.model.text.RegexSize;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class RegexSizeTest {
    @Test
    void estimate_isAtLeastHalfOfTheCompiledSize() {
        String[] parts =
                "a . ( ( ) ) ) (?: (?i) | * ? {9} {9} {2,12} {7,} [ ] [)] []] [[:alpha:])] ^ \\) \\( \\Q \\E \\x{41}"
                        .split(" ", -1);
        Random random = new Random(1);
        int valid = 0;
        for (int i = 0; i < 50_000; i++) {
            String pattern = random.ints(1 + random.nextInt(12), 0, parts.length)
                    .mapToObj(n -> parts[n])
                    .collect(Collectors.joining());
            long estimate = RegexSize.estimate(pattern);
            try {
                assertThat((long) Pattern.compile(pattern).programSize())
                        .as(pattern)
                        .isLessThanOrEqualTo(2 * estimate + 4);
                valid++;
            } catch (PatternSyntaxException expected) {
                // Most random patterns are invalid.
            }
        }
        assertThat(valid).isGreaterThan(5_000);
    }

    @Test
    void selectorWithNestedRepetitions_isRefused() {
        assertThatThrownBy(() -> Selector.parse("m{uri=~\"((a{1000}){1000}){100}\"}"))
                .hasMessageContaining("too many repetitions");
    }

    @Test
    void patternThatWouldCompileForever_isRefused() {
        for (String each : List.of("(?i)\\x{1c80}", "(?si:[\\x80-\\x{00ffff}])", "(?i)[a-订]")) {
            assertThat(RegexSize.estimate(each)).as(each).isEqualTo(Integer.MAX_VALUE);
            assertThatThrownBy(() -> Selector.parse("m{a=~'" + each.replace("\\", "\\\\") + "'}"))
                    .hasMessageContaining("U+1C80");
        }
        assertThat(List.of("[a-订]", "(?i)order-订", "(?i)[a-z\\x{4e00}-\\x{9fa5}]\\pL"))
                .noneMatch(RegexSize::compilesEndlessly);
    }
}
