package dev.attune.facades.openfeature;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Struct;
import com.google.protobuf.util.JsonFormat;
import dev.attune.http.Json;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;

/** Converts between JSON objects and Protobuf's {@code Struct}. */
final class Structs {
    private Structs() {}

    static Struct of(JsonNode object) {
        Struct.Builder struct = Struct.newBuilder();
        try {
            JsonFormat.parser().merge(object.toString(), struct);
        } catch (InvalidProtocolBufferException e) {
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "not a JSON object", e);
        }
        return struct.build();
    }

    static JsonNode toJson(Struct context) {
        try {
            return Json.tree(Bytes.utf8(
                    JsonFormat.printer().omittingInsignificantWhitespace().print(context)));
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "context: not a JSON object", e);
        }
    }
}
