package dev.attune.autopilot.tuning.engine;

import dev.attune.autopilot.signals.QueryTimeout;
import dev.attune.autopilot.tuning.state.AppPolicies;
import dev.attune.autopilot.tuning.state.LeaderTerm;
import dev.attune.autopilot.tuning.state.LoadedPolicy;
import dev.attune.autopilot.tuning.state.PolicyId;
import dev.attune.autopilot.tuning.state.PolicyState;
import dev.attune.autopilot.tuning.state.TuneKeys;
import dev.attune.autopilot.tuning.state.TuningSnapshot;
import dev.attune.consensus.LogStatus;
import dev.attune.model.AttuneException;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.policies.PolicySizeLimit;
import dev.attune.signals.series.Selector;
import dev.attune.tuning.decision.Mode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs policies while this node is the leader. About once a second, it evaluates those that are due against their keys
 * and metrics. It holds nothing that another leader would need: a policy's state is stored under its state key, in the
 * transaction of each decision.
 */
public final class TuningHost {
    private static final Logger LOG = LoggerFactory.getLogger(TuningHost.class);

    private final TuningServices services;
    private final TermFence fence;
    private final RecentCanaries canaries = new RecentCanaries();
    private final Map<PolicyId, Long> retryMillis = new ConcurrentHashMap<>();
    private final Supplier<LogStatus> status;
    private volatile Set<Coordinate> loggedAsSkipped = Set.of();

    public TuningHost(TuningServices services, Supplier<LogStatus> status) {
        this.services = services;
        this.fence = new TermFence(services.reads());
        this.status = status;
    }

    /** Runs one iteration. Blocks. Must not be called concurrently. */
    public void runIteration() {
        LogStatus now = status.get();
        if (!now.isLeader()) {
            services.metrics().observe(Map.of(), services.clock().millis());
            return;
        }
        TuningSnapshot snapshot = TuningSnapshot.read(services.reads(), ReadLevel.STALE);
        if (snapshot.sources().isEmpty()) return;
        Optional<Compare> held =
                fence.acquire(snapshot, now.term(), services.clock().millis());
        if (held.isEmpty()) return;
        applications(snapshot, new LeaderTerm(held.get(), now.term(), fence.sinceMillis()));
    }

    private void applications(TuningSnapshot snapshot, LeaderTerm leadership) {
        Set<Coordinate> skipped = snapshot.skipped();
        for (Coordinate file : skipped)
            if (!loggedAsSkipped.contains(file))
                LOG.warn("event=policy-file-skipped reason=\"{}\"", PolicySizeLimit.describeSkipped(file));
        loggedAsSkipped = skipped;
        canaries.expire(services.clock().millis());
        retryMillis.values().removeIf(due -> due <= services.clock().millis());
        Map<PolicyId, PolicyState> running = new TreeMap<>();

        for (List<Coordinate> each : snapshot.sources().values())
            try {
                AppPolicies app = AppPolicies.read(
                        services.reads(), services.instances(), services.cachedPolicies(), snapshot, each);
                for (LoadedPolicy policy : app.tuning())
                    if (policy.spec().mode() != Mode.OFF && app.canRun(policy))
                        snapshot.state(policy.id()).ifPresent(state -> running.put(policy.id(), state));
                application(leadership, app);
            } catch (RuntimeException failure) {
                logFailure(each.get(0).application(), failure);
            }
        services.metrics().observe(running, services.clock().millis());
    }

    private void application(LeaderTerm leadership, AppPolicies app) {
        want(app);
        orphans(leadership, app);
        canaries.note(app.view(), services.clock().millis());
        if (new PinKeeper(services, leadership, app).update()) return;
        DeclaredValueRestorer restorer = new DeclaredValueRestorer(services, app);
        for (PolicyId each : restorer.listStopped())
            try {
                // The snapshot is outdated after a release, so the other policies wait for the next iteration.
                if (restorer.restore(each, leadership)) return;
            } catch (RuntimeException failure) {
                logFailure(each.toString(), failure);
            }
        for (LoadedPolicy each : app.tuning())
            if (app.canRun(each) && !retryMillis.containsKey(each.id()))
                try {
                    new PolicyIteration(services, leadership, app, each, canaries).run();
                } catch (RuntimeException failure) {
                    if (QueryTimeout.needsBackoff(failure))
                        retryMillis.put(each.id(), services.clock().millis() + QueryTimeout.BACKOFF_MILLIS);
                    logFailure(each.id().toString(), failure);
                }
    }

    /** Cleans up after policies that were deleted or cannot run. */
    private void orphans(LeaderTerm leadership, AppPolicies app) {

        boolean crowded = app.snapshot().hasTooManyStates() && app.isComplete();
        for (Map.Entry<PolicyId, PolicyState> each : app.snapshot().states().entrySet()) {
            PolicyId id = each.getKey();
            PolicyState.Moving moving = each.getValue().moving();
            boolean here = id.environment().equals(app.view().environment())
                    && id.application().equals(app.view().application());
            if (here && crowded && moving == null && app.find(id.name()).isEmpty())
                forget(leadership, app.snapshot(), id);
            if (!here) continue;
            try {
                new UnfinishedChanges(services, leadership, app).close(id, each.getValue());
            } catch (RuntimeException failure) {
                logFailure(id.toString(), failure);
            }
        }
    }

    /** Deletes the state of a deleted policy. Its decisions go too, because the state holds their count. */
    private void forget(LeaderTerm leadership, TuningSnapshot snapshot, PolicyId id) {
        List<Operation> deletes = Stream.of(
                        KeyRange.key(TuneKeys.state(id)),
                        KeyRange.key(TuneKeys.profile(id)),
                        TuneKeys.decisions(id, 0, Long.MAX_VALUE),
                        TuneKeys.outcomes(id, 0, Long.MAX_VALUE))
                .<Operation>map(each -> new Operation.Delete(each, false))
                .toList();
        try {
            KeyspaceClient.Done done = services.reads()
                    .run(new Operation.Txn(
                            List.of(leadership.fence(), snapshot.unchanged(TuneKeys.state(id))), deletes, List.of()));
            if (done.succeeded()) LOG.info("event=policy-history-deleted policy={}", id);
        } catch (RuntimeException failure) {
            logFailure(id.toString(), failure);
        }
    }

    private void want(AppPolicies app) {
        List<Selector> selectors = new ArrayList<>();
        for (LoadedPolicy each : app.tuning())
            if (each.spec().mode() != Mode.OFF) selectors.addAll(each.spec().selectors());
        services.signals().want(app.view().environment(), app.view().application(), selectors);
    }

    private static void logFailure(String what, Throwable failure) {
        Throwable cause = failure;
        // Conflicts and temporary outages are retried a second later.
        if (cause instanceof AttuneException && !QueryTimeout.needsBackoff(cause))
            LOG.debug("event=tuning-turn-skipped of={}", what, cause);
        else LOG.warn("event=tuning-turn-failed of={}", what, cause);
    }
}
