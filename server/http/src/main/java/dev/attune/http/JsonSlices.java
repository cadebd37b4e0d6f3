package dev.attune.http;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import dev.attune.http.memory.SlicedWriter;
import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Iterator;

/** Encodes JSON one slice at a time, so that a large document with many escapes never exists as a whole. Not thread-safe. */
final class JsonSlices implements Iterator<Buffer> {
    private static final int PIECE_CHARACTERS = 16 << 10;

    private final ByteArrayOutputStream slice = new ByteArrayOutputStream();
    private final JsonParser tokens;
    private final JsonGenerator out;
    // How much of the current token is written, if it is a long string.
    private int written;

    JsonSlices(ObjectMapper mapper, Object value) {
        try (TokenBuffer buffer = new TokenBuffer(mapper, false)) {
            mapper.writeValue(buffer, value);
            tokens = buffer.asParserOnFirstToken();
            out = mapper.createGenerator(slice);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public boolean hasNext() {
        return tokens.hasCurrentToken();
    }

    @Override
    public Buffer next() {
        try {
            slice.reset();
            while (hasNext() && slice.size() < SlicedWriter.SLICE_BYTES) {
                if (tokens.hasToken(JsonToken.VALUE_STRING) && tokens.getTextLength() > PIECE_CHARACTERS)
                    writePiece(tokens.getText());
                else out.copyCurrentEvent(tokens);
                if (written == 0 && tokens.nextToken() == null) tokens.clearCurrentToken();
            }
            out.flush();
            return Buffer.buffer(slice.toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void writePiece(String text) throws IOException {
        if (written == 0) out.writeRawValue("\"");
        int end = Math.min(text.length(), written + PIECE_CHARACTERS);
        if (end < text.length() && Character.isHighSurrogate(text.charAt(end - 1))) end++;
        out.flush();
        slice.write(JsonStringEncoder.getInstance().quoteAsUTF8(text.substring(written, end)));
        written = end == text.length() ? 0 : end;
        if (written == 0) slice.write('"');
    }
}
