package dev.attune.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.cli.output.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CliTrainingTest {
    /** A command that ends early leaves its later classes out of the cache. */
    @Test
    void everyCommand_runsToItsEnd(@TempDir Path folder) throws IOException {
        var output = new ByteArrayOutputStream();
        var stream = new PrintStream(output, true, UTF_8);

        var codes = CliTraining.run(folder, new Terminal(InputStream.nullInputStream(), stream, stream, false));

        assertThat(codes).as(output.toString(UTF_8)).containsOnly(0);
        assertThat(output.toString(UTF_8)).contains("Plan: 1 changed", "Released");
    }
}
