package dev.attune.client.kv;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;

/** Thrown when a write may or may not have been applied. Read the affected keys before you continue. */
public final class UnknownOutcomeException extends AttuneException {
    private final transient WriteOutcome.Unknown outcome;

    /** Creates an exception with the code {@code OUTCOME_UNKNOWN}. */
    public UnknownOutcomeException(WriteOutcome.Unknown outcome) {
        super(ErrorCode.OUTCOME_UNKNOWN, outcome.message());
        this.outcome = outcome;
    }

    /** Returns the details of the write, including its request id. */
    public WriteOutcome.Unknown outcome() {
        return outcome;
    }
}
