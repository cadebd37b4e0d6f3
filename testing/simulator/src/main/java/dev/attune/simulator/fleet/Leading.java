package dev.attune.simulator.fleet;

import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.coordinate.CoordinatorInput;
import dev.attune.rollout.coordinate.FleetCensus;
import dev.attune.rollout.coordinate.PointerMove;
import dev.attune.rollout.coordinate.Presence;
import dev.attune.rollout.coordinate.RollCall;
import dev.attune.rollout.coordinate.RunningClock;
import dev.attune.rollout.coordinate.Transition;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutId;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.simulator.random.SeededRandom;
import dev.attune.simulator.reach.RolloutMarker;
import dev.attune.store.CommandResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs the coordinator while its server believes to lead. */
final class Leading {
    private final FleetState fleet;
    private final SimRolloutNode node;
    private final SeededRandom chance;
    private final SimDirectory directory;
    private final TreeMap<Long, Observed> observed = new TreeMap<>();
    // Until this node's own state shows what it did, the coordinator would only say the same again.
    private final Map<Long, Long> awaits = new HashMap<>();
    private final RunningClock clock = new RunningClock();
    private boolean leads;

    /** This leader's knowledge about the instances of a rollout. */
    private final class Observed {
        final RollCall rollCall = new RollCall(fleet::newRollCall);
        boolean callingRoll;
        final Presence presence = new Presence();
        final FleetCensus census = new FleetCensus();
        Optional<SortedSet<InstanceRef>> targets = Optional.empty();
        boolean polling;
        // The last poll that no step has seen, and the revision at which it began.
        FleetCensus.@Nullable Poll unseen;
        long polledRevision;
    }

    Leading(FleetState fleet, SimDirectory directory, SimRolloutNode node, SeededRandom chance) {
        this.directory = directory;
        this.fleet = fleet;
        this.node = node;
        this.chance = chance;
    }

    /** The process ended. */
    void die() {
        if (leads)
            for (Board.Entry each : fleet.judge().board().running()) {
                RolloutRecord record = each.record();
                if (record != null) fleet.reach().mark(RolloutMarker.valueOf("COORDINATOR_DIED_IN_" + record.phase()));
                if (each.targets().values().stream()
                        .anyMatch(target -> target.progress().state() == InstanceState.RESTARTING))
                    fleet.reach().mark(RolloutMarker.COORDINATOR_DIED_DURING_RESTART);
            }
        resign();
    }

    private void resign() {
        leads = false;
        observed.clear();
        awaits.clear();
    }

    void advance() {
        if (!fleet.centre().leads(node.number())) {
            resign();
            return;
        }
        leads = true;
        for (Rollout each : node.activeRollouts()) {
            RolloutRecord record = each.record();
            Observed known = observed.computeIfAbsent(record.number(), none -> new Observed());
            poll(each, known);
            if (record.phase() == Phase.PENDING && known.targets.isEmpty()) continue;
            if (awaits.getOrDefault(record.number(), 0L) > node.revision()) continue;
            Optional<Transition> due = known.rollCall.step(
                    each,
                    around(each, known),
                    readClock(),
                    input -> fleet.parts().step(each, input));
            if (due.isEmpty()) {
                if (!known.callingRoll)
                    known.rollCall.findDuePoll(each, readClock()).ifPresent(call -> callRoll(known, call));
                continue;
            }
            awaits.put(record.number(), Long.MAX_VALUE);
            carryOut(each, due.get(), done -> {
                fleet.judge().movedBy(record.number(), node.number(), done.succeeded());
                if (done.refused()) fleet.reach().mark(RolloutMarker.STALE_COORDINATOR_REFUSED);
                if (done.succeeded()) awaits.put(record.number(), done.revision());
                else fleet.time().after(chance.between(1_000, 20_000), () -> awaits.remove(record.number()));
            });
        }
    }

    private long readClock() {
        return clock.read(fleet.centre().clockMillis(node.number()));
    }

    private void callRoll(Observed known, long call) {
        known.callingRoll = true;
        directory.poll(
                each -> each.callRoll(call),
                poll -> node.receive(() -> {
                    known.callingRoll = false;
                    known.rollCall.record(call, poll, readClock());
                }));
    }

    private void poll(Rollout rollout, Observed known) {
        if (known.polling) return;
        known.polling = true;
        long revision = node.revision();
        directory.poll(
                any -> true,
                poll -> node.receive(() -> {
                    known.polling = false;
                    known.unseen = poll;
                    known.polledRevision = revision;
                    known.presence.observe(readClock(), rollout.targets().keySet(), known.census.update(poll));
                    if (rollout.record().phase() != Phase.PENDING || known.targets.isPresent()) return;
                    known.targets = fleet.parts().findTargets(poll);
                    if (known.targets.isEmpty()) fleet.reach().mark(RolloutMarker.AWAITED_UNREACHABLE_NODE);
                }));
    }

    private CoordinatorInput around(Rollout rollout, Observed known) {
        RolloutRecord record = rollout.record();
        long now = readClock();
        Presence presence = known.presence;
        long elapsed = presence.elapsedMillis(now, record.step());
        CoordinatorInput.Timers timers = presence.measure(now, rollout);
        if (known.unseen != null) known.census.recordVoters(rollout, known.unseen, known.polledRevision);
        known.unseen = null;
        SortedSet<InstanceRef> concerned =
                record.phase() == Phase.PENDING ? known.targets.orElseThrow() : known.census.listNewcomers(rollout);
        return new CoordinatorInput(
                concerned,
                presence.absentMillis(now),
                elapsed,
                fleet.time().now() / 1_000,
                node.board().stands(record),
                node.rollouts().waits(record),
                node.rollouts().verdict(new RolloutId(record.environment(), record.number())),
                timers,
                known.census.findAtSwitch(rollout),
                known.census.listReplacing(rollout),
                Set.of(),
                Set.of());
    }

    /**
     * What became of a transition.
     *
     * @param succeeded whether all of it was carried out
     * @param refused whether some of it was refused, because what it rests on has changed
     * @param revision of its last transaction
     */
    record Done(boolean succeeded, boolean refused, long revision) {
        private static final Done NOTHING = new Done(false, false, 0);

        private Done with(@Nullable CommandResult result) {
            boolean so = SimRolloutNode.succeeded(result);
            long at = result == null ? 0 : result.revision();
            return new Done(succeeded && so, refused || (result != null && !so), Math.max(revision, at));
        }
    }

    /** Carries a transition out; nothing happens when a pointer does not stand where it should. */
    void carryOut(Rollout rollout, Transition transition, Consumer<Done> done) {
        List<Transition.Part> parts = new ArrayList<>();
        if (transition instanceof Transition.Move move) {
            for (PointerMove each : move.pointers()) {
                Board.Pointer now = node.board().pointer(each.file());
                if (now == null || !stands(now, each)) {
                    done.accept(Done.NOTHING);
                    return;
                }
                parts.add(part(each, now));
            }
        }
        List<Operation.Txn> txns = fleet.parts().txns(rollout, transition, parts);
        fleet.trace()
                .note(
                        "n" + node.number(),
                        "coordinates",
                        rollout.record().number(),
                        rollout.record().step());
        Done[] all = {new Done(true, false, 0)};
        int[] left = {txns.size()};
        for (Operation.Txn each : txns)
            node.propose(each, result -> {
                all[0] = all[0].with(result);
                if (--left[0] == 0) done.accept(all[0]);
            });
    }

    private static boolean stands(Board.Pointer now, PointerMove move) {
        return now.pointer().stable() == move.from().stable()
                && now.pointer().rollout() == move.from().rollout();
    }

    static Transition.Part part(PointerMove move, Board.Pointer now) {
        Coordinate file = move.file();
        SimPointer next = new SimPointer(move.stable(), move.rollout(), move.cohortRelease(), move.cohort());
        return new Transition.Part(
                List.of(Compare.modRevisionIs(SimPointer.key(file), now.revision())),
                List.of(Operation.Put.of(SimPointer.key(file), next.encode())));
    }
}
