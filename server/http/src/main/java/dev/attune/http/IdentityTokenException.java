package dev.attune.http;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;

/** The refusal of a workload's identity token. Its reason is also sent as a header, for clients that read no response body. */
public final class IdentityTokenException extends AttuneException {
    private static final int LENGTH_MAX = 500;

    /** @param reason continues "The identity token" */
    public IdentityTokenException(String reason) {
        super(
                ErrorCode.UNAUTHENTICATED,
                "The identity token "
                        + reason.substring(0, Math.min(reason.length(), LENGTH_MAX))
                                .replaceAll("[^ -~]|[\"\\\\]", "?"));
    }
}
