package dev.attune.e2e.manual;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ExpectedOutputTest {
    private static final String PAGE = """
            Text.

                attune list

            More text.

                attune put a
                attune history a

            ```text
            released a as release 1 at revision 5
            1   current  40   2026-12-30 13:22:49  456eccaedecc
            host-… rejected it
            ```
            """;
    private static final String ACTUAL = """
            released a as release 1 at revision 17
            warning: not shown
            1  current  7  2031-01-02 03:04:05  0123456789ab
            host-77 rejected it
            """;

    private final ExpectedOutput expected = Page.read("", PAGE).outputs().get(0);

    @Test
    void output_belongsToTheBlockAboveIt() {
        assertThat(expected.firstCommand()).isEqualTo(1);
        assertThat(expected.lastCommand()).isEqualTo(2);
    }

    @Test
    void otherTimesIdsAndRevisions_match() {
        assertThat(expected.findMissingLine(ACTUAL)).isEmpty();
    }

    @Test
    void otherWordsNumbersOrOrder_doNotMatch() {
        assertThat(expected.findMissingLine(ACTUAL.replace("release 1", "release 2")))
                .contains("released a as release 1 at revision 5");
        assertThat(expected.findMissingLine(ACTUAL.replace("current", "aborted")))
                .isPresent();
        assertThat(expected.findMissingLine("host-77 rejected it\n" + ACTUAL.replace("host-77", "nobody")))
                .contains("host-… rejected it");
    }
}
