package dev.attune.http;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;

/** An {@code OVERLOADED} failure of a write that waits for its turn. Its response has the header {@link ApiHeader#QUEUED}. */
public final class WriteQueuedException extends AttuneException {
    public WriteQueuedException(String message) {
        super(ErrorCode.OVERLOADED, message);
    }
}
