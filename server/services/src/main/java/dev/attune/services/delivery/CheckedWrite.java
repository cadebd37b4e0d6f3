package dev.attune.services.delivery;

import dev.attune.config.audit.WriteResult;
import dev.attune.http.CallerDeadline;
import dev.attune.http.RequestMemory;
import dev.attune.http.RequestWarnings;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.rollout.OutcomeMessages;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.RolloutId;
import dev.attune.rollout.rules.FleetTally;
import dev.attune.rollout.rules.Response;
import dev.attune.rollout.rules.RolloutReasons;
import dev.attune.rollout.write.WriteTimeouts;
import dev.attune.rollout.write.WriteVerdict;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.delivery.DeliveryMetrics.Outcome;
import dev.attune.services.delivery.rollouts.RepeatedWrites;
import dev.attune.services.delivery.rollouts.WriteRollouts;
import dev.attune.services.delivery.rollouts.execution.RolloutLog;
import dev.attune.services.delivery.votes.Poll;
import dev.attune.services.files.StoredPointers;
import dev.attune.services.files.outcomes.WriteCourses;
import dev.attune.services.files.outcomes.WriteResults;
import dev.attune.services.write.course.DeliveryOrder;
import dev.attune.services.write.plan.PlannedWrites;
import dev.attune.services.write.record.DeliveryStatus;
import java.util.concurrent.Semaphore;

/** Publishes a checked write that has passed its vote. It carries out the verdicts of its {@link Poll}, and decides nothing itself. Not thread-safe; blocks. */
final class CheckedWrite {
    // Long enough for an election.
    private static final long RESOLVE_MILLIS = 10_000;
    private static final long REPORTS_MILLIS_MIN = 2_000;
    private static final long RETRY_MILLIS = 100;

    private final Parts parts;
    private final StoreView view;
    private final DeliveryOrder order;
    private final RolloutPlan plan;
    private final Poll poll;
    private final Bytes key;

    /** @param handovers lets one write at a time become a rollout, because all rollouts of an environment share a counter */
    record Parts(
            KeyspaceClient store,
            Audit audit,
            OpenWrites open,
            WriteRollouts rollouts,
            Semaphore handovers,
            DeliveryMetrics metrics) {
        /** Counts and logs the outcome of a write. */
        void end(Outcome outcome, RolloutPlan plan, String reason) {
            metrics.count(outcome);
            RolloutLog.logWrite(WriteCourses.toWord(outcome), plan, reason);
        }
    }

    /** @param plan describes the write as the rollout that it can become */
    CheckedWrite(Parts parts, StoreView view, DeliveryOrder order, RolloutPlan plan, Poll poll) {
        this.parts = parts;
        this.view = view;
        this.order = order;
        this.plan = plan;
        this.poll = poll;
        this.key = OpenWrites.toKey(plan.environment(), poll.number());
    }

    /** See {@link PreparedWrite#commit}. */
    DeliveryStatus run(PlannedWrites planned, FleetTally votes) {
        DeliveryStatus status = votes.countAgreed() == 0 ? publishUnchecked(planned, votes) : publish(planned, votes);
        return status.afterVote(votes.countAgreed());
    }

    private DeliveryStatus publishUnchecked(PlannedWrites planned, FleetTally votes) {
        RepeatedWrites.requireNew(view, order, planned);
        long revision = view.commit(planned.conditions(), planned.operations());
        poll.published(revision, 0);
        FleetTally reports = poll.awaitVerdict().tally();
        if (votes.countAll() > 0) return succeed(Outcome.UNCHECKED, reports, "", revision);
        parts.end(Outcome.UNCHECKED, plan, "no instance was asked");
        return DeliveryStatus.NO_VOTERS.at(revision);
    }

    private DeliveryStatus publish(PlannedWrites planned, FleetTally votes) {
        Strategy published =
                ((Strategy.Checked) plan.strategy()).afterVote(votes.agreed().keySet());
        OpenWrites.Steps steps = OpenWrites.planSteps(
                poll.number(),
                plan.withStrategy(published),
                planned.operations(),
                file -> StoredPointers.readUndone(view, file, order.replaced()),
                order.plan().editsRule(),
                parts.audit.millis());
        long revision = view.commit(planned.conditions(), steps.opening());
        poll.published(
                revision,
                CallerDeadline.limit(
                        Math.max(REPORTS_MILLIS_MIN, WriteTimeouts.RESPONSE_MILLIS - view.elapsedMillis())));
        return RequestMemory.runShared(() -> awaitOutcome(steps, revision));
    }

    private DeliveryStatus awaitOutcome(OpenWrites.Steps steps, long revision) {
        WriteVerdict verdict = poll.awaitVerdict();
        while (verdict.kind() == WriteVerdict.Kind.HAND_OVER && !parts.handovers.tryAcquire())
            verdict = poll.awaitVerdict();
        long rollout;
        try {
            rollout = resolve(verdict, steps, revision);
        } finally {
            if (verdict.kind() == WriteVerdict.Kind.HAND_OVER) parts.handovers.release();
        }
        if (rollout != 0) {
            parts.end(Outcome.HANDED_OVER, plan, "rollout " + rollout);
            RolloutId id = new RolloutId(plan.environment(), rollout);
            // Restarts take long, and the writer should see their progress.
            if (verdict.tally().has(Response.State.RESTART_NEEDED)) return parts.rollouts.toOpen(id, revision);
            return parts.rollouts
                    .awaitOutcome(id, WriteTimeouts.RESPONSE_MILLIS - view.elapsedMillis())
                    .at(revision);
        }
        if (verdict.kind() == WriteVerdict.Kind.RELEASE)
            return succeed(Outcome.APPLIED, verdict.tally(), verdict.reason(), revision);
        parts.end(Outcome.ROLLED_BACK, plan, verdict.reason());
        throw new AttuneException(
                ErrorCode.FAILED_PRECONDITION,
                OutcomeMessages.describeUndone(
                        ObjectionAdvice.append(verdict.reason(), poll.awaitRemaining(), true, order.plan())));
    }

    /** Stores a verdict. Returns the rollout that has taken the write over, possibly before the verdict; 0 if the write has ended. */
    private long resolve(WriteVerdict verdict, OpenWrites.Steps steps, long revision) {
        long endMillis = view.elapsedMillis() + RESOLVE_MILLIS;
        while (true) {
            try {
                switch (verdict.kind()) {
                    case RELEASE -> {
                        WriteResult result =
                                WriteResults.ofReleased(verdict.tally(), verdict.reason(), parts.audit.millis());
                        if (parts.open.confirm(key, steps, revision, result)) return 0;
                    }
                    case ROLL_BACK -> parts.open.rollBack(key, verdict.reason());
                    default -> parts.open.handOver(key, verdict);
                }
                return parts.open.findSuccessor(plan.files().get(0).file(), poll.number(), revision);
            } catch (AttuneException e) {
                if (view.elapsedMillis() >= endMillis) throw toUnknown(String.valueOf(e.getMessage()), revision);
                Futures.sleep(RETRY_MILLIS);
            }
        }
    }

    private DeliveryStatus succeed(Outcome outcome, FleetTally reports, String warning, long revision) {
        DeliveryStatus status = DeliveryStatus.conclude(reports, revision);
        reports.describeAbstentions().ifPresent(RequestWarnings::addDeliveryNote);
        RolloutReasons.describeOutvoted(reports).ifPresent(RequestWarnings::addDeliveryNote);
        RequestWarnings.addDeliveryNote(warning);
        parts.end(outcome, plan, RolloutReasons.join(status.summary(), warning));
        return status;
    }

    /** Any other code would say that nothing was applied. */
    private AttuneException toUnknown(String cause, long write) {
        return new AttuneException(
                ErrorCode.OUTCOME_UNKNOWN,
                "The release is published, but can still be undone (" + cause + "). Run: attune history "
                        + plan.environment() + " --write " + write);
    }
}
