package dev.attune.http;

import com.google.protobuf.Any;
import com.google.protobuf.CodedOutputStream;
import dev.attune.model.ErrorCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/** Encodes failures as {@code google.rpc.Status}, the error message of protocols that are built on protobuf. */
public final class RpcStatus {
    private static final int CODE_FIELD = 1;
    private static final int MESSAGE_FIELD = 2;
    private static final int DETAILS_FIELD = 3;

    private RpcStatus() {}

    /**
     * Returns the gRPC status code. An unknown outcome is UNKNOWN and never UNAVAILABLE, which clients retry
     * automatically.
     */
    public static int number(ErrorCode code) {
        return switch (code) {
            case OUTCOME_UNKNOWN -> 2;
            case INVALID_ARGUMENT -> 3;
            case DEADLINE_EXCEEDED -> 4;
            case NOT_FOUND, LEASE_NOT_FOUND -> 5;
            case ALREADY_EXISTS, ALREADY_APPLIED -> 6;
            case PERMISSION_DENIED -> 7;
            case TOO_LARGE, OVERLOADED, NO_SPACE -> 8;
            case FAILED_PRECONDITION -> 9;
            case CONFLICT -> 10;
            case COMPACTED, FUTURE_REVISION -> 11;
            case INTERNAL -> 13;
            case NOT_LEADER, UNAVAILABLE -> 14;
            case UNAUTHENTICATED -> 16;
        };
    }

    /** Returns the serialized message. */
    public static byte[] bytes(int number, String message, @Nullable Any detail) {
        int size = CodedOutputStream.computeInt32Size(CODE_FIELD, number)
                + CodedOutputStream.computeStringSize(MESSAGE_FIELD, message)
                + (detail == null ? 0 : CodedOutputStream.computeMessageSize(DETAILS_FIELD, detail));
        byte[] bytes = new byte[size];
        try {
            CodedOutputStream out = CodedOutputStream.newInstance(bytes);
            out.writeInt32(CODE_FIELD, number);
            out.writeString(MESSAGE_FIELD, message);
            if (detail != null) out.writeMessage(DETAILS_FIELD, detail);
            out.checkNoSpaceLeft();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes;
    }
}
