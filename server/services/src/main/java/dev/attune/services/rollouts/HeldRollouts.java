package dev.attune.services.rollouts;

import dev.attune.api.health.Finding;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.rollout.record.VerdictRecord.Judgement;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.services.problems.OpenProblem;
import dev.attune.services.problems.ProblemScope;
import dev.attune.services.problems.ProblemSource;
import java.util.List;
import java.util.function.Supplier;

/** Finds the rollouts whose guards see harm that they cannot attribute to the release. */
record HeldRollouts(KeyspaceClient store, Supplier<List<RolloutRecord>> unfinished) implements ProblemSource {
    @Override
    public List<OpenProblem> find(long nowMillis) {
        return unfinished.get().stream()
                .filter(this::isHeld)
                .map(HeldRollouts::describe)
                .toList();
    }

    private boolean isHeld(RolloutRecord rollout) {
        return store.one(RolloutKeys.verdict(rollout.environment(), rollout.number()), ReadLevel.STALE)
                .filter(stored ->
                        RolloutRecordCodec.decodeVerdict(stored.value()).at(rollout.step()) == Judgement.HELD)
                .isPresent();
    }

    private static OpenProblem describe(RolloutRecord rollout) {
        String address = rollout.environment() + "/" + rollout.number();
        String arguments = rollout.environment() + " " + rollout.number();
        List<String> applications = rollout.plan().files().stream()
                .map(each -> each.file().application())
                .distinct()
                .toList();
        return new OpenProblem(
                new ProblemScope(rollout.environment(), applications, false),
                new Finding(
                        Finding.Severity.PROBLEM,
                        "rollout-held",
                        address,
                        "Requests are doing far worse than before rollout " + address + ", which waits for a recovery.",
                        "For the figures, run attune rollout show " + arguments
                                + ". If the release may be the cause: attune rollout abort " + arguments));
    }
}
