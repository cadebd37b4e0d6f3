package dev.attune.facades.openfeature;

import dev.attune.http.Problems;
import dev.attune.http.RpcStatus;
import dev.attune.http.grpc.GrpcStatus;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.flags.FlagEvaluation;
import java.util.Map;

/** A failed evaluation in flagd's RPC service. Providers derive OpenFeature's error code from its status. */
final class FlagRpcException extends AttuneException {
    private static final long serialVersionUID = 1L;
    private static final int UNKNOWN = 2;
    private static final int DATA_LOSS = 15;

    private final int status;

    FlagRpcException(FlagEvaluation.Code code, String details) {
        super(code == FlagEvaluation.Code.FLAG_NOT_FOUND ? ErrorCode.NOT_FOUND : ErrorCode.INVALID_ARGUMENT, details);
        status = switch (code) {
            case FLAG_NOT_FOUND -> RpcStatus.number(ErrorCode.NOT_FOUND);
            case TYPE_MISMATCH, INVALID_CONTEXT -> RpcStatus.number(ErrorCode.INVALID_ARGUMENT);
            case PARSE_ERROR -> DATA_LOSS;
            case GENERAL -> UNKNOWN;
        };
    }

    /** Returns the gRPC status of any failure. */
    static int findStatus(Throwable failure) {
        Throwable cause = Problems.unwrap(failure);
        if (cause instanceof FlagRpcException evaluation) return evaluation.status;
        return RpcStatus.number(cause instanceof AttuneException known ? known.code() : ErrorCode.INTERNAL);
    }

    /** Returns the gRPC trailers of any failure. */
    static Map<String, String> toTrailers(Throwable failure) {
        return Problems.unwrap(failure) instanceof FlagRpcException evaluation
                ? GrpcStatus.of(evaluation.status, String.valueOf(evaluation.getMessage()))
                : GrpcStatus.of(failure);
    }
}
