package dev.attune.workflows.bake;

import dev.attune.config.audit.WriteResult;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.settings.ProtectionGuard;
import dev.attune.health.bake.Bake;
import dev.attune.health.bake.BakeVerdict;
import dev.attune.health.compare.Harm;
import dev.attune.health.work.TrafficLog;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.rules.RuleChecker;
import dev.attune.services.instances.guards.GuardQuery.State;
import dev.attune.services.instances.guards.GuardWatch;
import dev.attune.services.instances.traffic.TrafficSource;
import dev.attune.signals.series.Steps;
import dev.attune.workflows.history.TracedWrite;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Follows the guards that a team has added to the protection, through the bake time of one application. Not thread-safe; blocks. */
final class BakedGuards {
    // An alert still shows a value for the range of its query, which is rarely above five minutes.
    private static final int LAG_STEPS = 36;

    private final InstanceScope application;
    private final TrafficSource traffic;
    private final Map<Watched, GuardWatch> watches = new LinkedHashMap<>();
    private long takenBackStep = Long.MIN_VALUE;

    private record Watched(long write, long step, ProtectionGuard guard) {}

    BakedGuards(InstanceScope application, TrafficSource traffic) {
        this.application = application;
        this.traffic = traffic;
    }

    /** Takes the results of one step, and returns what they mean for these writes. */
    Bake.Alarm check(StoreView view, Collection<TracedWrite> writes, long nowMillis) {
        List<ProtectionGuard> guards = RuleChecker.readSettings(view, application.environment())
                .delivery()
                .listGuards(application.application());
        Steps steps = traffic.steps();
        long testStep = Long.MAX_VALUE;
        Set<Watched> wanted = new HashSet<>();
        for (TracedWrite write : writes) {
            if (guards.isEmpty() || write.isTuningStep()) continue;
            long step = steps.at(write.timeMillis());
            WriteResult result = write.readResult(view);
            if (result.outcome() == WriteResult.Outcome.IN_PROGRESS && write.isOnCanary(view))
                testStep = Math.min(testStep, step);
            if (result.outcome() == WriteResult.Outcome.ROLLED_BACK || write.isUndo(view))
                takenBackStep = Math.max(takenBackStep, Math.max(step, steps.at(result.timeMillis())));
            for (ProtectionGuard guard : guards) {
                Watched key = new Watched(write.revision(), step, guard);
                wanted.add(key);
                watches.computeIfAbsent(key, _ -> new GuardWatch(guard, write.timeMillis()))
                        .update(query -> traffic.poll(application, query, nowMillis), List.of(), steps.at(nowMillis));
            }
        }
        watches.keySet().retainAll(wanted);
        return findAlarm(testStep, steps.at(nowMillis));
    }

    /** A test judges what begins in it. And what a value has raised before it was taken back says nothing about the other writes. */
    private Bake.Alarm findAlarm(long testStep, long now) {
        List<String> unsettled = watches.values().stream()
                .filter(each -> !each.stays(State.QUIET))
                .map(each -> each.guard().name())
                .toList();
        for (Map.Entry<Watched, GuardWatch> each : watches.entrySet()) {
            if (!each.getValue().isNewlyRaised() || !each.getValue().stays(State.FIRING)) continue;
            long onset = findOnset(each.getKey(), each.getValue());
            boolean mayLag = onset <= takenBackStep + TrafficLog.MINUTE_STEPS && now < takenBackStep + LAG_STEPS;
            if (onset < testStep && !mayLag)
                return new Bake.Alarm(Harm.ofGuard(each.getKey().guard.name()), onset, unsettled);
        }
        return new Bake.Alarm(null, 0, unsettled);
    }

    /** The first poll that shows it may come after a later write, which has found it raised. */
    private long findOnset(Watched first, GuardWatch watch) {
        return watches.entrySet().stream()
                .filter(each -> each.getKey().guard.equals(first.guard)
                        && each.getKey().step > first.step
                        && each.getValue().wasRaised())
                .mapToLong(each -> each.getKey().step - 1)
                .reduce(watch.onsetStep(), Math::min);
    }

    boolean isEmpty() {
        return watches.isEmpty();
    }

    /** Returns the result of a write with the guards that have not passed it. */
    BakeVerdict complete(long write, BakeVerdict verdict) {
        if (verdict.result() == BakeVerdict.Result.BAKING || verdict.result() == BakeVerdict.Result.WORSE)
            return verdict;
        String gaps = watches.entrySet().stream()
                .filter(each -> each.getKey().write == write)
                .flatMap(each -> each.getValue().findGap().stream())
                .collect(Collectors.joining("; "));
        return gaps.isEmpty() ? verdict : BakeVerdict.notJudged(gaps).withRemark(verdict.detail());
    }
}
