package dev.attune.services.delivery.rollouts;

import dev.attune.api.health.Finding;
import dev.attune.model.rollout.Judgement;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.rollout.record.StoredReasons;
import dev.attune.rollout.record.VerdictRecord;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.problems.OpenProblem;
import dev.attune.services.base.problems.ProblemScope;
import dev.attune.services.base.problems.ProblemSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Finds the rollouts whose guards see harm that they cannot attribute to the release, or cannot be evaluated. */
record HeldRollouts(KeyspaceClient store, Supplier<List<RolloutRecord>> unfinished) implements ProblemSource {
    @Override
    public List<OpenProblem> find(long nowMillis) {
        return unfinished.get().stream().flatMap(each -> check(each).stream()).toList();
    }

    private Optional<OpenProblem> check(RolloutRecord rollout) {
        List<String> applications = rollout.plan().files().stream()
                .map(each -> each.file().application())
                .distinct()
                .toList();
        return store.one(RolloutKeys.verdict(rollout.environment(), rollout.number()), ReadLevel.STALE)
                .flatMap(stored -> describe(rollout, RolloutRecordCodec.decodeVerdict(stored.value())))
                .map(each -> new OpenProblem(new ProblemScope(rollout.environment(), applications, false), each));
    }

    private static Optional<Finding> describe(RolloutRecord rollout, VerdictRecord verdict) {
        String address = rollout.environment() + "/" + rollout.number();
        String arguments = rollout.environment() + " " + rollout.number();
        if (verdict.at(rollout.step()) == Judgement.HELD)
            return Optional.of(new Finding(
                    Finding.Severity.PROBLEM,
                    "rollout-held",
                    address,
                    "Requests are doing far worse than before rollout " + address + ", which waits for a recovery.",
                    "For the figures, run attune rollout show " + arguments
                            + ". If the release may be the cause: attune rollout abort " + arguments));
        if (verdict.step() != rollout.step() || !StoredReasons.isUnevaluated(verdict.reason())) return Optional.empty();
        return Optional.of(Finding.advice(
                "guards-not-evaluated",
                address,
                "The guards of rollout " + address + " could not be evaluated. They are tried again every minute.",
                "Until then, its canaries keep the release. For the cause: attune rollout show " + arguments));
    }
}
