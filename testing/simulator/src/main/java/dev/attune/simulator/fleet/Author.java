package dev.attune.simulator.fleet;

import dev.attune.model.AttuneException;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.Operation;
import dev.attune.model.rollout.Judgement;
import dev.attune.model.rollout.RestartScope;
import dev.attune.rollout.coordinate.Coordinator;
import dev.attune.rollout.coordinate.FilePointerState;
import dev.attune.rollout.coordinate.PointerMove;
import dev.attune.rollout.coordinate.RolloutControl;
import dev.attune.rollout.coordinate.Transition;
import dev.attune.rollout.plan.Deadlines;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.Quorum;
import dev.attune.rollout.plan.RestartPlan;
import dev.attune.rollout.plan.RolloutKind;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.plan.Stage;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.rollout.record.VerdictRecord;
import dev.attune.simulator.random.SeededRandom;
import dev.attune.simulator.reach.RolloutMarker;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

/** Those who begin rollouts, interfere with them, and judge them. */
final class Author {
    private final FleetState fleet;
    private final SeededRandom chance;
    private final TreeMap<Coordinate, Long> releases = new TreeMap<>(Coordinates.ORDER);
    private int begun;
    private boolean ready;

    Author(FleetState fleet, SeededRandom chance) {
        this.fleet = fleet;
        this.chance = chance;
        for (Coordinate each : Coordinates.FILES) releases.put(each, 1L);
    }

    void start() {
        prepare();
        if (fleet.options().climate() != FleetOptions.Climate.FREEZE) interfere();
        judge();
    }

    /** Writes the files, until they are there. */
    private void prepare() {
        fleet.time().after(100_000, () -> {
            SimRolloutNode node = fleet.any(chance);
            if (node != null && node.board().pointer(Coordinates.FILES.get(0)) != null) {
                ready = true;
                begin();
                return;
            }
            if (node != null) {
                List<Compare> compares = new ArrayList<>();
                List<Operation> writes = new ArrayList<>();
                for (Coordinate each : Coordinates.FILES) {
                    compares.add(Compare.absent(SimPointer.key(each)));
                    SimPointer first = new SimPointer(1, 0, PointerMove.NO_COHORT, List.of());
                    writes.add(Operation.Put.of(SimPointer.key(each), first.encode()));
                }
                node.propose(new Operation.Txn(compares, writes, List.of()), result -> {});
            }
            prepare();
        });
    }

    // ---- beginning

    private void begin() {
        fleet.time().after(chance.between(1_000, fleet.options().gap() * 2), () -> {
            if (fleet.isHealed() || begun >= fleet.options().rollouts()) return;
            SimRolloutNode node = fleet.any(chance);
            // An incident is repaired by one release at a time.
            boolean busy =
                    (fleet.options().incident() || fleet.options().climate().hasPods())
                            && !fleet.judge().board().running().isEmpty();
            if (node != null && !busy && node.board().pointer(Coordinates.FILES.get(0)) != null) begin(node);
            begin();
        });
    }

    /** Begins the first rollout, of one file. */
    void begin(Strategy strategy) {
        SimRolloutNode node = Objects.requireNonNull(fleet.any(chance));
        List<FileMove> files = List.of(new FileMove(Coordinates.FILES.get(0), 1, 2));
        RolloutRecord record = RolloutRecord.created(
                1,
                new RolloutPlan(files, strategy, "ann", "", "", 20_000),
                Phase.PENDING,
                fleet.time().now() / 1_000);
        node.propose(creation(record, true, node.board()), result -> {});
    }

    private void begin(SimRolloutNode node) {
        begun++;
        Board board = node.board();
        List<FileMove> files = new ArrayList<>();
        boolean free = true;
        for (Coordinate each : Coordinates.FILES) {
            boolean last = each.equals(Coordinates.FILES.get(Coordinates.FILES.size() - 1));
            Board.Pointer pointer = board.pointer(each);
            if (pointer == null || !(chance.below(2) == 0 || (last && files.isEmpty()))) continue;
            boolean deletes = pointer.pointer().stable() != 0 && chance.below(8) == 0;
            long release = deletes ? 0 : releases.merge(each, 1L, Long::sum);
            files.add(new FileMove(each, pointer.pointer().stable(), release));
            free &= pointer.pointer().rollout() == 0;
        }
        long number = board.newest() + 1;
        boolean taken = free && chance.below(2) == 0;
        RolloutPlan plan = new RolloutPlan(files, strategy(taken), "ann", "", "", timeout(100, 800));
        boolean voted = plan.strategy() instanceof Strategy.Atomic || plan.kind() == RolloutKind.CHECKED_WRITE;
        if (voted && !fleet.options().harmless() && files.get(0).after() != 0 && chance.below(5) == 0)
            fleet.judge()
                    .outcomes()
                    .markInvalid(files.get(0).file(), files.get(0).after());
        if (fleet.options().restarts() && !(plan.strategy() instanceof Strategy.Immediate))
            plan = plan.withRestarts(new RestartPlan(RestartScope.CHANGED, 1 + chance.below(2), timeout(500, 2_000)));
        if (fleet.options().incident()
                && plan.restarts().isRequested()
                && files.get(0).after() != 0
                && chance.below(4) == 0) fleet.judge().repairs().markFatal(files.get(0));
        if (fleet.options().climate().hasPods()) plan = planForPods(files);
        RolloutRecord record = RolloutRecord.created(
                number, plan, taken ? Phase.PENDING : Phase.QUEUED, fleet.time().now() / 1_000);
        if (!free) fleet.reach().mark(RolloutMarker.QUEUED_BEHIND_ANOTHER);
        node.propose(creation(record, taken, board), result -> {});
    }

    /** Returns a plan whose timeouts relate to a pod's start as the defaults do to a slow application. */
    private RolloutPlan planForPods(List<FileMove> files) {
        int kind = fleet.options().climate() == FleetOptions.Climate.CRASH_LOOP ? 0 : chance.below(6);
        List<Stage> stages = kind < 2
                ? List.of(Stage.count(1, 0, false))
                : List.of(Stage.count(1, 400, false), Stage.percent(50, 200, false));
        Strategy strategy = kind == 2
                ? new Strategy.Atomic(Quorum.ALL, new Deadlines(1_000, 1_000, 1_000, 1_000))
                : new Strategy.Progressive(stages, Strategy.Tolerance.NONE, 1_000, 1_000, 1_000);
        if (kind == 1 || kind == 5) strategy = planProtectedWrite(400, 1_000, 1_000, 1_000);
        RolloutPlan plan = new RolloutPlan(files, strategy, "ann", "", "", 500);
        return kind < 4 ? plan.withRestarts(new RestartPlan(RestartScope.CHANGED, 1, 4_000)) : plan;
    }

    static Strategy planProtectedWrite(long stageMillis, long applyMillis, long verdictMillis, long undoMillis) {
        return new Strategy.Progressive(
                List.of(Stage.count(1, stageMillis, true)),
                Strategy.Tolerance.NONE,
                applyMillis,
                verdictMillis,
                Strategy.Progressive.Undecided.PROCEED,
                undoMillis);
    }

    private static Operation.Txn creation(RolloutRecord record, boolean taken, Board board) {
        List<Compare> compares = new ArrayList<>();
        List<Operation> writes = new ArrayList<>();
        compares.add(Compare.absent(RolloutKeys.record("prod", record.number())));
        writes.add(Operation.Put.of(RolloutKeys.record("prod", record.number()), RolloutRecordCodec.encode(record)));
        for (FileMove each : record.plan().files()) {
            Board.Pointer pointer = board.pointer(each.file());
            if (!taken || pointer == null) continue;
            FilePointerState from = new FilePointerState(each.file(), each.before(), 0);
            long stable = record.kind() == RolloutKind.PUBLISHED_WRITE ? each.after() : each.before();
            Transition.Part part = Leading.part(PointerMove.ofAll(from, stable, record.number()), pointer);
            compares.addAll(part.compares());
            writes.addAll(part.writes());
        }
        return new Operation.Txn(compares, writes, List.of());
    }

    /** Draws a timeout in milliseconds. In a harmless world, it is long enough for an election or a restart. */
    private long timeout(long min, long max) {
        return chance.between(min, max) + (fleet.options().harmless() ? 10_000 : 0);
    }

    /** @param taken whether the rollout locks its files at once */
    private Strategy strategy(boolean taken) {
        long apply = timeout(200, 1_500);
        long undo = timeout(300, 1_500);
        switch (chance.below(6)) {
            case 0, 1:
                Quorum quorum = chance.below(2) == 0 ? Quorum.ALL : Quorum.percent((int) chance.between(30, 100));
                return new Strategy.Atomic(
                        quorum, new Deadlines(timeout(200, 1_500), timeout(200, 1_500), apply, undo));
            case 2, 3:
                List<Stage> stages = new ArrayList<>();
                int percent = 0;
                for (int i = chance.below(3); i >= 0; i--) {
                    boolean judged = chance.below(3) == 0;
                    percent += (int) chance.between(1, 33);
                    long minimum = chance.between(0, 200);
                    stages.add(
                            chance.below(3) == 0
                                    ? Stage.count((int) chance.between(1, 4), minimum, judged)
                                    : Stage.percent(percent, minimum, judged));
                }
                Strategy.Tolerance tolerance = new Strategy.Tolerance(chance.below(3), chance.below(3));
                long verdict = chance.between(200, 800);
                if (stages.size() == 1 && percent % 3 != 0)
                    return planProtectedWrite(stages.get(0).minimumMillis(), apply, verdict, undo);
                Strategy.Progressive.Undecided undecided =
                        percent % 3 == 0 && !fleet.options().harmless()
                                ? Strategy.Progressive.Undecided.UNDO
                                : Strategy.Progressive.Undecided.PAUSE;
                return new Strategy.Progressive(stages, tolerance, apply, verdict, undecided, undo);
            default:
                return chance.below(3) == 0
                        ? new Strategy.Immediate(apply, undo)
                        : new Strategy.Checked(apply / 4, apply, undo, true, taken && chance.below(2) == 0, List.of())
                                .withMajority(apply % 3 == 0);
        }
    }

    // ---- interfering

    private void interfere() {
        fleet.time().after(chance.between(50_000, 1_500_000), () -> {
            SimRolloutNode node = fleet.any(chance);
            if (ready && node != null && !node.rollouts().isEmpty()) {
                Rollout rollout = chance.one(node.activeRollouts());
                RolloutControl.Kind[] kinds = RolloutControl.Kind.values();
                RolloutControl.Kind kind = kinds[chance.below(kinds.length)];
                // Once all is well someone looks after what is paused, and leaves the others alone.
                if (fleet.isHealed())
                    kind = chance.below(2) == 0 ? RolloutControl.Kind.RESUME : RolloutControl.Kind.ABORT;
                if (fleet.options().harmless() && kind == RolloutControl.Kind.ABORT) kind = RolloutControl.Kind.RESUME;
                if (fleet.options().climate().hasPods()) kind = RolloutControl.Kind.ABORT;
                boolean meddles =
                        !fleet.isHealed() && !fleet.options().climate().hasPods();
                if (meddles || rollout.record().paused()) command(node, rollout, kind);
            }
            interfere();
        });
    }

    private void command(SimRolloutNode node, Rollout rollout, RolloutControl.Kind kind) {
        try {
            Transition transition = Coordinator.command(
                    rollout,
                    new RolloutControl(kind, "bob", "because"),
                    fleet.time().now() / 1_000);
            node.leading().carryOut(rollout, transition, done -> {
                if (done.succeeded()) fleet.reach().mark(RolloutMarker.COMMAND_CARRIED_OUT);
            });
        } catch (AttuneException e) {
            // It does not stand so that it could be done.
        }
    }

    // ---- judging

    private void judge() {
        fleet.time().after(chance.between(20_000, 400_000), () -> {
            SimRolloutNode node = fleet.any(chance);
            if (node != null) {
                for (Rollout each : node.activeRollouts()) if (each.record().phase() == Phase.STAGE) judge(node, each);
            }
            judge();
        });
    }

    private void judge(SimRolloutNode node, Rollout rollout) {
        RolloutRecord record = rollout.record();
        int drawn = fleet.isHealed() || fleet.options().harmless() ? 0 : chance.below(10);
        if (drawn > 7) return;
        // A protected write leaves the length of its stage to its guards.
        if (fleet.options().climate() == FleetOptions.Climate.FREEZE
                && record.kind() == RolloutKind.PROTECTED_WRITE
                && fleet.time().now() < record.times().phaseMillis() * 1_000 + FreezeScenario.STAGE) return;
        long step = record.step();
        double score = 1;
        Judgement judgement = Judgement.PASSED;
        if (drawn == 7) {
            score = chance.below(2) == 0 ? Double.NaN : Double.POSITIVE_INFINITY;
            judgement = chance.below(2) == 0 ? Judgement.PASSED : Judgement.FAILED;
            fleet.reach().mark(RolloutMarker.VERDICT_WITHOUT_NUMBER);
        } else if (drawn == 6) {
            step = Math.max(1, step - 1);
            judgement = Judgement.FAILED;
            fleet.reach().mark(RolloutMarker.VERDICT_OF_ANOTHER_STEP);
        } else if (drawn == 5) {
            judgement = Judgement.FAILED;
        }
        judgement = chooseForTest(record, drawn, judgement);
        VerdictRecord verdict = new VerdictRecord(
                step, judgement, score, judgement == Judgement.WELL ? rollout.describeFleet() : "p99");
        node.propose(
                Operation.Put.of(RolloutKeys.verdict("prod", record.number()), RolloutRecordCodec.encode(verdict)),
                result -> {});
    }

    /** @param drawn 0 for a verdict that lets the rollout go on */
    private static Judgement chooseForTest(RolloutRecord record, int drawn, Judgement usual) {
        if (record.kind() != RolloutKind.PROTECTED_WRITE) return usual;
        if (record.isWithdrawn()) return drawn < 4 ? Judgement.WELL : drawn == 4 ? Judgement.UNTESTED : usual;
        if (drawn == 2) return Judgement.IDLE;
        return drawn >= 3 && drawn != 5 && !record.isSecondTest() ? Judgement.DOUBT : usual;
    }
}
