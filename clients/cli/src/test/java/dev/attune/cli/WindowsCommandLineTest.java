package dev.attune.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class WindowsCommandLineTest {
    @Test
    void quotes_groupWordsAndCanBeEmpty() {
        assertThat(WindowsCommandLine.split(" set\t\"冬季 促销\" -m=\"a b\"c \"\" * 'x "))
                .containsExactly("set", "冬季 促销", "-m=a bc", "", "*", "'x");
        assertThat(WindowsCommandLine.split(" ")).isEmpty();
        assertThat(WindowsCommandLine.split("\"not closed")).containsExactly("not closed");
    }

    @Test
    void backslashes_escapeOnlyBeforeAQuote() {
        assertThat(WindowsCommandLine.split("\\\\host\\a\\ \"C:\\a b\\\\\" {\\\"a\\\":1} a\\\\\\\"b"))
                .containsExactly("\\\\host\\a\\", "C:\\a b\\", "{\"a\":1}", "a\\\"b");
    }

    @Test
    void singleQuotes_areNoticedOnlyAtTheStartOfAWord() {
        assertThat(WindowsCommandLine.hasSingleQuotes("put a --text 'b=1'")).isTrue();
        assertThat(WindowsCommandLine.hasSingleQuotes("set a it's \"'b'\" -m \"the 'c' key\""))
                .isFalse();
    }

    @Test
    void doubledQuoteInsideQuotes_isAQuote() {
        assertThat(WindowsCommandLine.split("\"say \"\"a b\"\"\" c")).containsExactly("say \"a b\"", "c");
    }
}
