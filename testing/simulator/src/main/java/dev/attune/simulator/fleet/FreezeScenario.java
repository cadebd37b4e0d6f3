package dev.attune.simulator.fleet;

import dev.attune.rollout.plan.Deadlines;
import dev.attune.rollout.plan.Quorum;
import dev.attune.rollout.plan.Stage;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.InstanceState;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.Target;
import dev.attune.simulator.judge.BrokenInvariant;
import dev.attune.simulator.judge.Invariant;
import dev.attune.simulator.random.SeededRandom;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One rollout with the default timeouts, in which one process stands still while its connection stays open. Checks the outcome. The process
 * wakes up after the rollout at the latest, and must then get the current release. Times are in microseconds.
 */
final class FreezeScenario {
    /** The time at which the rollout is created. */
    static final long BEGIN = 6_000_000;

    static final long STAGE = 10_000_000;

    private static final long PAUSE = 10_000_000;
    private static final long NODE_PAUSE = 40_000_000;
    private static final long HEARTBEAT_TIMEOUT = 3_000_000;
    private static final long MINUTE = 60_000_000;
    private static final long DELAY_MAX = 20_000_000;

    /** Who stands still and when, and how the rollout must end. */
    enum Kind {
        BEFORE_THE_RELEASE(Phase.COMMITTED),
        BYSTANDER_IN_A_STAGE(Phase.COMMITTED),
        CANARY_AFTER_APPLYING(Phase.ROLLED_BACK),
        CANARY_AT_THE_END_OF_ITS_STAGE(Phase.ROLLED_BACK),
        BY_THE_RELEASE(Phase.ROLLED_BACK),
        ALL_BEFORE_THE_RELEASE(Phase.ROLLED_BACK),
        BEFORE_AN_ATOMIC_RELEASE(Phase.ABORTED),
        FOR_TEN_SECONDS(Phase.COMMITTED),
        UNTIL_THE_FIRST_STAGE(Phase.COMMITTED),
        A_NODE(Phase.COMMITTED),
        FIRST_PROTECTED_CANARY_FOR_A_MINUTE(Phase.COMMITTED),
        EACH_PROTECTED_CANARY_FOR_A_MINUTE(Phase.ROLLED_BACK),
        EACH_PROTECTED_CANARY_FOR_GOOD(Phase.ROLLED_BACK);

        private final Phase outcome;

        Kind(Phase outcome) {
            this.outcome = outcome;
        }

        private boolean isProtected() {
            return compareTo(FIRST_PROTECTED_CANARY_FOR_A_MINUTE) >= 0;
        }
    }

    private final FleetState fleet;
    private final SeededRandom chance;
    private final List<Instance> instances;
    private final Kind kind;
    private final int stage;
    private @Nullable Instance victim;

    FreezeScenario(FleetState fleet, SeededRandom chance, List<Instance> instances, Kind kind) {
        this.fleet = fleet;
        this.chance = chance;
        this.instances = instances;
        this.kind = kind;
        this.stage = chance.below(2);
    }

    void start(Author author) {
        fleet.judge().onMove(kind.isProtected() ? this::movedProtected : this::moved);
        fleet.time().after(BEGIN, () -> author.begin(chooseStrategy()));
        switch (kind) {
            case BEFORE_THE_RELEASE, BEFORE_AN_ATOMIC_RELEASE ->
                fleet.time().after(BEGIN - chance.between(1_000, 3_000_000), () -> freeze(any -> true));
            case ALL_BEFORE_THE_RELEASE -> fleet.time().after(BEGIN / 2, () -> instances.forEach(Instance::freeze));
            case BY_THE_RELEASE -> chance.one(instances).freezeAtNextRelease();
            case FOR_TEN_SECONDS ->
                fleet.time().after(chance.between(BEGIN / 2, BEGIN + 2 * STAGE), () -> pause(PAUSE));
            case UNTIL_THE_FIRST_STAGE -> fleet.time().after(BEGIN, () -> pause(DELAY_MAX));
            default -> {}
        }
    }

    private Strategy chooseStrategy() {
        if (kind == Kind.BEFORE_AN_ATOMIC_RELEASE) return new Strategy.Atomic(Quorum.ALL, Deadlines.DEFAULT);
        Deadlines usual = Deadlines.DEFAULT;
        if (kind.isProtected())
            return Author.planProtectedWrite(STAGE / 1_000, usual.applyMillis(), 20_000, usual.undoMillis());
        boolean guarded = chance.below(2) == 0;
        return new Strategy.Progressive(
                List.of(Stage.count(1, STAGE / 1_000, guarded), Stage.percent(50, STAGE / 1_000, guarded)),
                Strategy.Tolerance.NONE,
                Deadlines.DEFAULT.applyMillis(),
                600_000,
                Deadlines.DEFAULT.undoMillis());
    }

    private void moved(RolloutRecord record) {
        if (record.phase() == Phase.STAGE && record.at().stage() == stage) freezeInStage(record);
        Instance frozen = victim;
        if (frozen != null && frozen.isFrozen()) checkReach(record, frozen);
        if (!record.phase().isEnd()) return;
        checkOutcome(record);
        fleet.time().after(chance.between(0, 100_000), () -> instances.forEach(Instance::thaw));
    }

    /** The guards always say that the instances are well, so the rollout alone must keep a second instance safe. */
    private void movedProtected(RolloutRecord record) {
        if (record.phase().isEnd()) {
            require(record.phase() == kind.outcome, "expected: " + kind.outcome, record);
            require(record.isSecondTest(), "the first failure has decided", record);
            fleet.time().after(chance.between(0, 100_000), () -> instances.forEach(Instance::thaw));
        }
        if (record.phase() != Phase.STAGE || record.isWithdrawn()) return;
        Instance canary = chance.one(
                instances.stream().filter(each -> hasRelease(each, record)).toList());
        if (instances.stream().anyMatch(Instance::isFrozen))
            throw new BrokenInvariant(Invariant.ONE_CANARY_DOWN, canary.ref() + " is tested beside a frozen instance");
        require(victim == null || !victim.ref().equals(canary.ref()), "the same canary is tested again", record);
        if (victim != null && kind == Kind.FIRST_PROTECTED_CANARY_FOR_A_MINUTE) return;
        victim = canary;
        fleet.time().after(chance.between(0, STAGE - 500_000), () -> {
            canary.freeze();
            if (kind != Kind.EACH_PROTECTED_CANARY_FOR_GOOD) fleet.time().after(MINUTE, canary::thaw);
        });
    }

    private void freezeInStage(RolloutRecord record) {
        Predicate<Instance> canary = each -> hasRelease(each, record);
        long sometime = chance.between(500_000, STAGE - 500_000);
        switch (kind) {
            case BYSTANDER_IN_A_STAGE -> fleet.time().after(sometime, () -> freeze(canary.negate()));
            case CANARY_AFTER_APPLYING -> fleet.time().after(sometime, () -> freeze(canary));
            case CANARY_AT_THE_END_OF_ITS_STAGE -> fleet.time().after(STAGE - 100_000, () -> freeze(canary));
            case A_NODE -> {
                // The pause must begin while the node waits for responses.
                SimRolloutNode node = chance.one(fleet.reachable());
                long delay = (chance.below(2) == 0 ? 0 : STAGE) + chance.between(0, 30_000);
                fleet.time().after(delay, () -> fleet.centre().pause(node.number(), NODE_PAUSE));
                fleet.time()
                        .after(delay + HEARTBEAT_TIMEOUT, () -> node.sessions().forEach(SimSession::close));
            }
            default -> {}
        }
    }

    private void freeze(Predicate<Instance> eligible) {
        if (victim != null) return;
        Instance chosen = chance.one(instances.stream().filter(eligible).toList());
        chosen.freeze();
        victim = chosen;
    }

    private void pause(long span) {
        Instance paused = chance.one(instances);
        paused.freeze();
        fleet.time().after(span, paused::thaw);
    }

    private boolean hasRelease(Instance instance, RolloutRecord record) {
        var file = record.plan().files().get(0);
        return Objects.equals(fleet.judge().board().state(instance.ref()).get(file.file()), file.after());
    }

    /** No stage follows that of a frozen canary, and a frozen bystander does not become a canary. */
    private void checkReach(RolloutRecord record, Instance frozen) {
        boolean staged = record.phase() == Phase.STAGE;
        if (kind.outcome == Phase.COMMITTED)
            require(!staged || !hasRelease(frozen, record), frozen.ref() + " is a canary", record);
        else
            require(
                    record.phase() != Phase.DO_COMMIT && !(staged && record.at().stage() > stage),
                    "the stage of " + frozen.ref() + " has passed",
                    record);
    }

    private void checkOutcome(RolloutRecord record) {
        require(record.phase() == kind.outcome, "expected: " + kind.outcome, record);
        Instance frozen = victim;
        if (frozen != null)
            require(record.reason().contains(frozen.ref() + " "), frozen.ref() + " is not named", record);
        if (kind.outcome != Phase.COMMITTED || kind == Kind.A_NODE) return;
        long delay = fleet.time().now() - BEGIN - 2 * STAGE;
        require(delay <= DELAY_MAX, "it ends " + delay / 1_000 + " ms late", record);
        if (frozen != null) return;
        Board.Entry entry = Objects.requireNonNull(fleet.judge().board().entry(record.number()));
        for (Target each : entry.targets().values())
            require(each.progress().state() == InstanceState.APPLIED, "a target ends " + each.progress(), record);
        require(record.reason().isEmpty(), "a pause is reported", record);
    }

    private void require(boolean holds, String problem, RolloutRecord record) {
        if (!holds)
            throw new BrokenInvariant(
                    Invariant.STUCK_DECIDES_NOTHING,
                    kind + ": " + problem + " in " + record.at() + ": " + record.reason());
    }
}
