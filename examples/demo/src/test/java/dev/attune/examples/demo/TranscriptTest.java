package dev.attune.examples.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;

final class TranscriptTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final Transcript transcript = new Transcript(new PrintStream(printed, true, UTF_8), false);

    @Test
    void longCommand_isQuotedAndContinued() {
        transcript.printCommand("attune", "x".repeat(80), "-m", "Ann's sale");

        assertThat(printed.toString(UTF_8).lines())
                .containsExactly("$ attune " + "x".repeat(80) + " -m \\", "    'Ann'\\''s sale'");
    }

    @Test
    void longOutput_isWrappedAndKeepsItsColumns() {
        transcript.printOutput("  a   b\n" + "x".repeat(98) + " end\n");

        assertThat(printed.toString(UTF_8).lines()).containsExactly("  a   b", "x".repeat(98), "    end");
    }
}
