package dev.attune.services.delivery;

import dev.attune.config.record.Excerpts;
import dev.attune.config.settings.CompatibilityLevel.Behavior;
import dev.attune.http.memory.RequestMemory;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.record.RolloutId;
import dev.attune.services.audit.Audit;
import dev.attune.services.concurrent.Futures;
import dev.attune.services.delivery.DeliveryMetrics.Outcome;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.StoreView;
import dev.attune.services.pipeline.DeliveryStatus;
import dev.attune.services.pipeline.InstanceDelivery;
import dev.attune.services.pipeline.PlannedWrites;
import dev.attune.services.rollouts.WriteRollouts;
import dev.attune.services.votes.FleetTally;
import dev.attune.services.votes.Poll;
import dev.attune.services.votes.VoteTimeouts;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One attempt of a checked write: it collects the instances' votes, commits, and waits for their reports. Not
 * thread-safe; blocks.
 */
final class CheckedWrite {
    private static final Logger LOG = LoggerFactory.getLogger(CheckedWrite.class);
    private static final long FIRST_VOTE_MILLIS = 30_000;
    // Released clients give up after ten seconds.
    private static final long RESPONSE_MILLIS = 6_000;
    private static final long REPORTS_MILLIS_MIN = 2_000;
    private static final long RETRY_MILLIS = 100;

    private final Parts parts;
    private final StoreView view;
    private final InstanceDelivery.Order order;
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
            DeliveryMetrics metrics) {}

    /** @param plan describes the write as the rollout that it can become */
    CheckedWrite(Parts parts, StoreView view, InstanceDelivery.Order order, RolloutPlan plan, Poll poll) {
        this.parts = parts;
        this.view = view;
        this.order = order;
        this.plan = plan;
        this.poll = poll;
        this.key = OpenWrites.createKey(plan.environment());
    }

    /** See {@link PreparedWrite#commit}. */
    DeliveryStatus run(PlannedWrites planned, Function<String, List<Operation>> onRefusal) {
        FleetTally votes = poll.vote(view.revision(), chooseTimeouts());
        Optional<String> refusal = findRefusal(votes);
        if (refusal.isPresent()) throw refuse(planned.conditions(), refusal.get(), onRefusal.apply(refusal.get()));
        RequestMemory.requireConnected();

        boolean voted = votes.countAgreed() > 0;
        List<Operation> writes = new ArrayList<>(planned.operations());
        if (voted) writes.add(OpenWrites.put(key, plan, parts.audit.millis()));
        long revision = view.commit(planned.conditions(), writes);
        poll.published(revision);

        if (!voted) return succeed(Outcome.UNCHECKED, votes, poll.awaitReports(0), revision);
        return RequestMemory.runShared(() -> awaitOutcome(votes, revision));
    }

    /**
     * An urgent write must get past a hung instance, so it waits only briefly. So does a write that missing votes
     * cannot refuse.
     */
    private VoteTimeouts chooseTimeouts() {
        long others = plan.lostAfterMillis();
        long first = order.isUrgent() ? 0 : refusesSilence() ? FIRST_VOTE_MILLIS : RESPONSE_MILLIS;
        return new VoteTimeouts(Math.max(first, others), others);
    }

    private boolean refusesSilence() {
        return !order.isUrgent() && parts.store.compatibilityLevel().enables(Behavior.SILENCE_REFUSES);
    }

    private Optional<String> findRefusal(FleetTally votes) {
        Optional<String> silence = votes.findUnvoted()
                .filter(silent -> refusesSilence())
                .map(silent -> "no instance voted in time; no response from " + silent
                        + ". To publish without a vote, use --strategy immediate.");
        return votes.findObjection().map(this::explain).or(() -> silence);
    }

    private String explain(String objection) {
        String tuned = order.plan().describeTunedKeys();
        return tuned.isEmpty() ? objection : objection + (objection.endsWith(".") ? " " : ". ") + tuned;
    }

    /** The audit record has the conditions of the write, so a vote on an outdated plan is repeated instead. */
    private AttuneException refuse(List<Compare> conditions, String reason, List<Operation> notes) {
        List<Operation> records = new ArrayList<>(notes);
        records.addAll(parts.audit.recordTargets(plan.author(), "file.refused", listFiles(), reason));
        view.commit(conditions, records);
        end(Outcome.REFUSED, reason);
        return new AttuneException(ErrorCode.FAILED_PRECONDITION, "Nothing was published: " + reason);
    }

    private DeliveryStatus awaitOutcome(FleetTally votes, long revision) {
        long committedNanos = System.nanoTime();
        FleetTally reports = poll.awaitReports(Math.max(REPORTS_MILLIS_MIN, RESPONSE_MILLIS - view.elapsedMillis()));
        while (true) {
            Optional<String> objection = reports.findObjection();
            if (objection.isPresent()) throw rollBack(objection.get());
            if (!reports.isOpen() && !reports.needsRestart()) {
                confirm(committedNanos);
                return succeed(Outcome.APPLIED, votes, reports, revision);
            }
            if (parts.handovers.tryAcquire()) return handOver(votes, revision);
            Futures.sleep(RETRY_MILLIS);
            reports = poll.awaitReports(0);
        }
    }

    /** Until the leader can have taken the write over, a missing record means that an earlier attempt has deleted it. */
    private void confirm(long committedNanos) {
        long ownUntil =
                committedNanos + TimeUnit.MILLISECONDS.toNanos(OpenWrites.ABANDONED_MILLIS - REPORTS_MILLIS_MIN);
        while (true) {
            try {
                if (parts.open.confirm(key) || System.nanoTime() - ownUntil < 0) return;
                break;
            } catch (AttuneException e) {
                if (System.nanoTime() - ownUntil >= 0) throw toUnknown(String.valueOf(e.getMessage()));
                Futures.sleep(RETRY_MILLIS);
            }
        }
        throw toUnknown("the leader has taken it over");
    }

    private DeliveryStatus handOver(FleetTally votes, long revision) {
        RolloutId rollout;
        try {
            rollout = decide(() -> parts.open.handOver(key));
        } finally {
            parts.handovers.release();
        }
        if (rollout == null)
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "A later write replaced the release before all instances had applied it.");
        end(Outcome.HANDED_OVER, "rollout " + rollout.number());
        return new DeliveryStatus(votes.countAgreed(), "", "", parts.rollouts.toOpen(rollout), revision);
    }

    private AttuneException rollBack(String reason) {
        boolean undone = decide(() -> parts.open.rollBack(key, reason)) != null;
        end(Outcome.ROLLED_BACK, reason);
        return new AttuneException(
                ErrorCode.FAILED_PRECONDITION,
                (undone ? "The release was rolled back: " : "A later write replaced the release, but ") + reason);
    }

    private @Nullable RolloutId decide(Supplier<OpenWrites.Result> step) {
        OpenWrites.Result result;
        try {
            result = step.get();
        } catch (AttuneException e) {
            throw toUnknown(String.valueOf(e.getMessage()));
        }
        if (!result.found()) throw toUnknown("the leader has taken it over");
        return result.rollout();
    }

    private DeliveryStatus succeed(Outcome outcome, FleetTally votes, FleetTally reports, long revision) {
        if (votes.countAll() == 0) {
            parts.metrics.count(outcome);
            return DeliveryStatus.NO_VOTERS.at(revision);
        }
        String summary = "applied on " + reports.countAgreed() + " of " + reports.countAll() + " instances"
                + reports.describeInactive().map(keys -> "; " + keys).orElse("");
        end(outcome, summary);
        return new DeliveryStatus(votes.countAgreed(), summary, "", null, revision)
                .warn(Optional.of("no instance has checked the release").filter(text -> votes.countAgreed() == 0))
                .warn(reports.findUnresponsive()
                        .map(names -> "no response from " + names + ", which will get the release later"))
                .warn(reports.describeAbstentions());
    }

    private void end(Outcome outcome, String reason) {
        parts.metrics.count(outcome);
        LOG.info(
                "event=write-{} author={} files={} reason=\"{}\"",
                outcome.name().toLowerCase(Locale.ROOT).replace('_', '-'),
                plan.author(),
                Excerpts.truncate(String.join(",", listFiles()), 500),
                reason.replace('"', '\'').replaceAll("\\p{Cntrl}", " "));
    }

    private List<String> listFiles() {
        return plan.files().stream().map(each -> each.file().toString()).toList();
    }

    /** Any other code would say that nothing was applied. */
    private AttuneException toUnknown(String cause) {
        return new AttuneException(
                ErrorCode.OUTCOME_UNKNOWN,
                "The release is published, but can still be rolled back (" + cause + "). Run: attune rollout list "
                        + plan.environment());
    }
}
