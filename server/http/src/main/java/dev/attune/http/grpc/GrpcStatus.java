package dev.attune.http.grpc;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import dev.attune.http.Problems;
import dev.attune.http.RpcStatus;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** Builds the gRPC trailers that report how a call ended. */
public final class GrpcStatus {
    static final int UNIMPLEMENTED = 12;
    private static final int MESSAGE_LENGTH_MAX = 1024;

    private GrpcStatus() {}

    static Map<String, String> ok() {
        return Map.of("grpc-status", "0");
    }

    static Map<String, String> unimplemented(String message) {
        return of(UNIMPLEMENTED, message);
    }

    /** Returns the trailers with this status code and message. */
    public static Map<String, String> of(int number, String message) {
        Map<String, String> trailers = new LinkedHashMap<>();
        trailers.put("grpc-status", Integer.toString(number));
        trailers.put("grpc-message", percent(message));
        return trailers;
    }

    /** Returns the trailers of a call whose protocol prescribes the message. An empty detail is omitted. */
    public static Map<String, String> of(int number, String message, String detail) {
        Map<String, String> trailers = of(number, message);
        if (!detail.isEmpty())
            trailers.put("attune-detail", percent(detail.substring(0, Math.min(detail.length(), MESSAGE_LENGTH_MAX))));
        return trailers;
    }

    /** Returns the trailers for a failure. An unexpected exception reveals no internal details. */
    public static Map<String, String> of(Throwable failure) {
        Throwable cause = Problems.unwrap(failure);
        ErrorCode code = cause instanceof AttuneException known ? known.code() : ErrorCode.INTERNAL;
        String message = cause instanceof AttuneException
                ? String.valueOf(cause.getMessage())
                : "The server failed; its log has the cause.";
        if (message.length() > MESSAGE_LENGTH_MAX) message = message.substring(0, MESSAGE_LENGTH_MAX);
        Map<String, String> trailers = new LinkedHashMap<>();
        trailers.put("grpc-status", Integer.toString(RpcStatus.number(code)));
        trailers.put("grpc-message", percent(message));
        trailers.put("grpc-status-details-bin", details(RpcStatus.number(code), message, problem(code)));
        trailers.put("attune-code", code.name());
        trailers.put("attune-retry", code.retry().name());
        return trailers;
    }

    /** Returns the {@code attune.v1.Problem} that Attune's own services send as a detail of the status. */
    private static Any problem(ErrorCode code) {
        ByteString.Output bytes = ByteString.newOutput();
        try {
            CodedOutputStream out = CodedOutputStream.newInstance(bytes);
            out.writeString(1, code.name());
            out.writeString(2, code.retry().name());
            out.writeString(3, Problems.next(code));
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Any.newBuilder()
                .setTypeUrl("type.googleapis.com/attune.v1.Problem")
                .setValue(bytes.toByteString())
                .build();
    }

    /** Returns a {@code google.rpc.Status} with one detail, in the Base64 of binary headers. */
    private static String details(int number, String message, Any problem) {
        return Base64.getEncoder().withoutPadding().encodeToString(RpcStatus.bytes(number, message, problem));
    }

    private static String percent(String text) {
        StringBuilder escaped = new StringBuilder(text.length() + 16);
        for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
            if (each >= 0x20 && each < 0x7f && each != '%') escaped.append((char) each);
            else escaped.append(String.format(Locale.ROOT, "%%%02X", each));
        }
        return escaped.toString();
    }
}
