package dev.attune.autopilot.tuning.describe;

import static dev.attune.api.ApiValues.finiteOrNull;
import static dev.attune.api.ApiValues.time;

import dev.attune.access.Principal;
import dev.attune.api.tuning.PolicyDescription;
import dev.attune.api.tuning.PolicyMeasurements;
import dev.attune.autopilot.tuning.service.PolicyQueryService;
import dev.attune.autopilot.tuning.state.DecisionEntry;
import dev.attune.autopilot.tuning.state.LoadedPolicy;
import dev.attune.autopilot.tuning.state.PolicyContext;
import dev.attune.autopilot.tuning.state.PolicyId;
import dev.attune.autopilot.tuning.state.TargetFile;
import dev.attune.config.format.Documents;
import dev.attune.config.release.FileKeys;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Release;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.policies.PolicyCache;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.files.tuned.DeclaredValues;
import dev.attune.signals.expression.Evaluation;
import dev.attune.signals.expression.Expression;
import dev.attune.tuning.decision.RecordedDecision;
import dev.attune.tuning.policy.Method;
import dev.attune.tuning.policy.PresetExpander;
import dev.attune.tuning.policy.TuningPolicy;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Describes stored policies. Any node serves any call. Thread-safe; blocks. */
public final class PolicyDescriptionService {
    private final KeyspaceClient reads;
    private final PolicyQueryService policies;
    private final PolicyCache cache;

    public PolicyDescriptionService(KeyspaceClient reads, PolicyQueryService policies, PolicyCache cache) {
        this.reads = reads;
        this.policies = policies;
        this.cache = cache;
    }

    /** Returns the description of a policy. Fails with {@code NOT_FOUND}. */
    public PolicyDescription describe(Principal caller, PolicyId id) {
        PolicyContext found = policies.one(caller, id);
        Release release = cache.release(found.policy().file(), found.policy().release());
        return createDescription(found.policy().spec(), Documents.decode(release.text()), findDeclared(found));
    }

    private @Nullable String findDeclared(PolicyContext at) {
        return TargetFile.find(cache, at.view(), at.policy().target())
                .flatMap(file -> file.setting(at.policy().key()))
                .map(current -> DeclaredValues.findDeclared(
                        reads, at.policy().target(), at.policy().key(), current.text()))
                .map(Secrets::mask)
                .orElse(null);
    }

    /** Returns what the newest decisions measured with the policy's current expression. Fails with {@code NOT_FOUND}. */
    public PolicyMeasurements listMeasurements(Principal caller, PolicyId id, int limit) {
        String expression =
                findExpression(policies.one(caller, id).policy().spec()).text();
        Map<DecisionEntry.Source, Boolean> comparable = new HashMap<>();
        return new PolicyMeasurements(policies.decisions(id, 0, limit, true).stream()
                .map(PolicyQueryService.Shown::entry)
                .takeWhile(
                        each -> comparable.computeIfAbsent(each.source(), source -> measures(id, source, expression)))
                .sorted(Comparator.comparingLong(DecisionEntry::atMillis))
                .map(each -> new PolicyMeasurements.Point(time(each.atMillis()), finiteOrNull(readMeasurement(each))))
                .toList());
    }

    private boolean measures(PolicyId id, DecisionEntry.Source source, String expression) {
        Coordinate file = source.coordinate(id);
        if (reads.one(FileKeys.release(file, source.release()), ReadLevel.STALE).isEmpty()) return false;
        return LoadedPolicy.in(cache.page(file, source.release()), file).stream()
                .anyMatch(each -> each.id().equals(id)
                        && findExpression(each.spec()).text().equals(expression));
    }

    private static double readMeasurement(DecisionEntry entry) {
        Bytes record = entry.recordBytes();
        if (RecordedDecision.isOfHillClimbing(record)) return Double.NaN;
        Map<String, Evaluation> signals = RecordedDecision.read(record).tick().signals();
        Evaluation main = signals.get(signals.containsKey("when") ? "when" : "metric");
        return main == null ? Double.NaN : main.value();
    }

    private static PolicyDescription createDescription(TuningPolicy policy, String file, @Nullable String declared) {
        String name = policy.metadata().name();
        String yaml =
                Secrets.mask(PresetExpander.describe(file, name, policy.rhythm().steps()));
        if (policy.method() instanceof Method.ByGoal by)
            return new PolicyDescription(
                    name,
                    yaml,
                    by.metric().text(),
                    by.goal().direction().name().toLowerCase(Locale.ROOT),
                    by.goal().value(),
                    declared);
        return new PolicyDescription(name, yaml, findExpression(policy).text(), null, null, declared);
    }

    private static Expression findExpression(TuningPolicy policy) {
        if (policy.method() instanceof Method.ByGoal goal) return goal.metric();
        return policy.method() instanceof Method.ByThreshold threshold
                ? threshold.when()
                : ((Method.ByClimb) policy.method()).maximize();
    }
}
