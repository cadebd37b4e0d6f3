package dev.attune.facades.openfeature;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import dev.attune.http.Json;
import dev.attune.http.grpc.ProtobufDecoder;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** The message encodings of the Connect protocol. */
enum ConnectCodec {
    JSON,
    PROTO;

    static final String UNARY = "application/";
    static final String STREAMING = "application/connect+";

    /** @param prefix {@link #UNARY} or {@link #STREAMING} */
    static Optional<ConnectCodec> find(String prefix, @Nullable String contentType) {
        String type = String.valueOf(contentType).split(";", 2)[0].strip();
        for (ConnectCodec codec : values())
            if (codec.contentType(prefix).equalsIgnoreCase(type)) return Optional.of(codec);
        return Optional.empty();
    }

    String contentType(String prefix) {
        return prefix + name().toLowerCase(Locale.ROOT);
    }

    /**
     * Fails with {@code INVALID_ARGUMENT}. Unknown fields are skipped, as the protocol requires.
     *
     * @param reserve receives the memory for the message's objects before they are allocated, and throws to refuse them
     */
    Message decode(Bytes body, Message prototype, LongConsumer reserve) {
        if (this == PROTO) return ProtobufDecoder.decode(prototype.getParserForType(), body.unsafeArray(), reserve);
        reserve.accept(Json.estimateTreeBytes(body));
        try {
            Message.Builder message = prototype.newBuilderForType();
            // Our parser enforces the limits on size and depth first.
            JsonFormat.parser().ignoringUnknownFields().merge(Json.tree(body).toString(), message);
            return message.build();
        } catch (InvalidProtocolBufferException e) {
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "message: malformed", e);
        }
    }

    Bytes encode(Message message) {
        if (this == PROTO) return Bytes.wrap(message.toByteArray());
        try {
            return Bytes.utf8(
                    JsonFormat.printer().omittingInsignificantWhitespace().print(message));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException(
                    "not writable as JSON: " + message.getClass().getName(), e);
        }
    }
}
