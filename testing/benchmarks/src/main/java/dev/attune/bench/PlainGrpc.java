package dev.attune.bench;

import dev.attune.model.Bytes;
import dev.attune.model.wire.Encoder;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;

/** A minimal gRPC connection for generating load with short requests. Not thread-safe. */
final class PlainGrpc implements Closeable {
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RESET = 3;
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int WINDOW_UPDATE = 8;
    // The same flag acknowledges settings and pings.
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;

    /** How a connection begins; the window is wide enough for a million answers. */
    static final Bytes OPENING = Bytes.utf8("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n")
            .concat(frame(SETTINGS, 0, 0, Bytes.EMPTY))
            .concat(frame(
                    WINDOW_UPDATE,
                    0,
                    0,
                    Bytes.wrap(ByteBuffer.allocate(4).putInt(2_000_000_000).array())));

    private final Socket socket;
    private final DataInputStream in;
    // The first is left to the opening.
    private int stream = 1;

    /** @param opening {@link #OPENING}, and perhaps a call on stream 1 that stays open */
    PlainGrpc(InetSocketAddress address, Bytes opening) throws IOException {
        socket = new Socket(address.getAddress(), address.getPort());
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        send(opening);
    }

    /** A method with its one message. */
    record Call(Bytes headers, Bytes message) {
        static Call of(String path, Bytes message) {
            Encoder headers = new Encoder();
            for (String each : List.of(
                    ":method POST",
                    ":scheme http",
                    ":path " + path,
                    ":authority node",
                    "content-type application/grpc",
                    "te trailers")) {
                int space = each.indexOf(' ');
                headers.varint(0).text(each.substring(0, space)).text(each.substring(space + 1));
            }
            byte[] length =
                    ByteBuffer.allocate(5).put((byte) 0).putInt(message.size()).array();
            return new Call(Bytes.wrap(headers.toArray()), Bytes.wrap(length).concat(message));
        }

        /** @param last whether the caller sends no further message */
        Bytes on(int stream, boolean last) {
            return frame(HEADERS, END_HEADERS, stream, headers)
                    .concat(frame(DATA, last ? END_STREAM : 0, stream, message));
        }
    }

    /** A field of a protobuf message that holds a text or another message. */
    static Bytes field(int number, Bytes content) {
        return Bytes.wrap(new Encoder().varint(number << 3 | 2).bytes(content).toArray());
    }

    private static Bytes frame(int type, int flags, int stream, Bytes content) {
        return Bytes.wrap(ByteBuffer.allocate(9 + content.size())
                .putInt(content.size() << 8 | type)
                .put((byte) flags)
                .putInt(stream)
                .put(content.unsafeArray())
                .array());
    }

    void ask(Call call) throws IOException {
        stream += 2;
        send(call.on(stream, true));
    }

    /** How many bytes the answer has, which is read whole. */
    int answer() throws IOException {
        int bytes = 0;
        while (true) {
            int lengthAndType = in.readInt();
            int type = lengthAndType & 0xff;
            boolean ends = (in.readByte() & END_STREAM) != 0;
            boolean asked = in.readInt() == stream;
            byte[] content = in.readNBytes(lengthAndType >>> 8);
            if (!ends && type == PING) send(frame(PING, END_STREAM, 0, Bytes.wrap(content)));
            if (!ends && type == SETTINGS) send(frame(SETTINGS, END_STREAM, 0, Bytes.EMPTY));
            if (asked && type == DATA) bytes += content.length;
            if (asked && (ends || type == RESET)) return bytes;
        }
    }

    private void send(Bytes frames) throws IOException {
        socket.getOutputStream().write(frames.unsafeArray());
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
