package dev.attune.simulator.writes;

import dev.attune.rollout.plan.Deadlines;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.rules.FleetTally;
import dev.attune.rollout.write.WriteTimeouts;
import dev.attune.rollout.write.WriteVerdict;
import dev.attune.simulator.outcome.RecordedWrite;
import dev.attune.simulator.outcome.ValueEffect;
import dev.attune.simulator.outcome.WriteResponse;
import dev.attune.simulator.outcome.WriteResponse.Outcome;
import dev.attune.simulator.reach.WriteMarker;
import dev.attune.simulator.writes.SimFile.Head;
import dev.attune.simulator.writes.SimFile.Release;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** One write through one node, from its request to its final response. It carries out the verdicts of its {@link SimPoll}. */
final class SimWrite {
    private static final long TURN_MILLIS = 4_000;
    private static final long URGENT_MILLIS = 1_000;
    private static final long REPORTS_MILLIS_MIN = 2_000;
    private static final long POLL_MILLIS = 200;

    private final WriteWorld world;
    private final VotingNode node;
    private final SimFile file;
    private final String id;
    private final Map<String, String> edit;
    private final boolean urgent;
    private final Runnable onEnd;
    private final long startMillis;
    private final Set<String> seenApplications = new TreeSet<>();
    private String unchecked = "";
    private boolean handedOver;
    private boolean ended;

    SimWrite(WriteWorld world, VotingNode node, SimFile file, ValueEffect effect, boolean urgent, Runnable onEnd) {
        this.world = world;
        this.node = node;
        this.file = file;
        this.urgent = urgent;
        this.onEnd = onEnd;
        id = effect.toValue(world.nextNumber());
        edit = Map.of(world.random.one(file.keys()), id);
        startMillis = world.now();
        world.note(node.name(), (urgent ? "forces " : "writes ") + edit);
        node.after(world.drawDelay(), urgent ? this::force : this::attempt);
    }

    boolean hasEnded() {
        return ended;
    }

    /** The writer of an open write asks any node. */
    void failIfNodeIsDown() {
        if (!node.isAlive() && !handedOver && !ended)
            respond(WriteResponse.of(Outcome.UNKNOWN, "", "the node has crashed"));
    }

    private void force() {
        Head head = world.log.head(file);
        boolean open = head.lock() >= SimFile.FIRST_WRITE;
        if (open && world.now() - startMillis < URGENT_MILLIS) {
            node.after(POLL_MILLIS, this::force);
            return;
        }
        boolean seesLock = open ? world.parts.seesOpenWrites() : head.lock() != 0;
        Release release = world.log.planRelease(seesLock ? head.former() : head.stable(), id, edit);
        if (open) world.log.handOver(head.lock());
        if (head.lock() == 0) world.log.publish(release);
        else world.log.replace(release);
        node.after(world.drawDelay(), () -> respond(WriteResponse.of(Outcome.RELEASED, "", "")));
    }

    private void attempt() {
        Head head = world.log.head(file);
        if (head.lock() == 0) {
            Release release = world.log.planRelease(head.stable(), id, edit);
            SimPoll poll = new SimPoll(world, node, release, seenApplications);
            poll.vote(vote -> world.after(world.drawDelay(), () -> commit(poll, head, release, vote)));
        } else if (world.now() - startMillis < TURN_MILLIS) {
            node.after(POLL_MILLIS, this::attempt);
        } else {
            world.mark(WriteMarker.BUSY);
            respond(WriteResponse.of(Outcome.BUSY, "", ""));
        }
    }

    /** The transaction also commits if the node has crashed since it was proposed. */
    private void commit(SimPoll poll, Head planned, Release release, WriteVerdict vote) {
        unchecked = vote.reason();
        if (!world.log.head(file).equals(planned)) {
            world.mark(WriteMarker.PLANNED_AGAIN);
            finish(poll, this::attempt);
        } else if (vote.kind() == WriteVerdict.Kind.REFUSE) {
            world.mark(
                    vote.tally().findObjection().isPresent() ? WriteMarker.REFUSED : WriteMarker.REFUSED_FOR_SILENCE);
            finish(poll, () -> respond(WriteResponse.parseFailure(Outcome.REFUSED, vote.reason())));
        } else if (vote.tally().countAgreed() == 0) {
            world.mark(WriteMarker.RELEASED_UNCHECKED);
            world.log.publish(release);
            finish(poll, () -> succeed(vote.tally(), ""));
        } else {
            world.log.open(release, poll.number(), describe(planned.stable(), release, vote.tally()));
            long revision = world.log.revision();
            long untilMillis = Math.max(world.now() + REPORTS_MILLIS_MIN, startMillis + WriteTimeouts.RESPONSE_MILLIS);
            node.after(
                    world.drawDelay(),
                    () -> poll.awaitReports(
                            revision,
                            untilMillis,
                            verdict -> world.after(world.drawDelay(), () -> resolve(poll, verdict))));
        }
    }

    private RolloutPlan describe(Release before, Release after, FleetTally votes) {
        Deadlines usual = Deadlines.DEFAULT;
        Strategy strategy = new Strategy.Checked(SimPoll.VOTE_MILLIS, usual.applyMillis(), usual.undoMillis(), true)
                .afterVote(votes.agreed().keySet());
        return new RolloutPlan(
                List.of(new FileMove(file.toCoordinate(), before.number(), after.number())),
                strategy,
                "writer",
                id,
                "",
                SimPoll.VOTE_MILLIS,
                "");
    }

    private void resolve(SimPoll poll, WriteVerdict verdict) {
        boolean confirmed = verdict.kind() == WriteVerdict.Kind.RELEASE;
        if (verdict.kind() == WriteVerdict.Kind.HAND_OVER || !world.log.close(poll.number(), confirmed)) {
            world.mark(WriteMarker.HANDED_OVER);
            world.log.handOver(poll.number(), verdict::narrow);
            finish(poll, this::followRollout);
        } else if (confirmed) {
            world.mark(WriteMarker.RELEASED);
            finish(
                    poll,
                    () -> succeed(
                            verdict.tally(),
                            verdict.tally().describeAbstentions().orElse("") + "; " + verdict.reason()));
        } else {
            world.mark(WriteMarker.ROLLED_BACK);
            finish(poll, () -> respond(WriteResponse.parseFailure(Outcome.ROLLED_BACK, verdict.reason())));
        }
    }

    private void finish(SimPoll poll, Runnable then) {
        node.after(world.drawDelay(), () -> {
            poll.close();
            then.run();
        });
    }

    private void followRollout() {
        handedOver = true;
        Rollout rollout = world.log.findEnded(id).orElse(null);
        if (rollout == null) {
            world.after(POLL_MILLIS, this::followRollout);
        } else if (rollout.record().phase().isFailure()) {
            world.mark(WriteMarker.ROLLED_BACK_BY_ROLLOUT);
            Outcome outcome = rollout.record().phase() == Phase.ABORTED ? Outcome.REFUSED : Outcome.ROLLED_BACK;
            respond(WriteResponse.parseFailure(outcome, rollout.record().reason()));
        } else {
            world.mark(WriteMarker.COMMITTED_BY_ROLLOUT);
            succeed(FleetTally.of(rollout), rollout.record().reason());
        }
    }

    private void succeed(FleetTally reports, String warning) {
        respond(WriteResponse.parseSuccess(
                0, String.join("; ", reports.describeApplied(), unchecked, warning), file.readers()));
    }

    private void respond(WriteResponse response) {
        ended = true;
        world.note(node.name(), id + " " + response.outcome());
        RecordedWrite.Mode mode = urgent ? RecordedWrite.Mode.IMMEDIATE : RecordedWrite.Mode.CHECKED;
        world.writes.add(new RecordedWrite(id, mode, file.name(), edit, startMillis, world.now(), response));
        onEnd.run();
    }
}
