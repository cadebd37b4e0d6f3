package dev.attune.http;

import dev.attune.access.Principal;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.api.warnings.WarningCode;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.Arrays;
import java.util.Optional;

/** Refuses an evident accident in the request that this thread serves, unless its sender has accepted the warning's code. */
public final class Accidents {
    private Accidents() {}

    /**
     * Fails with {@code FAILED_PRECONDITION} unless the code is accepted. Only a REST client can accept one, so the clients of other protocols
     * get a warning instead.
     *
     * @param message whole sentences
     */
    public static void refuse(WarningCode code, String message) {
        if (findRestRequest().isEmpty()) RequestWarnings.add(code, message);
        else if (!isAccepted(code))
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    message + " If that is intended, add --accept-warning " + code.word());
    }

    public static boolean isAccepted(WarningCode code) {
        return findRestRequest()
                .flatMap(request -> request.header(CodedWarning.ACCEPT_HEADER))
                .filter(codes -> Arrays.stream(codes.split(",", -1))
                        .anyMatch(each -> each.strip().equals(code.word())))
                .isPresent();
    }

    /** Returns the sender of the REST request, so that a refusal names only what the sender may see. */
    public static Optional<Principal> findCaller() {
        return findRestRequest().map(Request::principal);
    }

    private static Optional<Request> findRestRequest() {
        return RequestIdentity.findRequest()
                .filter(request -> request.route().path().startsWith("/api/v1/"));
    }
}
