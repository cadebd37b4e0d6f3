package dev.attune.client.websocket;

import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Decodes the bytes from a server into messages. It allocates memory as bytes arrive, and not for the length that a
 * frame declares. Not thread-safe.
 */
final class FrameReader {
    private static final int BYTES_AT_FIRST = 4 * 1024;
    private static final int BYTES_KEPT_MAX = 512 * 1024;
    private static final int CONTROL_BYTES_MAX = 125;
    private static final int CLOSED_WITHOUT_STATUS = 1005;

    private final int messageBytesMax;
    // Holds, up to its position, the bytes that were received but not yet delivered.
    private ByteBuffer arrived = ByteBuffer.allocate(BYTES_AT_FIRST);
    // The fragments received so far of a fragmented message.
    private ByteBuffer pieces = ByteBuffer.allocate(0);
    private boolean inPieces;

    /** Receives messages. Their bytes are valid only during the call. */
    interface Sink {
        void message(byte[] bytes, int offset, int length);

        void ping(ByteBuffer content);

        /** Handles the server's Close frame. */
        void closing(String reason);
    }

    FrameReader(int messageBytesMax) {
        this.messageBytesMax = messageBytesMax;
    }

    /** Returns the buffer to read into, which always has free space. */
    ByteBuffer room() {
        if (!arrived.hasRemaining()) arrived = grown(arrived, 1);
        return arrived;
    }

    private static ByteBuffer grown(ByteBuffer buffer, int room) {
        if (buffer.remaining() >= room) return buffer;
        return ByteBuffer.allocate(Math.max(buffer.position() + room, 2 * buffer.capacity()))
                .put(buffer.flip());
    }

    /** Delivers all complete frames. */
    void handOn(Sink sink) throws ProtocolException {
        int done = 0;
        for (int next = frame(done, sink); next > done; next = frame(done, sink)) done = next;
        if (done == 0) return;
        arrived.flip().position(done);
        if (arrived.capacity() > BYTES_KEPT_MAX && arrived.remaining() < BYTES_AT_FIRST)
            arrived = ByteBuffer.allocate(BYTES_AT_FIRST).put(arrived);
        else arrived.compact();
    }

    /** Handles the frame at {@code start} and returns its end offset, or {@code start} if it is incomplete. */
    private int frame(int start, Sink sink) throws ProtocolException {
        int present = arrived.position() - start;
        if (present < 2) return start;
        int first = arrived.get(start) & 0xff;
        int second = arrived.get(start + 1) & 0xff;
        int head = second == Frames.SIZE_IN_EIGHT_BYTES ? 10 : second == Frames.SIZE_IN_TWO_BYTES ? 4 : 2;
        if (present < head) return start;
        long size = head == 10 ? arrived.getLong(start + 2) : head == 4 ? arrived.getChar(start + 2) : second;
        if ((second & Frames.MASKED) != 0)
            throw new ProtocolException("frame: masked (expected: plain, from a server)");
        int kind = first & ~Frames.LAST;
        boolean last = first != kind;
        check(kind, last, size);
        if (present - head < size) return start;
        take(kind, last, start + head, (int) size, sink);
        return start + head + (int) size;
    }

    private void check(int kind, boolean last, long size) throws ProtocolException {
        switch (kind) {
            case Frames.BINARY, Frames.CONTINUATION -> {
                if (inPieces != (kind == Frames.CONTINUATION))
                    throw new ProtocolException("frame: out of its message's order");
                if (size < 0 || size > messageBytesMax - pieces.position())
                    throw new ProtocolException("message: more than " + messageBytesMax + " bytes");
            }
            case Frames.CLOSE, Frames.PING, Frames.PONG -> {
                if (!last || size < 0 || size > CONTROL_BYTES_MAX)
                    throw new ProtocolException("control frame: in pieces, or over " + CONTROL_BYTES_MAX + " bytes");
            }
            case Frames.TEXT -> throw new ProtocolException("text message (expected: binary)");
            default -> throw new ProtocolException("frame: of the unknown kind " + kind);
        }
    }

    private void take(int kind, boolean last, int offset, int size, Sink sink) {
        byte[] bytes = arrived.array();
        if (kind == Frames.BINARY && last) {
            sink.message(bytes, offset, size);
        } else if (kind == Frames.BINARY || kind == Frames.CONTINUATION) {
            ByteBuffer all = grown(pieces, size).put(bytes, offset, size);
            inPieces = !last;
            pieces = last ? ByteBuffer.allocate(0) : all;
            if (last) sink.message(all.array(), all.arrayOffset(), all.position());
        } else if (kind == Frames.PING) {
            sink.ping(ByteBuffer.wrap(bytes, offset, size));
        } else if (kind == Frames.CLOSE) {
            int status = size < 2 ? CLOSED_WITHOUT_STATUS : arrived.getChar(offset);
            String why = size <= 2 ? "" : ": " + new String(bytes, offset + 2, size - 2, StandardCharsets.UTF_8);
            sink.closing("closed with " + status + why);
        }
    }
}
