package dev.attune.tuning.traffic;

/**
 * Counts of HTTP responses by their status.
 *
 * @param redirected 3xx, except 304
 * @param rejected 4xx
 * @param failed 5xx
 * @param seconds the total duration of those that succeeded
 */
public record Responses(double succeeded, double redirected, double rejected, double failed, double seconds) {
    static final Responses NONE = new Responses(0, 0, 0, 0, 0);

    /** Returns the responses with one status. */
    public static Responses of(String status, double count, double seconds) {
        char kind = status.length() == 3 && !status.equals("304") ? status.charAt(0) : '2';
        return switch (kind) {
            case '3' -> new Responses(0, count, 0, 0, 0);
            case '4' -> new Responses(0, 0, count, 0, 0);
            case '5' -> new Responses(0, 0, 0, count, 0);
            default -> new Responses(count, 0, 0, 0, seconds);
        };
    }

    public Responses plus(Responses other) {
        return new Responses(
                succeeded + other.succeeded,
                redirected + other.redirected,
                rejected + other.rejected,
                failed + other.failed,
                seconds + other.seconds);
    }

    double all() {
        return succeeded + redirected + rejected + failed;
    }

    /** Returns NaN without a successful response. */
    double meanSeconds() {
        return seconds / succeeded;
    }
}
