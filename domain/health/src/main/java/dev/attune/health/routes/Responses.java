package dev.attune.health.routes;

import java.util.List;
import java.util.stream.DoubleStream;

/**
 * Counts of HTTP responses by their status.
 *
 * @param redirected 3xx, except 304
 * @param rejected 4xx
 * @param failed 5xx
 * @param abandoned requests whose clients left before the response
 * @param seconds the total duration of those that succeeded or were abandoned
 */
public record Responses(
        double succeeded, double redirected, double rejected, double failed, double abandoned, double seconds) {
    public static final Responses NONE = new Responses(0, 0, 0, 0, 0, 0);

    /** Returns the responses with one status. */
    public static Responses of(String status, double count, double seconds) {
        char kind = status.length() == 3 && !status.equals("304") ? status.charAt(0) : '2';
        return switch (kind) {
            case '3' -> new Responses(0, count, 0, 0, 0, 0);
            case '4' -> new Responses(0, 0, count, 0, 0, 0);
            case '5' -> new Responses(0, 0, 0, count, 0, 0);
            default -> new Responses(count, 0, 0, 0, 0, seconds);
        };
    }

    /** Reads {@link #toList}. */
    public static Responses of(List<Float> figures) {
        return new Responses(
                figures.get(0), figures.get(1), figures.get(2), figures.get(3), figures.get(4), figures.get(5));
    }

    /** Returns the components, in their order. */
    public List<Float> toList() {
        return DoubleStream.of(succeeded, redirected, rejected, failed, abandoned, seconds)
                .mapToObj(each -> (float) each)
                .toList();
    }

    public static Responses ofAbandoned(double count, double seconds) {
        return new Responses(0, 0, 0, 0, count, seconds);
    }

    public Responses plus(Responses other) {
        return new Responses(
                succeeded + other.succeeded,
                redirected + other.redirected,
                rejected + other.rejected,
                failed + other.failed,
                abandoned + other.abandoned,
                seconds + other.seconds);
    }

    public double all() {
        return succeeded + redirected + rejected + failed + abandoned;
    }

    /** Returns the requests whose durations count. An abandoned one may have hung. */
    public double timed() {
        return succeeded + abandoned;
    }

    /** Returns NaN without a {@linkplain #timed timed} request. */
    public double meanSeconds() {
        return seconds / timed();
    }
}
