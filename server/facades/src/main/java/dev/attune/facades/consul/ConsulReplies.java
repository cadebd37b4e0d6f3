package dev.attune.facades.consul;

import dev.attune.http.BodyJsonFactory;
import dev.attune.http.Json;
import dev.attune.http.Reply;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import java.io.ByteArrayOutputStream;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.databind.json.JsonMapper;

/** Builds responses and errors in Consul's format. */
final class ConsulReplies {
    private static final JsonMapper JSON =
            BodyJsonFactory.mapper(StreamReadConstraints.defaults()).build();

    private ConsulReplies() {}

    static Reply text(int status, String text) {
        return Reply.bytes(status, "text/plain; charset=utf-8", Bytes.utf8(text));
    }

    static AttuneException invalid(String message) {
        return new AttuneException(ErrorCode.INVALID_ARGUMENT, message);
    }

    /** Returns the response with an indented body, if that is a JSON object or array. */
    static Reply indent(Reply reply) {
        Bytes body = reply.body();
        if (body.isEmpty() || (body.at(0) != '[' && body.at(0) != '{')) return reply;
        ByteArrayOutputStream indented = new ByteArrayOutputStream();
        try (JsonParser in = JSON.createParser(body.unsafeArray());
                JsonGenerator out = JSON.writerWithDefaultPrettyPrinter().createGenerator(indented)) {
            in.nextToken();
            out.copyCurrentStructure(in);
            out.writeRaw('\n');
        }
        return reply.body("application/json", Bytes.wrap(indented.toByteArray()));
    }

    /** Returns a string in quotes, as Consul's messages show keys and sessions. */
    static String quote(String text) {
        return Json.write(text).toUtf8();
    }
}
