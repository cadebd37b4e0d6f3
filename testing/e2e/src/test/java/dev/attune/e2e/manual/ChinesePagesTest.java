package dev.attune.e2e.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Keeps the commands, files and output of each translated page equal to those of its English original. */
@Tag("static")
final class ChinesePagesTest {
    private static final Pattern ORIGINAL = Pattern.compile("\\[English]\\(([^)]+)\\).*model-translated");
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^```.*?^```$|^ {4}[^\n]+");

    static Stream<String> translations() throws IOException {
        return Page.all().stream().map(Page::name).filter(name -> name.startsWith("docs/zh/"));
    }

    @ParameterizedTest
    @MethodSource("translations")
    void codeBlocks_areThoseOfTheOriginal(String name) throws IOException {
        Path translation = Page.root().resolve(name);
        Matcher original = ORIGINAL.matcher(Files.readString(translation));
        assertThat(original.find())
                .as("%s links its original, and says that it is model-translated", name)
                .isTrue();

        assertThat(listCodeBlocks(translation))
                .as("code blocks of %s", name)
                .isNotEmpty()
                .containsExactlyElementsOf(listCodeBlocks(translation.resolveSibling(original.group(1))));
    }

    private static List<String> listCodeBlocks(Path page) throws IOException {
        return CODE_BLOCK
                .matcher(Files.readString(page))
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
