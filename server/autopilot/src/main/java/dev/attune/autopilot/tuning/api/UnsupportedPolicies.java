package dev.attune.autopilot.tuning.api;

import dev.attune.api.health.Finding;
import dev.attune.autopilot.tuning.state.AppPolicies;
import dev.attune.autopilot.tuning.state.LoadedPolicy;
import dev.attune.autopilot.tuning.state.TuningSnapshot;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.problems.OpenProblem;
import dev.attune.services.base.problems.ProblemScope;
import dev.attune.services.base.problems.ProblemSource;
import dev.attune.services.files.policies.InstanceReader;
import dev.attune.services.files.policies.PolicyCache;
import dev.attune.tuning.decision.Mode;
import java.util.ArrayList;
import java.util.List;

/** Finds the stored policies that are paused because they use a removed feature. Thread-safe; blocks. */
public record UnsupportedPolicies(KeyspaceClient reads, PolicyCache cache) implements ProblemSource {
    @Override
    public List<OpenProblem> find(long nowMillis) {
        TuningSnapshot snapshot = TuningSnapshot.read(reads, ReadLevel.STALE);
        List<OpenProblem> found = new ArrayList<>();
        for (List<Coordinate> sources : snapshot.sources().values()) {
            AppPolicies app = AppPolicies.read(reads, InstanceReader.NONE, cache, snapshot, sources);
            for (LoadedPolicy each : app.tuning())
                if (each.spec().mode() != Mode.OFF && !app.canRun(each)) found.add(describe(app, each));
        }
        return found;
    }

    private static OpenProblem describe(AppPolicies app, LoadedPolicy policy) {
        return new OpenProblem(
                new ProblemScope(policy.id().environment(), List.of(policy.id().application()), false),
                new Finding(
                        policy.spec().mode() == Mode.RECOMMEND ? Finding.Severity.ADVICE : Finding.Severity.PROBLEM,
                        "policy-unsupported",
                        policy.id().toString(),
                        "Policy " + policy.id() + " is paused, and its key keeps its value: "
                                + app.describeUnsupported(policy) + ".",
                        policy.spec().unsupported().isEmpty()
                                ? "Check that its goal has helps, and run: attune tune resume " + policy.id()
                                : "Change or delete the policy in " + policy.file() + "."));
    }
}
