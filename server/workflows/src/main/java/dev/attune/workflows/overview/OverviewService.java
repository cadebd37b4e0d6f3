package dev.attune.workflows.overview;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.api.tuning.PolicyInfo;
import dev.attune.config.change.Change;
import dev.attune.config.change.ChangeState;
import dev.attune.config.instance.FleetView;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.model.config.Coordinate;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.base.cluster.ClusterStatus;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.delivery.changes.ChangeListLimit;
import dev.attune.services.delivery.changes.ChangeService;
import dev.attune.services.delivery.rollouts.RolloutService;
import dev.attune.services.files.catalog.NameListing;
import dev.attune.services.files.outcomes.RolloutHistory;
import dev.attune.services.files.read.ApplicationSummaries;
import dev.attune.services.files.read.FileService;
import dev.attune.services.instances.CrashService;
import dev.attune.services.instances.FileRolloutStatus;
import dev.attune.services.instances.InstancePage;
import dev.attune.services.instances.InstanceService;
import dev.attune.services.node.autopilot.Proposals;
import dev.attune.services.write.settings.SettingsService;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Collects the items that need attention or are in progress, in all environments that a caller may see. Thread-safe;
 * blocks.
 */
public final class OverviewService {
    private static final Set<ChangeState> OPEN = EnumSet.of(ChangeState.REVIEW, ChangeState.APPROVED);
    private static final int CHANGES_MAX = 100;

    /** The maximum number of instances that are examined for rejection reasons. */
    private static final int REASONS_MAX = 20;

    private final Sources sources;

    /**
     * The services that the overview reads.
     *
     * @param cluster returns this node's view of the cluster
     */
    public record Sources(
            FileService files,
            SettingsService settings,
            ChangeService changes,
            RolloutService rollouts,
            InstanceService fleet,
            AbandonedReleases abandoned,
            CrashService crashes,
            UnsetSecrets secrets,
            Proposals proposals,
            Supplier<ClusterStatus> cluster) {}

    public OverviewService(Sources sources) {
        this.sources = sources;
    }

    /** The cluster's health, in a form that every caller may see. */
    public enum Health {
        HEALTHY,
        /** Something needs an operator. */
        ALARMS,
        NO_LEADER
    }

    /** The cluster's health, the open items of each environment, the newest rollouts that have ended, and what is left out. */
    public record Overview(
            Health cluster, List<EnvironmentOverview> environments, List<RolloutRecord> latest, List<String> gaps) {}

    /** Returns the overview for a caller. */
    public Overview of(Principal caller) {
        caller.require(Permission.KNOWN);
        NameListing found = sources.files.environments(caller, ReadLevel.LINEARIZABLE);
        List<String> withChanges = sources.changes.listEnvironments(caller);
        return collect(caller, Set.copyOf(found.names()), withChanges);
    }

    private Overview collect(Principal caller, Set<String> existing, List<String> withChanges) {
        // The first change of an environment waits for review before the environment has a release.
        Set<String> names = new TreeSet<>(existing);
        names.addAll(withChanges);
        LatestRollouts latest = new LatestRollouts();
        ChangeListLimit limit = new ChangeListLimit();
        Set<String> gaps = new TreeSet<>();
        List<EnvironmentOverview> all = new ArrayList<>();

        for (String name : names) {
            // One environment's records at a time, to limit memory use.
            OpenRecords open = readOpen(caller, name, latest, limit, gaps);
            List<PolicyInfo> policies = sources.proposals.waiting(caller, name);
            all.add(describeEnvironment(caller, name, open, policies, gaps));
        }
        return new Overview(
                health(),
                all.stream()
                        .filter(each -> existing.contains(each.name())
                                || !each.changes().isEmpty())
                        .toList(),
                latest.toList(),
                List.copyOf(gaps));
    }

    private Health health() {
        ClusterStatus now = sources.cluster.get();
        if (now.log().leader().isEmpty()) return Health.NO_LEADER;
        return now.alarms().isEmpty() ? Health.HEALTHY : Health.ALARMS;
    }

    private record OpenRecords(List<Change> changes, List<RolloutRecord> rollouts) {}

    private OpenRecords readOpen(
            Principal caller, String name, LatestRollouts latest, ChangeListLimit limit, Set<String> gaps) {
        ChangeService.Page page = sources.changes.list(caller, name, new ChangeService.Criteria(OPEN, "", CHANGES_MAX));
        page.changes().forEach(limit::count);
        if (!page.before().isEmpty()) gaps.add("Older change requests of " + name + " are not shown.");
        List<Change> changes = page.changes();
        RolloutHistory history = sources.rollouts.list(caller, name);
        latest.addEnded(history.records());
        List<RolloutRecord> rollouts =
                history.records().stream().filter(each -> !each.phase().isEnd()).toList();
        return new OpenRecords(changes, rollouts);
    }

    private EnvironmentOverview describeEnvironment(
            Principal caller, String name, OpenRecords open, List<PolicyInfo> policies, Set<String> gaps) {
        List<String> applications = sources.files.summarize(caller, name).applications().stream()
                .map(ApplicationSummaries.Summary::name)
                .toList();
        EnvironmentSettings rules = sources.settings.environment(caller, name);
        List<String> outdated = sources.changes.findOutdated(caller, name, open.changes);
        List<Rejection> rejections = rejections(caller, name, gaps);
        return new EnvironmentOverview(
                name,
                applications,
                rules,
                open.rollouts,
                open.changes,
                outdated,
                policies,
                rejections,
                sources.crashes.list(caller, name, ""),
                sources.secrets.list(caller, name, gaps));
    }

    private List<Rejection> rejections(Principal caller, String environment, Set<String> gaps) {
        InstancePage.Criteria rejected = new InstancePage.Criteria(
                "", "", Coordinate.DEFAULT_CLUSTER, 0, FileRolloutStatus.State.REJECTED, null, "", "", REASONS_MAX);
        FleetView<InstancePage> fleet = sources.fleet.find(caller, environment, rejected);
        fleet.unreachable().keySet().forEach(node -> gaps.add("The instances on " + node + " were not checked."));
        InstancePage page = fleet.value();
        List<Rejection> all = new ArrayList<>();
        page.counts().forEach(count -> {
            InstancePage.Has has = count.has();
            if (has.state() == FileRolloutStatus.State.REJECTED)
                all.add(new Rejection(
                        has.application(), has.file(), has.release(), count.instances(), reason(page, has)));
        });
        // An instance that has just connected is not yet in the summaries.
        for (Rejection each : sources.abandoned.list(caller, environment))
            if (all.stream().noneMatch(live -> live.application().equals(each.application()))) all.add(each);
        return all;
    }

    /** Returns one rejection reason; empty if no instance on the page gives one. */
    private static String reason(InstancePage page, InstancePage.Has has) {
        return page.instances().stream()
                .filter(each -> each.spec().application().equals(has.application()))
                .flatMap(each -> Stream.ofNullable(each.states().get(has.file())))
                .filter(each -> each.release() == has.release() && !each.applied())
                .map(InstanceRecord.State::reason)
                .findFirst()
                .orElse("");
    }
}
