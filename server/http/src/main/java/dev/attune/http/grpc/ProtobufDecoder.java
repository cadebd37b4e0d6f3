package dev.attune.http.grpc;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.WireFormat;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.io.IOException;
import java.util.function.LongConsumer;

/**
 * Decodes a client's protobuf message in limited memory. The length of a message is no such limit: an empty nested message takes two
 * bytes. Unknown fields are discarded.
 */
public final class ProtobufDecoder {
    // The largest permitted transaction has about 66,000.
    private static final int ELEMENTS_MAX = 100_000;
    private static final int UNCOUNTED_ELEMENTS_MAX = 1_000;
    private static final long ELEMENT_BYTES = 160;
    private static final int DEPTH_MAX = 100;
    private static final byte[] EMPTY = {};

    private ProtobufDecoder() {}

    /**
     * Returns the message, or fails with {@code INVALID_ARGUMENT} or {@code TOO_LARGE}.
     *
     * @param reserve receives the memory for the message's objects before they are allocated, and throws to refuse them
     */
    public static <Q extends Message> Q decode(Parser<Q> parser, byte[] bytes, LongConsumer reserve) {
        return decode(parser, bytes, ELEMENTS_MAX, reserve);
    }

    private static <Q extends Message> Q decode(Parser<Q> parser, byte[] bytes, int elementsMax, LongConsumer reserve) {
        try {
            int elements = countElements(
                    CodedInputStream.newInstance(bytes), parser.parseFrom(EMPTY).getDescriptorForType(), 0);
            if (elements > elementsMax)
                throw new AttuneException(ErrorCode.TOO_LARGE, "message: more than " + elementsMax + " elements");
            reserve.accept(elements * ELEMENT_BYTES);
            return DiscardUnknownFieldsParser.wrap(parser).parseFrom(bytes);
        } catch (IOException e) {
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "message: malformed", e);
        }
    }

    /** Decodes a message that must have so few elements that they need no reservation. */
    static <Q extends Message> Q decodeSmall(Parser<Q> parser, byte[] bytes) {
        return decode(parser, bytes, UNCOUNTED_ELEMENTS_MAX, uncounted -> {});
    }

    /** Counts a message, its nested messages and the entries of its repeated fields. */
    private static int countElements(CodedInputStream in, Descriptor type, int depth) throws IOException {
        if (depth > DEPTH_MAX)
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT, "message: nested more than " + DEPTH_MAX + " levels deep");
        int elements = 1;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            int start = in.getTotalBytesRead();
            if (field != null
                    && field.getType() == FieldDescriptor.Type.MESSAGE
                    && WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                int outer = in.pushLimit(in.readRawVarint32());
                elements += countElements(in, field.getMessageType(), depth + 1);
                in.popLimit(outer);
            } else if (in.skipField(tag) && field != null && field.isRepeated()) {
                // A packed number may take one byte.
                elements += field.isPackable() ? in.getTotalBytesRead() - start : 1;
            }
        }
        return elements;
    }
}
