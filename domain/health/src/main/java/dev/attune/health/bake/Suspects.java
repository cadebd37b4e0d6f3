package dev.attune.health.bake;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The changes that may have caused some harm, each list oldest first.
 *
 * @param testedWrites those that are left out of the writes, because they passed a canary and the harm came with a later write that had none
 * @param tuningSteps those after which the harm began within 30 seconds. A policy may take a step every minute, so an earlier one says little
 * @param onlyStepsArePrompt whether the harm began that soon after a step, and after no write
 */
record Suspects(List<Long> writes, List<Long> testedWrites, List<Long> tuningSteps, boolean onlyStepsArePrompt) {
    private static final int PROMPT_STEPS = 3;

    /**
     * @param countsRepairs whether a write is a suspect even if the application was failing before it
     * @param clearsEarlier whether a write after which the harm began within 30 seconds clears those that had run for two minutes by then
     * @param isWidespread whether several instances are harmed, which a write on one canary does not explain
     */
    static Suspects select(
            Map<Long, BakedChange> changes,
            long onset,
            boolean countsRepairs,
            boolean clearsEarlier,
            boolean isWidespread) {
        Map<Long, BakedChange> before = new LinkedHashMap<>(changes);
        before.values().removeIf(each -> each.step() > onset || onset >= each.endStep());
        List<Long> tuningSteps = before.entrySet().stream()
                .filter(each -> each.getValue().kind() == BakedChange.Kind.TUNING_STEP
                        && onset - each.getValue().step() <= PROMPT_STEPS)
                .map(Map.Entry::getKey)
                .toList();

        before.values().removeIf(each -> !each.isWrite() || (each.isBlameless() && !countsRepairs));
        if (clearsEarlier && hasPrompt(before, onset)) {
            long latest =
                    before.values().stream().mapToLong(BakedChange::step).max().orElseThrow();
            before.values().removeIf(each -> !each.isOpen() && each.step() <= latest - HarmRule.LASTING_STEPS);
        }
        boolean hasOtherCause = !tuningSteps.isEmpty()
                || before.values().stream().anyMatch(each -> each.kind() != BakedChange.Kind.ON_CANARY);
        // During an incident, a stage takes its value back, and judges the write itself.
        if ((isWidespread && hasOtherCause)
                || changes.values().stream().anyMatch(each -> each.excuse().isRepair()))
            before.values().removeIf(each -> each.kind() == BakedChange.Kind.ON_CANARY);
        List<Long> tested = clearsEarlier ? listTested(before, onset) : List.of();
        tested.forEach(before::remove);
        return new Suspects(
                List.copyOf(before.keySet()), tested, tuningSteps, !tuningSteps.isEmpty() && !hasPrompt(before, onset));
    }

    private static List<Long> listTested(Map<Long, BakedChange> writes, long onset) {
        long untestedStep = writes.values().stream()
                .filter(each -> !each.hadCanary() && onset - each.step() <= PROMPT_STEPS)
                .mapToLong(BakedChange::step)
                .max()
                .orElse(Long.MIN_VALUE);
        return writes.entrySet().stream()
                .filter(each -> each.getValue().kind() == BakedChange.Kind.RELEASED
                        && each.getValue().hadCanary()
                        && each.getValue().step() <= untestedStep)
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean hasPrompt(Map<Long, BakedChange> writes, long onset) {
        return writes.values().stream().anyMatch(each -> onset - each.step() <= PROMPT_STEPS);
    }
}
