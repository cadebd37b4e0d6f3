package dev.attune.e2e.model;

import dev.attune.model.config.Release;
import dev.attune.model.rollout.Judgement;
import dev.attune.rollout.plan.Strategy;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import java.util.List;
import java.util.stream.Stream;

/** The instances of the shop, and guards that judge them. Any value of {@code pool} but the first one has the same effect on them. */
final class ReactingFleet {
    static final List<Instance> SHOP =
            Stream.of(Instance.values()).filter(each -> each.app == App.SHOP).toList();

    private static final String PROD = InMemoryNode.ENVIRONMENT;
    private static final int STEPS_MAX = 12;
    private static final long STEP_MILLIS = 100_000;

    private final InMemoryNode node;
    private Effect effect = Effect.GOOD;
    private long reached;

    /** What a new value does. */
    enum Effect {
        /** One instance refuses it. */
        REFUSED,
        /** It fails every request. */
        HARMFUL,
        GOOD
    }

    ReactingFleet(InMemoryNode node) {
        this.node = node;
        node.rollouts.afterEachMove(this::countReached);
    }

    /** Gives the values of later writes an effect, and starts counting the instances that they reach. */
    void expect(Effect next) {
        effect = next;
        reached = 0;
        long earlier = listRollouts().size();
        node.protection.refuseWrites(next == Effect.REFUSED);
        node.rollouts.refuseIf((rollout, instance) ->
                next == Effect.REFUSED && rollout > earlier && instance.equals(Instance.SHOP_2.toString()));
    }

    /** Returns the highest number of instances that have had the value at once. */
    long countReached() {
        reached = Math.max(reached, countServed());
        return reached;
    }

    long countServed() {
        return SHOP.stream().filter(this::hasValue).count();
    }

    private boolean hasValue(Instance instance) {
        return !read(instance, App.SHOP.file).contains("pool: 200")
                || read(instance, "flags.json").matches("(?s).*defaultVariant\\W+off.*");
    }

    private String read(Instance instance, String file) {
        return node.findServed(instance, file)
                .map(Release::text)
                .map(text -> text.toUtf8())
                .orElse("");
    }

    /** Lets time pass until all rollouts have ended. */
    void finishRollouts() {
        for (int step = 0; step < STEPS_MAX; step++) {
            List<RolloutRecord> open = listRollouts().stream()
                    .filter(each -> !each.phase().isEnd())
                    .toList();
            if (open.isEmpty()) return;
            open.stream().filter(this::isGuarded).forEach(this::judge);
            node.millis.addAndGet(STEP_MILLIS);
            node.settle();
        }
        throw new AssertionError("A rollout does not end: " + listRollouts());
    }

    private boolean isGuarded(RolloutRecord rollout) {
        if (rollout.phase() != Phase.STAGE) return false;
        Strategy.Progressive stages = (Strategy.Progressive) rollout.plan().strategy();
        return node.hasKey(RolloutKeys.guards(PROD, rollout.number()))
                || (stages.mayBeProtected(rollout.at().stage())
                        && node.hasKey(RolloutKeys.firstGuards(PROD, rollout.number())));
    }

    private void judge(RolloutRecord rollout) {
        boolean fails = effect == Effect.HARMFUL && countServed() > 0;
        node.rollouts.judge(PROD, rollout.number(), fails ? Judgement.FAILED : Judgement.PASSED, "errors");
    }

    private List<RolloutRecord> listRollouts() {
        return Stream.iterate(1L, number -> node.hasKey(RolloutKeys.record(PROD, number)), number -> number + 1)
                .map(number -> node.rollouts.record(PROD, number))
                .toList();
    }
}
