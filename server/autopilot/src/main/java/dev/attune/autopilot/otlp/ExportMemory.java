package dev.attune.autopilot.otlp;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import dev.attune.http.memory.Reservation;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.io.IOException;
import java.util.Map;

/**
 * Reserves and limits the memory for one decoded export. The size of the body does not limit it: an empty data point takes two bytes, and every
 * measurement repeats its name and labels. Not thread-safe.
 */
final class ExportMemory {
    private static final int MESSAGE_BYTES = 72;
    private static final int NUMBER_BYTES = 16;
    private static final int MEASUREMENT_BYTES = 160;
    private static final int LABEL_BYTES = 40;
    // A follower copies the text when it forwards a measurement.
    private static final int CHARACTER_BYTES = 3;
    private static final int STEP_BYTES = 8 << 10;
    private static final int DEPTH_MAX = 100;

    private final long limit;
    private final Reservation held;
    private long used;
    private long measurementBytes;

    ExportMemory(long limit, Reservation held) {
        this.held = held;
        this.limit = limit;
    }

    /** Counts a JSON body before it is decoded. */
    void countJson(byte[] body) {
        for (byte each : body) {
            if (each == '{') count(MESSAGE_BYTES);
            else if (each == ',') count(NUMBER_BYTES);
        }
    }

    /** Counts the known fields of a protobuf body before it is decoded. */
    void countProtobuf(byte[] body, Descriptor type) throws IOException {
        countMessage(CodedInputStream.newInstance(body), type, 0);
    }

    private void countMessage(CodedInputStream in, Descriptor type, int depth) throws IOException {
        if (depth > DEPTH_MAX) throw new IOException("nested too deeply");
        count(MESSAGE_BYTES);
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            int start = in.getTotalBytesRead();
            if (field != null
                    && field.getType() == FieldDescriptor.Type.MESSAGE
                    && WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                int outer = in.pushLimit(in.readRawVarint32());
                countMessage(in, field.getMessageType(), depth + 1);
                in.popLimit(outer);
            } else if (in.skipField(tag) && field != null && field.isRepeated()) {
                // A packed varint may take one byte.
                count(
                        field.getType() == FieldDescriptor.Type.UINT64
                                ? (long) NUMBER_BYTES * (in.getTotalBytesRead() - start)
                                : MESSAGE_BYTES);
            }
        }
    }

    /** Counts a measurement before it is created. */
    void countMeasurement(String name, Map<String, String> labels) {
        long characters = name.length();
        for (Map.Entry<String, String> each : labels.entrySet())
            characters += each.getKey().length() + each.getValue().length();
        long bytes = MEASUREMENT_BYTES + (long) LABEL_BYTES * labels.size() + CHARACTER_BYTES * characters;
        measurementBytes += bytes;
        count(bytes);
    }

    /** Releases the memory of the protobuf message, and keeps that of the measurements and log lines. */
    void retainOnly(ParsedExport received) {
        held.resize(Math.max(measurementBytes, received.bytes()));
    }

    /** Fails with {@code TOO_LARGE} above the limit, and with {@code OVERLOADED} if other exports fill the pool. */
    void count(long bytes) {
        used += bytes;
        if (used > limit)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE,
                    "body: takes more than " + limit
                            + " bytes when decoded, this node's limit for one export (derived from ATTUNE_HEAP). Send smaller batches.");
        if (used > held.bytes()) held.require(used + STEP_BYTES);
    }
}
