package dev.attune.autopilot.otlp;

import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.zip.GZIPInputStream;

/** Decodes the content encoding of a request body, and stops as soon as the result exceeds a size limit. */
final class GzipDecoder {
    private GzipDecoder() {}

    /**
     * Returns the decoded size of a body, without retaining its content.
     *
     * @param encoding the content encoding: none, {@code identity} or {@code gzip}
     * @param bytesMax the maximum decoded size
     */
    static int measure(Bytes body, String encoding, int bytesMax) {
        if (encoding.isEmpty() || encoding.equalsIgnoreCase("identity")) return body.size();
        if (!encoding.equalsIgnoreCase("gzip"))
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT, "Content-Encoding: not understood (expected: gzip or none)");
        try (GZIPInputStream in = open(body)) {
            long size = in.skip(bytesMax + 1L);
            if (size > bytesMax)
                throw new AttuneException(ErrorCode.TOO_LARGE, "body: inflates to more than " + bytesMax + " bytes");
            return (int) size;
        } catch (IOException e) {
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "body: not valid gzip", e);
        }
    }

    /** @param size the result of {@link #measure}, which has validated the body */
    static byte[] decode(Bytes body, String encoding, int size) {
        if (!encoding.equalsIgnoreCase("gzip")) return body.unsafeArray();
        try (DataInputStream in = new DataInputStream(open(body))) {
            byte[] plain = new byte[size];
            in.readFully(plain);
            return plain;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static GZIPInputStream open(Bytes body) throws IOException {
        return new GZIPInputStream(new ByteArrayInputStream(body.unsafeArray()));
    }
}
