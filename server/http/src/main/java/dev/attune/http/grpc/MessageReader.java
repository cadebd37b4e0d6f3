package dev.attune.http.grpc;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * Splits the bytes of a call into messages, each with a compression flag and a four-byte length. A length above the
 * limit is refused before memory is allocated. Not thread-safe.
 */
final class MessageReader {
    private static final int PREFIX_LENGTH = 5;

    private final int bytesMax;
    private final IntConsumer reserve;
    private final byte[] prefix = new byte[PREFIX_LENGTH];
    private int prefixSize;
    private byte[] message = new byte[0];
    private int size;
    private boolean inMessage;

    /** @param reserve receives the length of each message before it is allocated, and throws to refuse it */
    MessageReader(int bytesMax, IntConsumer reserve) {
        this.reserve = reserve;
        this.bytesMax = bytesMax;
    }

    /** Consumes the next bytes, and passes on every message that they complete. */
    void read(byte[] bytes, Consumer<byte[]> onMessage) {
        int at = 0;
        while (at < bytes.length || (inMessage && size == message.length)) {
            if (inMessage) {
                int part = Math.min(message.length - size, bytes.length - at);
                System.arraycopy(bytes, at, message, size, part);
                size += part;
                at += part;
                if (size < message.length) return;
                inMessage = false;
                byte[] whole = message;
                message = new byte[0];
                onMessage.accept(whole);
            } else {
                int part = Math.min(PREFIX_LENGTH - prefixSize, bytes.length - at);
                System.arraycopy(bytes, at, prefix, prefixSize, part);
                prefixSize += part;
                at += part;
                if (prefixSize == PREFIX_LENGTH) begin();
            }
        }
    }

    private void begin() {
        prefixSize = 0;
        if (prefix[0] != 0)
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "message: compressed (expected: identity)");
        long length =
                (prefix[1] & 0xffL) << 24 | (prefix[2] & 0xffL) << 16 | (prefix[3] & 0xffL) << 8 | prefix[4] & 0xffL;
        if (length > bytesMax)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE, "message: " + length + " bytes (expected: <= " + bytesMax + ")");
        reserve.accept((int) length);
        message = new byte[(int) length];
        size = 0;
        inMessage = true;
    }

    /** Returns whether the bytes so far end at a message boundary. */
    boolean isWhole() {
        return !inMessage && prefixSize == 0;
    }
}
