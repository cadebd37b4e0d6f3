package dev.attune.cli.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;

final class CodePageOutputTest {
    private static final Charset GBK = Charset.forName("GBK");

    private final ByteArrayOutputStream console = new ByteArrayOutputStream();
    private final OutputStream output = new CodePageOutput(console, GBK);

    @Test
    void characterInSeveralWrites_arrivesInTheCodePage() throws IOException {
        for (byte each : "a=冬季".getBytes(UTF_8)) output.write(each);

        assertThat(console.toString(GBK)).isEqualTo("a=冬季");
    }

    @Test
    void ansiSequences_areDropped() throws IOException {
        output.write("\u001B[2A\r\u001B[Kfiles [1]".getBytes(UTF_8));

        assertThat(console.toString(GBK)).isEqualTo("\rfiles [1]");
    }
}
