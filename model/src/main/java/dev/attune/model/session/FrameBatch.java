package dev.attune.model.session;

import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import java.util.function.Consumer;

/** Encodes and decodes a message, which is a sequence of length-prefixed frames. */
public final class FrameBatch {
    private FrameBatch() {}

    /** Appends one encoded frame to a message. */
    public static void append(Encoder message, byte[] frame) {
        message.bytes(frame);
    }

    /** Returns the prefix of a frame of this size, for a sender that writes the frame's parts itself. */
    public static byte[] toPrefix(int frameBytes) {
        return new Encoder(0).varint(frameBytes).toArray();
    }

    /** Hands each frame of a message to {@code frames}, in order; malformed lengths are refused before use. */
    public static void read(byte[] message, int offset, int length, Consumer<Decoder> frames) {
        Decoder in = new Decoder(message, offset, length);
        while (in.remaining() > 0) frames.accept(in.slice());
    }
}
