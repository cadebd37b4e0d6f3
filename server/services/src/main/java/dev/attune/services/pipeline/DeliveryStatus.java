package dev.attune.services.pipeline;

import dev.attune.http.ApiHeader;
import dev.attune.http.Reply;
import dev.attune.http.Route;
import dev.attune.rollout.record.RolloutId;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the instances did with a write that they have not refused.
 *
 * @param votes how many instances accepted it; null if its strategy asks none, or if a rollout counts them
 * @param summary how many instances applied it; empty if none was asked
 * @param warning names the instances that did not respond; empty for none
 * @param open null once the outcome is final
 * @param revision a revision at which the write is stored; 0 before its commit
 */
public record DeliveryStatus(
        @Nullable Integer votes, String summary, String warning, @Nullable Open open, long revision) {
    /** The status of a write that asks no instance. */
    public static final DeliveryStatus NONE = new DeliveryStatus(null, "", "", null, 0);
    /** The status of a checked write that no voting instance reads. */
    public static final DeliveryStatus NO_VOTERS = new DeliveryStatus(0, "", "", null, 0);

    /**
     * An outcome that a rollout has yet to decide.
     *
     * @param end blocks until the rollout has ended
     */
    public record Open(RolloutId rollout, Supplier<DeliveryStatus> end) {}

    /** Declares the headers that {@link #addTo} sets. */
    public static Route declareOn(Route route) {
        return route.headers(ApiHeader.DELIVERY, ApiHeader.VOTES, ApiHeader.ROLLOUT, ApiHeader.WARNING);
    }

    public DeliveryStatus at(long committed) {
        return new DeliveryStatus(votes, summary, warning, open, committed);
    }

    /** Returns this status with a further warning. */
    public DeliveryStatus warn(Optional<String> more) {
        if (more.isEmpty()) return this;
        return new DeliveryStatus(
                votes, summary, warning.isEmpty() ? more.get() : warning + "; " + more.get(), open, revision);
    }

    /** Returns the HTTP status of the response: 202 while the outcome is open. */
    public int toHttpStatus(int ifFinal) {
        return open == null ? ifFinal : 202;
    }

    /**
     * Waits for the final outcome, for a protocol that cannot report an open one. Fails with {@code FAILED_PRECONDITION} after a rollback,
     * and with {@code OUTCOME_UNKNOWN} after a minute.
     */
    public DeliveryStatus awaitEnd() {
        return open == null ? this : open.end.get();
    }

    /** Returns the response with this status in its headers. */
    public Reply addTo(Reply reply) {
        Reply described = summary.isEmpty() ? reply : reply.header(ApiHeader.DELIVERY.fieldName(), toAscii(summary));
        if (votes != null) described = described.header(ApiHeader.VOTES.fieldName(), votes.toString());
        if (open != null)
            described = described.header(
                    ApiHeader.ROLLOUT.fieldName(), open.rollout.environment() + "/" + open.rollout.number());
        return warning.isEmpty() ? described : described.warning(Optional.of(toAscii(warning)));
    }

    private static String toAscii(String text) {
        return text.replaceAll("[^ -~]", "?");
    }
}
