package dev.attune.http;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;

/** An {@code OVERLOADED} failure that knows how long the caller must wait. */
public final class RetryLaterException extends AttuneException {
    private final long seconds;

    public RetryLaterException(String message, long seconds) {
        super(ErrorCode.OVERLOADED, message);
        this.seconds = seconds;
    }

    public long seconds() {
        return seconds;
    }
}
