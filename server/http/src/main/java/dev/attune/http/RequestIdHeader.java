package dev.attune.http;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.RequestId;
import org.jspecify.annotations.Nullable;

/**
 * Parses the request id in a header or in gRPC metadata: {@code <client id in hexadecimal>-<sequence>}. A retry with
 * the same id is idempotent (G4).
 */
public final class RequestIdHeader {
    /** The name of the header. gRPC metadata uses it in lower case. */
    public static final String NAME = "Attune-Request-Id";

    private RequestIdHeader() {}

    /**
     * Returns the id, or null if the header is absent or empty. Fails with {@code INVALID_ARGUMENT} if it is malformed.
     */
    public static @Nullable RequestId parse(@Nullable String text) {
        if (text == null || text.isEmpty()) return null;
        int dash = text.indexOf('-');
        try {
            if (dash > 0)
                return new RequestId(
                        Long.parseUnsignedLong(text.substring(0, dash), 16),
                        Long.parseLong(text.substring(dash + 1)),
                        0);
        } catch (IllegalArgumentException e) {
            // Reported below, without repeating what was sent.
        }
        throw new AttuneException(
                ErrorCode.INVALID_ARGUMENT, NAME + ": malformed (expected: <hexadecimal client>-<sequence>)");
    }
}
