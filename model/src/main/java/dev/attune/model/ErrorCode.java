package dev.attune.model;

/**
 * The cause of a failed request, which tells the caller whether a retry is safe. The numbers are part of the wire
 * format and are never reused. The names are stable, and appear in error responses and JSON output.
 */
public enum ErrorCode {
    /** The request is malformed, or a value is out of range. An unchanged retry fails again. */
    INVALID_ARGUMENT(1, Retry.NEVER),
    /** The requested resource does not exist. */
    NOT_FOUND(2, Retry.NEVER),
    /** A compare, base release or expected value did not match. */
    CONFLICT(3, Retry.NEVER),
    /** The requested revision was compacted. The message names the oldest available revision. */
    COMPACTED(4, Retry.NEVER),
    /** The requested revision does not exist yet. */
    FUTURE_REVISION(5, Retry.NEVER),
    /** The lease does not exist, has expired or was revoked. */
    LEASE_NOT_FOUND(6, Retry.NEVER),
    /** The lease id, member id or name is already in use. */
    ALREADY_EXISTS(7, Retry.NEVER),
    /** The request or its response exceeds a size limit. */
    TOO_LARGE(8, Retry.NEVER),
    /** The token is missing or invalid. */
    UNAUTHENTICATED(9, Retry.NEVER),
    /** The caller is authenticated but lacks the required permission. */
    PERMISSION_DENIED(10, Retry.NEVER),
    /** This node is not the leader. The request was not applied. */
    NOT_LEADER(11, Retry.SAFE),
    /** The node cannot reach a leader or a majority. The request was not applied. */
    UNAVAILABLE(12, Retry.SAFE),
    /** Refused by admission control before anything was done; retry after the delay in the response. */
    OVERLOADED(13, Retry.SAFE),
    /** The request may or may not have been applied. Retry only with the same request id. */
    OUTCOME_UNKNOWN(14, Retry.ONLY_IF_IDEMPOTENT),
    /** The disk or the heap has no space for new data. Reads, deletes and compaction still work. */
    NO_SPACE(15, Retry.SAFE),
    /** The current state does not allow the request, for example because another membership change is in progress. */
    FAILED_PRECONDITION(16, Retry.NEVER),
    /** A request with this id was already applied, but its full result is no longer stored. */
    ALREADY_APPLIED(17, Retry.NEVER),
    /** A bug or corrupt data on the server; include the message in a bug report. */
    INTERNAL(18, Retry.ONLY_IF_IDEMPOTENT),
    /** The caller's deadline passed. The request was not applied. */
    DEADLINE_EXCEEDED(19, Retry.SAFE);

    /** Whether a retry could apply the request twice. */
    public enum Retry {
        /** The request was not applied, so a retry is safe. */
        SAFE,
        /** The request may have been applied. Retry only if the request is idempotent, or with the same request id. */
        ONLY_IF_IDEMPOTENT,
        /** Do not retry the request unchanged. */
        NEVER
    }

    private static final ErrorCode[] BY_NUMBER = new ErrorCode[values().length + 1];

    static {
        for (ErrorCode code : values()) BY_NUMBER[code.number] = code;
    }

    private final int number;
    private final Retry retry;

    ErrorCode(int number, Retry retry) {
        this.number = number;
        this.retry = retry;
    }

    /** Returns the code with this wire number, or {@link #INTERNAL} for an unknown number from a newer peer. */
    public static ErrorCode of(int number) {
        return number > 0 && number < BY_NUMBER.length ? BY_NUMBER[number] : INTERNAL;
    }

    /** Returns the number of this code in the wire format. */
    public int number() {
        return number;
    }

    /** Returns whether and how the caller may retry the request. */
    public Retry retry() {
        return retry;
    }
}
