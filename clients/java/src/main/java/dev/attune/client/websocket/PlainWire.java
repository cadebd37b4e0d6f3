package dev.attune.client.websocket;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/** An unencrypted connection over a non-blocking channel. */
record PlainWire(SocketChannel channel) implements Wire {
    /** Limits each call, because the JDK copies all its bytes to a direct buffer, which it caches per thread. */
    private static final int AT_ONCE = 64 * 1024;

    @Override
    public int read(ByteBuffer into) throws IOException {
        int limit = into.limit();
        try {
            return channel.read(into.limit(Math.min(limit, into.position() + AT_ONCE)));
        } finally {
            into.limit(limit);
        }
    }

    @Override
    public boolean write(ByteBuffer from) throws IOException {
        int limit = from.limit();
        try {
            while (from.position() < limit) {
                channel.write(from.limit(Math.min(limit, from.position() + AT_ONCE)));
                if (from.hasRemaining()) return false;
            }
            return true;
        } finally {
            from.limit(limit);
        }
    }
}
