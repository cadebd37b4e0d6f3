package dev.attune.client.session;

import dev.attune.model.ErrorCode;

/** Decides what an error code means for a call that may be sent more than once. */
final class RetryRules {
    private RetryRules() {}

    /** Returns whether the session sends the call again. */
    static boolean isRetried(ErrorCode code) {
        return switch (code) {
            case UNAVAILABLE, NOT_LEADER, OVERLOADED, OUTCOME_UNKNOWN -> true;
            default -> false;
        };
    }

    /** Returns whether the code gives the outcome of every attempt, and not only of the last one. */
    static boolean coversAllAttempts(ErrorCode code) {
        return switch (code) {
            case UNAUTHENTICATED, PERMISSION_DENIED, TOO_LARGE, NO_SPACE, DEADLINE_EXCEEDED, INTERNAL -> false;
            default -> true;
        };
    }
}
