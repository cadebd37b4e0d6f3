package dev.attune.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class MarkdownTest {
    @Test
    void text_cannotLeaveItsCode() {
        assertThat(Markdown.inline("@all <b>\n\n/merge")).isEqualTo("`@all <b>\\n\\n/merge`");
        assertThat(Markdown.inline("``a`")).isEqualTo("``` ``a` ```");
        assertThat(Markdown.block("diff", "```\n/merge\n")).isEqualTo(" ````diff\n ```\n /merge\n ````\n");
    }
}
