package dev.attune.model;

import org.jspecify.annotations.Nullable;

/** Thrown when a request fails. {@link #code()} tells the caller what it may do next; the message is for humans. */
public class AttuneException extends RuntimeException {
    private final ErrorCode code;

    /** Creates an exception without a cause. */
    public AttuneException(ErrorCode code, String message) {
        this(code, message, null);
    }

    /** Creates an exception. The cause is null if there is none. */
    public AttuneException(ErrorCode code, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.code = code;
    }

    /** Returns the reason why the request failed. */
    public ErrorCode code() {
        return code;
    }
}
