package dev.attune.client.websocket;

import java.nio.ByteBuffer;

/** The WebSocket frame format, and the encoding of client frames. */
final class Frames {
    static final int CONTINUATION = 0;
    static final int TEXT = 1;
    static final int BINARY = 2;
    static final int CLOSE = 8;
    static final int PING = 9;
    static final int PONG = 10;

    /** The FIN bit of the first byte, which marks the last frame of a message. */
    static final int LAST = 0x80;

    /** The MASK bit of the second byte. */
    static final int MASKED = 0x80;

    static final int SIZE_IN_TWO_BYTES = 126;
    static final int SIZE_IN_EIGHT_BYTES = 127;

    private static final int HEAD_BYTES_MAX = 14;

    private Frames() {}

    /** Encodes a whole message as one masked frame. The buffer is flipped for reading. */
    static ByteBuffer masked(int kind, ByteBuffer content, int mask) {
        int size = content.remaining();
        ByteBuffer frame = ByteBuffer.allocate(HEAD_BYTES_MAX + size).put((byte) (LAST | kind));
        if (size < SIZE_IN_TWO_BYTES) frame.put((byte) (MASKED | size));
        else if (size <= 0xffff) frame.put((byte) (MASKED | SIZE_IN_TWO_BYTES)).putShort((short) size);
        else frame.put((byte) (MASKED | SIZE_IN_EIGHT_BYTES)).putLong(size);
        frame.putInt(mask);
        long twice = ((long) mask << Integer.SIZE) | Integer.toUnsignedLong(mask);
        while (content.remaining() >= Long.BYTES) frame.putLong(content.getLong() ^ twice);
        for (int shift = Long.SIZE - Byte.SIZE; content.hasRemaining(); shift -= Byte.SIZE)
            frame.put((byte) (content.get() ^ (twice >>> shift)));
        return frame.flip();
    }
}
