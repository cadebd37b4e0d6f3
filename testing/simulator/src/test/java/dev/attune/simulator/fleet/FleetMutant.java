package dev.attune.simulator.fleet;

import dev.attune.model.kv.Compare;
import dev.attune.model.kv.Operation;
import dev.attune.model.rollout.Answer;
import dev.attune.rollout.agent.Agent;
import dev.attune.rollout.agent.InstanceWrite;
import dev.attune.rollout.coordinate.Coordinator;
import dev.attune.rollout.coordinate.CoordinatorInput;
import dev.attune.rollout.coordinate.FilePointerState;
import dev.attune.rollout.coordinate.FleetCensus;
import dev.attune.rollout.coordinate.PointerMove;
import dev.attune.rollout.coordinate.Transition;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.RestartPlan;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.simulator.judge.Invariant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Supplier;

/** Known ways to get rollouts wrong, each with the invariants that may notice it; numbers are those of the museum. */
enum FleetMutant {
    /** 29: a coordinator that was succeeded decides as well. */
    DECIDES_TWICE(
            () -> new FleetParts() {
                @Override
                public List<Operation.Txn> txns(
                        Rollout rollout, Transition transition, List<Transition.Part> pointers) {
                    List<Operation.Txn> unguarded = new ArrayList<>();
                    for (Operation.Txn sound : FleetParts.super.txns(rollout, transition, pointers)) {
                        List<Compare> compares = new ArrayList<>(sound.compares());
                        compares.removeIf(each -> isRecord(rollout, each));
                        unguarded.add(new Operation.Txn(compares, sound.then(), sound.otherwise()));
                    }
                    return unguarded;
                }
            },
            Invariant.ONE_DECISION,
            Invariant.TOTALS_ADD_UP,
            Invariant.STEP_FENCED),
    /** 30: an instance that is cut off uses what it holds after a while. */
    USES_PREPARED_ON_TIMEOUT(
            () -> new FleetParts() {
                @Override
                public boolean waitsForDecision() {
                    return false;
                }
            },
            Invariant.NO_EARLY_EFFECT),
    /** The leader assumes that a node which does not respond has no instances. */
    SKIPS_UNREACHABLE_NODES(
            () -> new FleetParts() {
                @Override
                public Optional<SortedSet<InstanceRef>> findTargets(FleetCensus.Poll poll) {
                    return new FleetCensus.Poll(poll.responses(), Set.of()).findTargets();
                }
            },
            Invariant.EVERY_INSTANCE_ASKED),
    /** The coordinator restarts all instances at once. */
    IGNORES_RESTART_BATCH(
            () -> new FleetParts() {
                @Override
                public Optional<Transition> step(Rollout rollout, CoordinatorInput around) {
                    Optional<Transition> sound = FleetParts.super.step(rollout, around);
                    if (sound.isPresent()) return sound;
                    var plan = rollout.record().plan();
                    var unlimited = new RestartPlan(
                            plan.restarts().scope(),
                            RestartPlan.BATCH_MAX,
                            plan.restarts().timeoutMillis());
                    return FleetParts.super.step(
                            new Rollout(
                                    rollout.record().withPlan(plan.withRestarts(unlimited)),
                                    rollout.recordRevision(),
                                    rollout.targets()),
                            around);
                }
            },
            Invariant.RESTARTS_IN_TURN),
    /** A protected write waits for a person where a rollout would. */
    PAUSES_PROTECTED_WRITES(
            () -> new FleetParts() {
                @Override
                public Optional<Transition> step(Rollout rollout, CoordinatorInput around) {
                    return FleetParts.super
                            .step(rollout, around)
                            .map(sound -> sound instanceof Transition.Move move
                                            && move.next().reason().contains("could not judge")
                                    ? new Transition.Move(
                                            rollout.record().withPaused(true, "undecided"), List.of(), false)
                                    : sound);
                }
            },
            Invariant.WRITES_NEVER_PAUSE),
    /** 31: a stage reaches one instance too many. */
    STAGE_LIMIT_OFF_BY_ONE(OffByOne::new, Invariant.BLAST_RADIUS),
    /** 32: an answer is taken for the present step, whichever it names. */
    TAKES_STALE_STEPS(
            () -> new FleetParts() {
                @Override
                public boolean answered(Agent agent, long subscription, Answer answer, long step) {
                    return step >= 1
                            && agent.answered(
                                    subscription, new Answer(answer.kind(), answer.rollout(), step, answer.reason()));
                }
            },
            Invariant.STEP_FENCED,
            Invariant.UNIFORM_FLEET),
    /** The pointers move when everyone has voted, before the value is held and the switch decided. */
    SWITCHES_BEFORE_DECISION(() -> moving(Phase.PRE_COMMIT, true), Invariant.NO_EARLY_EFFECT),
    /** An undo that leaves the pointers where they are. */
    UNDOES_NOTHING(() -> moving(Phase.ROLLING_BACK, false), Invariant.NO_EARLY_EFFECT, Invariant.UNIFORM_FLEET),
    /** An ended rollout keeps its files. */
    KEEPS_FILES(() -> moving(Phase.COMMITTED, false), Invariant.ROLLOUTS_END),
    /** An instance says that it holds the value, and has not written it. */
    VOTES_WITHOUT_WRITING(
            () -> new FleetParts() {
                @Override
                public boolean stagesDurably() {
                    return false;
                }
            },
            Invariant.PREPARED_IS_DURABLE),
    /** Those that are lost are not counted. */
    FORGETS_THE_LOST(
            () -> new FleetParts() {
                @Override
                public Optional<Transition> step(Rollout rollout, CoordinatorInput around) {
                    Rollout left = rollout.copy();
                    if (rollout.record().phase() != Phase.PENDING)
                        left.targets().values().removeIf(each -> each.progress().state() == InstanceState.LOST);
                    return Coordinator.step(left, around);
                }
            },
            Invariant.QUORUM_KEPT,
            Invariant.TOTALS_ADD_UP),
    /** A rollout that waited in the queue rolls back to the release that was current when it was created. */
    ROLLS_BACK_TOO_FAR(RollsBackTooFar::new, Invariant.SUCCESS_IS_FINAL),
    /** A checked rollout takes the silence of all instances for consent. */
    SILENCE_IS_CONSENT(TakesSilenceForConsent::new, Invariant.INVALID_IS_REFUSED),
    /** An orderly stop counts as a crash. */
    STOP_IS_CRASH(
            () -> new FleetParts() {
                @Override
                public boolean noticesStops() {
                    return false;
                }
            },
            Invariant.STOPS_ARE_HARMLESS),
    /** The last phase does not wait for the instances. */
    ENDS_EARLY(EndsEarly::new, Invariant.TOTALS_ADD_UP, Invariant.QUORUM_KEPT),
    /** An answer is written though the rollout has moved on. */
    WRITES_WITHOUT_STEP(
            () -> new FleetParts() {
                @Override
                public Operation.Txn txn(InstanceWrite write) {
                    Operation.Txn sound = write.txn();
                    return new Operation.Txn(sound.compares().subList(1, 2), sound.then(), sound.otherwise());
                }
            },
            Invariant.STEP_FENCED,
            Invariant.TOTALS_ADD_UP);

    @SuppressWarnings("ImmutableEnumChecker") // a constructor reference
    private final Supplier<FleetParts> parts;

    @SuppressWarnings("ImmutableEnumChecker") // never changed
    private final Set<Invariant> noticed;

    FleetMutant(Supplier<FleetParts> parts, Invariant first, Invariant... others) {
        this.parts = parts;
        noticed = EnumSet.of(first, others);
    }

    FleetParts parts() {
        return parts.get();
    }

    Set<Invariant> noticed() {
        return noticed;
    }

    private static boolean isRecord(Rollout rollout, Compare compare) {
        RolloutRecord record = rollout.record();
        return compare.range().start().equals(RolloutKeys.record(record.environment(), record.number()));
    }

    /** Moves the pointers to the new releases when a record comes to {@code phase}, or does not move them at all. */
    private static FleetParts moving(Phase phase, boolean switches) {
        return new FleetParts() {
            @Override
            public Optional<Transition> step(Rollout rollout, CoordinatorInput around) {
                return Coordinator.step(rollout, around).map(each -> {
                    if (!(each instanceof Transition.Move move) || move.next().phase() != phase) return each;
                    List<PointerMove> pointers = new ArrayList<>();
                    long number = move.next().number();
                    if (switches)
                        for (FileMove file : move.next().plan().files())
                            pointers.add(PointerMove.ofAll(
                                    new FilePointerState(file.file(), file.before(), number), file.after(), number));
                    return new Transition.Move(move.next(), pointers, move.exact());
                });
            }
        };
    }

    private static final class OffByOne implements FleetParts {
        @Override
        public Optional<Transition> step(Rollout rollout, CoordinatorInput around) {
            return Coordinator.step(rollout, around).map(each -> {
                if (!(each instanceof Transition.Move move) || move.next().phase() != Phase.STAGE) return each;
                List<PointerMove> pointers = new ArrayList<>();
                for (PointerMove pointer : move.pointers()) {
                    List<InstanceRef> cohort = new ArrayList<>(pointer.cohort());
                    rollout.targets().keySet().stream()
                            .filter(other -> !cohort.contains(other))
                            .findFirst()
                            .ifPresent(cohort::add);
                    pointers.add(new PointerMove(
                            pointer.from(), pointer.stable(), pointer.rollout(), pointer.cohortRelease(), cohort));
                }
                return new Transition.Move(move.next(), pointers, move.exact());
            });
        }
    }

    private static final class RollsBackTooFar implements FleetParts {
        private final Map<Long, List<FileMove>> whenQueued = new HashMap<>();

        @Override
        public Optional<Transition> step(Rollout rollout, CoordinatorInput around) {
            RolloutRecord record = rollout.record();
            if (record.phase() == Phase.QUEUED)
                whenQueued.put(record.number(), record.plan().files());
            List<FileMove> files =
                    whenQueued.getOrDefault(record.number(), record.plan().files());
            return Coordinator.step(rollout, around).map(each -> {
                if (!(each instanceof Transition.Move move) || move.next().phase() != Phase.ROLLING_BACK) return each;
                List<PointerMove> pointers = new ArrayList<>();
                for (int i = 0; i < files.size(); i++)
                    pointers.add(PointerMove.ofAll(
                            move.pointers().get(i).from(), files.get(i).before(), record.number()));
                return new Transition.Move(move.next(), pointers, move.exact());
            });
        }
    }

    private static final class TakesSilenceForConsent implements FleetParts {
        @Override
        public Optional<Transition> step(Rollout rollout, CoordinatorInput around) {
            RolloutRecord record = rollout.record();
            return Coordinator.step(rollout, around).map(each -> {
                if (record.phase() != Phase.CAN_COMMIT
                        || !(each instanceof Transition.Move move)
                        || !move.next().reason().endsWith(" voted in time")) return each;
                List<PointerMove> switched = new ArrayList<>();
                for (FileMove file : record.plan().files())
                    switched.add(PointerMove.ofAll(
                            new FilePointerState(file.file(), file.before(), record.number()),
                            file.after(),
                            record.number()));
                RolloutRecord next = record.withTargets(move.next().targets())
                        .movedTo(Phase.DO_COMMIT, move.next().reason(), around.nowMillis());
                return new Transition.Move(next, switched, true);
            });
        }
    }

    private static final class EndsEarly implements FleetParts {
        @Override
        public Optional<Transition> step(Rollout rollout, CoordinatorInput around) {
            RolloutRecord record = rollout.record();
            if (record.phase() != Phase.DO_COMMIT) return Coordinator.step(rollout, around);
            List<PointerMove> released = new ArrayList<>();
            for (FileMove each : record.plan().files())
                released.add(PointerMove.ofAll(
                        new FilePointerState(each.file(), each.after(), record.number()), each.after(), 0));
            RolloutRecord next = record.movedTo(Phase.COMMITTED, "", around.nowMillis());
            return Optional.of(new Transition.Move(next, released, true));
        }
    }
}
