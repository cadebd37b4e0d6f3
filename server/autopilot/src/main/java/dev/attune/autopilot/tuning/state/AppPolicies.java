package dev.attune.autopilot.tuning.state;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.config.format.KeyPatterns;
import dev.attune.config.release.Pointer;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.policies.InstanceReader;
import dev.attune.services.files.policies.PolicyCache;
import dev.attune.services.files.policies.PolicySizeLimit;
import dev.attune.services.write.effect.ChangedFile;
import dev.attune.services.write.effect.RequiredApprovals;
import dev.attune.tuning.policy.Action;
import dev.attune.tuning.policy.Method;
import dev.attune.tuning.policy.Policy;
import dev.attune.tuning.policy.RolloutPolicy;
import dev.attune.tuning.policy.TuningPolicy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An application's policies, with the state that they depend on.
 *
 * @param snapshot the stored tuning state
 * @param tuning the tuning policies, one per name
 * @param all the policies of every kind
 * @param problems describes unreadable files, duplicate names and warnings
 * @param approvals the approvals that each tuning policy needs, by its name; empty if all applications need the same
 */
public record AppPolicies(
        TuningSnapshot snapshot,
        AppView view,
        List<LoadedPolicy> tuning,
        List<Policy> all,
        List<String> problems,
        Map<String, Integer> approvals) {
    private static final String WARNING = ": warning: policy ";

    /** @param sources the application's files that contain or once contained policies; at least one */
    public static AppPolicies read(
            KeyspaceClient reads,
            InstanceReader fleet,
            PolicyCache cachedPolicies,
            TuningSnapshot snapshot,
            List<Coordinate> sources) {
        Coordinate any = sources.get(0);
        AppView view = AppView.read(reads, fleet, any.environment(), any.application(), ReadLevel.STALE);
        AppPolicies found = new AppPolicies(
                snapshot, view, new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new HashMap<>());

        for (Coordinate file : sources) {
            Optional<Pointer> pointer = view.present(file);
            if (pointer.isEmpty()) continue;
            if (snapshot.isSkipped(file)) {
                found.problems.add(PolicySizeLimit.describeSkipped(file));
                continue;
            }
            PolicyCache.Page page = cachedPolicies.page(file, pointer.get().stable());
            found.add(file, page);
        }
        if (!view.rules().applicationApprovals().isEmpty())
            for (LoadedPolicy each : found.tuning)
                found.approvals.put(each.id().name(), countApprovals(reads, view.rules(), each));
        return found;
    }

    private static int countApprovals(KeyspaceClient reads, EnvironmentSettings rules, LoadedPolicy policy) {
        Coordinate file = policy.target();
        return new Transactions(reads)
                .read(
                        ReadLevel.STALE,
                        store -> RequiredApprovals.find(
                                        rules,
                                        List.of(file.application()),
                                        () -> List.of(new ChangedFile.Key(
                                                FileSnapshot.read(store, new FileSnapshot.SettingsCache(), file),
                                                policy.key())))
                                .count());
    }

    private void add(Coordinate file, PolicyCache.Page page) {
        if (!page.problem().isEmpty()) problems.add(file + ": " + page.problem());
        all.addAll(page.policies());
        for (LoadedPolicy each : LoadedPolicy.in(page, file)) {
            String name = each.id().name();
            for (String warning : each.spec().warnings()) problems.add(file + WARNING + name + ": " + warning);

            if (find(name).isEmpty()) tuning.add(each);
            else problems.add(file + ": another file has a policy " + name);
        }
    }

    /**
     * Returns only the policies whose file and keys the caller may read. Problems require read access to every file.
     */
    public AppPolicies visibleTo(Principal caller) {
        List<LoadedPolicy> seen = tuning.stream()
                .filter(each -> caller.rights().allows(Verb.READ, each.file())
                        && caller.rights().allows(Verb.READ, each.target()))
                .toList();
        boolean everything = caller.rights().allowsAll(Verb.READ, view.environment(), view.application());
        return new AppPolicies(snapshot, view, seen, all, everything ? problems : List.of(), approvals);
    }

    /** Returns a copy that shares the environment settings of another application. Freeze reasons can make them large. */
    public AppPolicies withRulesOf(AppPolicies other) {
        AppView shared = new AppView(
                view.environment(),
                view.application(),
                view.pointers(),
                other.view.rules(),
                view.instances(),
                view.unknown());
        return new AppPolicies(snapshot, shared, tuning, all, problems, approvals);
    }

    /** Returns whether every policy of the application was loaded. */
    public boolean isComplete() {
        return problems.stream().allMatch(each -> each.startsWith(WARNING, each.indexOf(": ")));
    }

    public Optional<LoadedPolicy> find(String name) {
        return tuning.stream().filter(each -> each.id().name().equals(name)).findFirst();
    }

    /** Returns why a stored policy is paused until somebody changes or resumes it; empty unless it uses a removed feature. */
    public String describeUnsupported(LoadedPolicy policy) {
        TuningPolicy spec = policy.spec();
        boolean profiled = spec.method() instanceof Method.ByGoal
                && snapshot.find(TuneKeys.profile(policy.id())).isPresent();
        return spec.unsupported().isEmpty() && profiled
                ? "it relied on a gain from tune profile, which was removed (after attune tune resume, it learns the gain)"
                : spec.unsupported();
    }

    public boolean canRun(LoadedPolicy policy) {
        return describeUnsupported(policy).isEmpty();
    }

    /** Describes the removed feature, kill switch or pause that keeps a policy from acting; empty if there is none. */
    public String describeOff(LoadedPolicy policy, long nowMillis) {
        return canRun(policy) ? snapshot.killed(policy.id(), nowMillis) : "paused, as " + describeUnsupported(policy);
    }

    /** Returns the rollout policy that covers a policy's key. */
    Optional<RolloutPolicy> findRolloutPolicy(LoadedPolicy policy) {
        return all.stream()
                .filter(RolloutPolicy.class::isInstance)
                .map(RolloutPolicy.class::cast)
                .filter(each -> new KeyPatterns(each.keys()).covers(policy.key()))
                .findFirst();
    }

    /** Returns how a policy's changes reach the instances. */
    public Action.Strategy strategyOf(LoadedPolicy policy) {
        Action action = policy.spec().action();
        return action.yieldsToRolloutPolicy() && findRolloutPolicy(policy).isPresent()
                ? Action.Strategy.PROGRESSIVE
                : action.strategy();
    }
}
