package dev.attune.health.work;

/** How one request ended. */
public enum WorkOutcome {
    DONE,
    /** 3xx, except 304. */
    REDIRECTED,
    /** 4xx. */
    REFUSED,
    /** 503. */
    UNAVAILABLE,
    /** Another 5xx, or a response that broke after its first byte. */
    FAILED,
    /** Its client left before the response. */
    ABANDONED,
    /** Its status says nothing that Attune understands. It never counts as done. */
    UNKNOWN;

    /** Reads a status such as {@code 404}, or a class such as {@code 5xx}. */
    public static WorkOutcome ofHttpStatus(String status) {
        if (status.length() != 3) return UNKNOWN;
        return switch (status.charAt(0)) {
            case '1', '2' -> DONE;
            case '3' -> status.equals("304") ? DONE : REDIRECTED;
            case '4' -> REFUSED;
            case '5' -> status.equals("503") ? UNAVAILABLE : FAILED;
            default -> UNKNOWN;
        };
    }

    /** Returns whether its duration counts. Errors and redirects are often much faster than real work, and an abandoned request may have hung. */
    boolean isTimed() {
        return this == DONE || this == ABANDONED || this == UNKNOWN;
    }
}
