package dev.attune.cli.output;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** Converts UTF-8 to the code page of a Windows console, and drops ANSI sequences, which not every console interprets. Not thread-safe. */
final class CodePageOutput extends OutputStream {
    private static final Pattern ANSI_SEQUENCE = Pattern.compile("\u001B\\[[0-9;]*[A-Za-z]");

    private final CharsetDecoder decoder =
            StandardCharsets.UTF_8.newDecoder().onMalformedInput(CodingErrorAction.REPLACE);
    private final OutputStream console;
    private final Charset codePage;
    // The first bytes of a character whose rest has not been written yet.
    private ByteBuffer pending = ByteBuffer.allocate(0);

    CodePageOutput(OutputStream console, Charset codePage) {
        this.console = console;
        this.codePage = codePage;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        pending = ByteBuffer.allocate(pending.remaining() + length)
                .put(pending)
                .put(bytes, offset, length)
                .flip();
        CharBuffer text = CharBuffer.allocate(pending.remaining());
        decoder.decode(pending, text, false);
        console.write(ANSI_SEQUENCE.matcher(text.flip()).replaceAll("").getBytes(codePage));
    }
}
