package dev.attune.autopilot.otlp;

import dev.attune.api.problem.Problem;
import dev.attune.api.signals.OtlpFailure;
import dev.attune.http.Json;
import dev.attune.http.Reply;
import dev.attune.http.RpcStatus;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import org.jspecify.annotations.Nullable;

/** Converts errors to the format of OTLP: a {@code google.rpc.Status} in the encoding of the request. */
final class OtlpFailures {
    private OtlpFailures() {}

    static Reply toOtlpReply(Reply problem, @Nullable String contentType) {
        Problem known = Json.read(problem.body(), Problem.class);
        int number = RpcStatus.number(ErrorCode.valueOf(known.code()));
        String message = known.detail();
        if (contentType != null && contentType.startsWith(OtlpRoutes.JSON))
            return problem.body(OtlpRoutes.JSON, Json.write(new OtlpFailure(number, message)));
        return problem.body(OtlpRoutes.PROTOBUF, Bytes.wrap(RpcStatus.bytes(number, message, null)));
    }
}
