package dev.attune.e2e.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keeps the commands and settings of the Chinese page equal to the English ones. */
@Tag("static")
final class ChineseReadmeTest {
    private static final String CHINESE = "README.zh-CN.md";
    private static final Pattern FENCED = Pattern.compile("(?s)```(?:sh|properties)\n(.*?)```");
    private static final Pattern COORDINATES = Pattern.compile("`(dev\\.attune:[^`]+)`");

    @Test
    void quickStart_isComplete() throws IOException {
        assertThat(listCode(CHINESE)).containsSubsequence(listCode("README.md"));
    }

    @Test
    void everyLineOfCode_isOnAnEnglishPage() throws IOException {
        List<String> english = listCode("README.md");
        for (String page : List.of("clients", "apollo", "nacos"))
            english.addAll(listCode("docs/migrate/" + page + ".md"));

        assertThat(listCode(CHINESE)).isNotEmpty().isSubsetOf(english);
    }

    private static List<String> listCode(String page) throws IOException {
        List<String> lines = new ArrayList<>(Page.named(page).commands());
        String text = Files.readString(Page.root().resolve(page));
        for (Pattern each : List.of(FENCED, COORDINATES))
            each.matcher(text).results().forEach(match -> match.group(1).lines().forEach(lines::add));
        lines.replaceAll(line -> line.replaceFirst(" +#.*", ""));
        return lines;
    }
}
