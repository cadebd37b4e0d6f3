package dev.attune.facades.openfeature;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Struct;
import com.google.protobuf.util.JsonFormat;
import dev.attune.http.Json;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.flags.CompiledFlags;
import java.util.Map;

/** Converts between JSON objects and Protobuf's {@code Struct}. */
final class Structs {
    private Structs() {}

    static Struct of(Object object) {
        Struct.Builder struct = Struct.newBuilder();
        try {
            JsonFormat.parser().merge(Json.write(object).toUtf8(), struct);
        } catch (InvalidProtocolBufferException e) {
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "not a JSON object", e);
        }
        return struct.build();
    }

    static Map<String, ?> toJson(Struct context) {
        try {
            return CompiledFlags.asObject(Json.read(
                    Bytes.utf8(JsonFormat.printer()
                            .omittingInsignificantWhitespace()
                            .print(context)),
                    Object.class));
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "context: not a JSON object", e);
        }
    }
}
