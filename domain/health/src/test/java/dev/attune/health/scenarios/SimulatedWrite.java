package dev.attune.health.scenarios;

import dev.attune.health.bake.Bake;
import dev.attune.health.canary.CanaryCandidates;
import dev.attune.health.canary.CanaryJudge;
import dev.attune.health.canary.CanaryJudge.Decision;
import dev.attune.health.canary.CanaryRule;
import dev.attune.health.work.TrafficLog;
import dev.attune.model.rollout.Judgement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Takes a protected write through its tests in a {@link SimulatedShop}. The product's judge decides, and this class moves the value as its rollout would. */
final class SimulatedWrite {
    private static final int LOST_STEPS = 2;
    private static final int REPLACEMENTS_MAX = 2;

    private final SimulatedShop shop;
    private final TrafficLog log;
    private final List<String> tested = new ArrayList<>();
    private Bake bake;
    private CanaryJudge judge;
    private int replacements;
    private int failures;

    SimulatedWrite(SimulatedShop shop) {
        this.shop = shop;
        this.log = shop.beginProtectedWrite();
    }

    Decision run() {
        return run(0);
    }

    /** @param delaySeconds how late the leader notices the write */
    Decision run(int delaySeconds) {
        long first = log.step();
        bake = new Bake(log, first, null);
        bake.begin(log, 1, first, true);
        Decision decision = test(first, delaySeconds);
        while (decision.result() == Judgement.IDLE || (decision.result() == Judgement.DOUBT && failures == 1)) {
            decision = awaitRecovery();
            if (decision.result() == Judgement.WELL) decision = test(log.step(), 0);
        }
        if (decision.result() != Judgement.PASSED && decision.result() != Judgement.NOT_JUDGED) shop.giveTo(Set.of());
        return decision.result() == Judgement.DOUBT ? new Decision(Judgement.FAILED, decision.reason()) : decision;
    }

    private Decision test(long changedStep, int delaySeconds) {
        Set<String> busy = CanaryCandidates.listBusy(log);
        String canary = IntStream.range(0, shop.countInstances())
                .mapToObj(i -> "i" + i)
                .min(Comparator.comparing((String each) -> !busy.contains(each)).thenComparing(tested::contains))
                .orElseThrow();
        tested.add(canary);
        shop.giveTo(Set.of(canary));
        while (shop.seconds() < delaySeconds) advance();
        if (judge == null) judge = new CanaryJudge(log, changedStep);
        int[] absentSteps = {0};
        Decision decision = await(() -> {
            absentSteps[0] = shop.isUp(canary) ? 0 : absentSteps[0] + 1;
            if (absentSteps[0] >= LOST_STEPS) return new Decision(Judgement.DOUBT, "it was disconnected");
            boolean isOverdue = log.step() - changedStep >= CanaryRule.DEADLINE_STEPS;
            var stage = new CanaryJudge.Stage(
                    Set.of(canary), changedStep, true, isOverdue, replacements < REPLACEMENTS_MAX);
            Decision found = judge.decide(shop.review(), log, stage);
            boolean releases = found.result() == Judgement.PASSED || found.result() == Judgement.NOT_JUDGED;
            return releases && absentSteps[0] > 0 ? new Decision(Judgement.WAITING, "") : found;
        });
        if (decision.result() == Judgement.IDLE) replacements++;
        if (decision.result() == Judgement.DOUBT) failures++;
        return decision;
    }

    private Decision awaitRecovery() {
        shop.giveTo(Set.of());
        long withdrawnStep = log.step();
        return await(() -> {
            Decision found = judge.awaitRecovery(
                    log, withdrawnStep, tested.stream().filter(shop::isUp).toList());
            boolean isMissing = IntStream.range(0, shop.countInstances()).anyMatch(i -> !shop.isUp("i" + i));
            return found.result() == Judgement.WELL && isMissing ? new Decision(Judgement.WAITING, "") : found;
        });
    }

    private Decision await(Supplier<Decision> check) {
        Decision decision = check.get();
        for (; decision.result() == Judgement.WAITING; decision = check.get()) advance();
        return decision;
    }

    private void advance() {
        shop.advance();
        bake.check(log, Bake.Deaths.NONE);
    }

    int countTests() {
        return tested.size();
    }
}
