package dev.attune.services.write.course;

import dev.attune.api.warnings.WarningCode;
import dev.attune.config.release.Reversal;
import dev.attune.config.settings.WriteStrategy;
import dev.attune.http.RequestWarnings;
import dev.attune.model.config.ReleaseKind;
import dev.attune.model.rollout.RestartScope;
import dev.attune.rollout.plan.RestartPlan;
import dev.attune.rollout.record.Phase;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.outcomes.RolloutIndexCache;
import dev.attune.services.write.edits.Batch;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.gate.ReleaseGate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Decides whether a rollback restarts instances. Those that a write has restarted would otherwise keep its values. Blocks. */
public final class UndoneRestarts {
    private final StoreView view;
    private final RolloutIndexCache rollouts;

    public UndoneRestarts(StoreView view, RolloutIndexCache rollouts) {
        this.view = view;
        this.rollouts = rollouts;
    }

    /** Returns the restarts of the writes that a plan undoes. If it cannot repeat them, it warns instead. */
    public RestartPlan choose(ReleaseGate.AdmittedPlan plan, WriteStrategy strategy) {
        List<RolloutRecord> undone = listUndone(plan.unwrap().batch());
        if (undone.isEmpty()) return RestartPlan.DEFAULT;
        if (strategy != WriteStrategy.IMMEDIATE)
            return undone.stream()
                    .map(each -> each.plan().restarts())
                    .max(Comparator.comparing(RestartPlan::scope).thenComparing(RestartPlan::timeoutMillis))
                    .orElseThrow();
        undone.forEach(this::warn);
        return RestartPlan.DEFAULT;
    }

    private List<RolloutRecord> listUndone(Batch batch) {
        Map<Long, RolloutRecord> undone = new TreeMap<>();
        for (FileEdit edit : batch.edits()) {
            Reversal reversal =
                    edit instanceof FileEdit.Delete && batch.metadata().kind() == ReleaseKind.ROLLBACK
                            ? Reversal.backTo(0)
                            : edit.reversal();
            if (reversal == null) continue;
            for (RolloutRecord each : rollouts.listReversed(edit.file(), reversal, view.level()))
                if (each.phase() == Phase.COMMITTED && each.plan().restarts().isRequested())
                    undone.put(each.number(), each);
        }
        return List.copyOf(undone.values());
    }

    private void warn(RolloutRecord rollout) {
        String environment = rollout.environment();
        Set<String> owners = rollout.plan().files().stream()
                .map(each -> each.file().application())
                .collect(Collectors.toSet());
        Rollout.decode(
                        view.get(RolloutKeys.record(environment, rollout.number()))
                                .orElseThrow(view::outdated),
                        view.range(RolloutKeys.instances(environment, rollout.number())))
                .targets()
                .forEach((instance, target) -> {
                    if (!target.progress().restarted()) return;
                    // The author may have no permission to see the applications that import a file.
                    String application = owners.contains(instance.application()) ? instance.application() : "APP";
                    String command = "attune restart " + environment + "/" + application
                            + (rollout.plan().restarts().scope() == RestartScope.ALL ? " --restart-all" : "");
                    RequestWarnings.add(
                            WarningCode.RESTART_NEEDED,
                            "Rollout " + rollout.number()
                                    + " restarted instances, which keep its values until they restart again. Run: "
                                    + command);
                });
    }
}
