package dev.attune.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.format.Dotenv;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.api.Test;

final class DotenvLineTest {
    @Test
    void value_isInSingleQuotes_unlessItHoldsOne() {
        assertThat(DotenvLine.of("A", "pa$$ \"word\"")).isEqualTo("A='pa$$ \"word\"'\n");
        assertThat(DotenvLine.of("A", "it's")).isEqualTo("A=\"it's\"\n");
        assertThat(DotenvLine.isPortable("it's")).isTrue();
        assertThat(DotenvLine.isPortable("it's $5")).isFalse();
        assertThat(DotenvLine.isPortable("C:\\")).isFalse();
    }

    @Property(seed = "4711")
    void anyValue_isReadBackByOurOwnImport(
            @ForAll @StringLength(max = 12) @Chars({'a', ' ', '\'', '"', '\\', '$', '`', '#', '\n', '=', 'ü'})
                    String value) {
        assertThat(Dotenv.parse(DotenvLine.of("A", value) + "B=1\n")).isEqualTo(Map.of("A", value, "B", "1"));
    }
}
