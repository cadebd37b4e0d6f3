package dev.attune.services.write.record;

import dev.attune.http.ApiHeader;
import dev.attune.http.Reply;
import dev.attune.http.RequestWarnings;
import dev.attune.http.Route;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.rollout.record.RolloutId;
import dev.attune.rollout.rules.FleetTally;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * What the instances did with a write that they have not refused.
 *
 * @param votes how many instances accepted it; null if its strategy asks none, or if a rollout counts them
 * @param summary how many instances applied it; empty if none was asked
 * @param open null once the outcome is final
 * @param revision a revision at which the write is stored; 0 before its commit
 */
public record DeliveryStatus(
        @Nullable Integer votes, String summary, @Nullable Open open, long revision) {
    /** The status of a write that asks no instance. */
    public static final DeliveryStatus NONE = new DeliveryStatus(null, "", null, 0);
    /** The status of a checked write that reaches no voting instance. */
    public static final DeliveryStatus NO_VOTERS = new DeliveryStatus(0, "", null, 0);

    private static final long END_MILLIS = 60_000;

    /**
     * An outcome that a rollout has yet to decide.
     *
     * @param end blocks until the rollout has ended, for at most the given milliseconds
     */
    public record Open(RolloutId rollout, LongFunction<DeliveryStatus> end) {}

    /** Declares the headers that {@link #addTo} sets, and those of the notes and the write's number. */
    public static Route declareOn(Route route) {
        return route.headers(
                ApiHeader.WRITE, ApiHeader.DELIVERY, ApiHeader.VOTES, ApiHeader.ROLLOUT, ApiHeader.WARNING);
    }

    /** Returns the final status of a write with these reports, and notes the instances that did not respond. */
    public static DeliveryStatus conclude(FleetTally reports, long revision) {
        reports.describeSilence(any -> true)
                .ifPresent(silent -> RequestWarnings.addDeliveryNote(silent + ", which will get the release later"));
        return new DeliveryStatus(null, reports.countAll() == 0 ? "" : reports.describeApplied(), null, revision);
    }

    /** Returns this status with the number of votes. */
    public DeliveryStatus afterVote(int accepted) {
        return new DeliveryStatus(accepted, summary, open, revision);
    }

    public DeliveryStatus at(long committed) {
        return new DeliveryStatus(votes, summary, open, committed);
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
        DeliveryStatus status = await(END_MILLIS);
        if (status.open != null) throw toUnknownOutcome(status.open.rollout, "its rollout has not ended yet");
        return status;
    }

    /** Waits like {@link #awaitEnd}, but returns an open status when this time or that of the caller is over. */
    public DeliveryStatus await(long millis) {
        if (open == null) return this;
        DeliveryStatus later = open.end.apply(millis);
        return votes == null ? later : later.afterVote(votes);
    }

    /** Returns the failure that names the rollout of an undecided write. */
    public static AttuneException toUnknownOutcome(RolloutId id, String cause) {
        return new AttuneException(
                ErrorCode.OUTCOME_UNKNOWN,
                "The outcome of the write is unknown: " + cause + ". Run: attune rollout watch " + id.environment()
                        + " " + id.number());
    }

    /** Returns the response with this status in its headers. */
    public Reply addTo(Reply reply) {
        Reply described = summary.isEmpty()
                ? reply
                : reply.header(ApiHeader.DELIVERY.fieldName(), summary.replaceAll("[^ -~]", "?"));
        if (votes != null) described = described.header(ApiHeader.VOTES.fieldName(), votes.toString());
        if (open != null)
            described = described.header(
                    ApiHeader.ROLLOUT.fieldName(), open.rollout.environment() + "/" + open.rollout.number());
        return described;
    }
}
