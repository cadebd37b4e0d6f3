package dev.attune.http.memory;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;

/** An {@code OVERLOADED} error that goes to the client at once, because a retry within the node would only delay it. */
public final class ImmediateRefusalException extends AttuneException {

    public ImmediateRefusalException(String message) {
        super(ErrorCode.OVERLOADED, message);
    }
}
