package dev.attune.e2e.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.api.warnings.WarningCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("static")
class WarningCodesTest {
    @Test
    void reference_hasOneRowForEachCode() throws IOException {
        String page = Files.readString(Path.of("../../docs/reference/warnings.md"));

        assertThat(Pattern.compile("(?m)^\\| `([a-z-]+)` \\|")
                        .matcher(page)
                        .results()
                        .map(row -> row.group(1)))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(WarningCode.values()).map(WarningCode::word).toList());
    }
}
