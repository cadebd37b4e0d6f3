package dev.attune.services.delivery;

import dev.attune.config.instance.InstanceScope;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.instances.traffic.TrafficSurvey;
import dev.attune.services.write.InstanceDelivery;
import dev.attune.services.write.course.DeliveryOrder;
import dev.attune.services.write.course.IncidentRepair;
import dev.attune.services.write.course.RequiredChecks;
import dev.attune.services.write.gate.ReleaseGate;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Decides whether a write may be the repair of an incident. An incident must open no door for other writes. Thread-safe; blocks. */
record RepairAdmission(WriteQueue queue, AffectedApplications applications, Supplier<TrafficSurvey> survey) {

    /** See {@link InstanceDelivery#findRepair}. */
    Optional<IncidentRepair> find(StoreView view, DeliveryOrder order) {
        ReleaseGate.AdmittedPlan plan = order.plan();
        if (!mayRepair(order)) return Optional.empty();
        WriteTurn turn = new WriteTurn(queue, applications, view, order);
        if (turn.hasWaited()) return Optional.empty();

        Set<String> users = turn.listUsers();
        SortedMap<String, String> incidents = new TreeMap<>();
        survey.get()
                .findIncidents(plan.environment(), users)
                .forEach((application, incident) -> incidents.put(application, incident.description()));
        return incidents.isEmpty() || hasCanaryElsewhere(view, plan, users, incidents) || plan.repeatsStopped(view)
                ? Optional.empty()
                : Optional.of(new IncidentRepair(incidents));
    }

    /** Returns whether a write would have to wait for a test, or could. A rollout policy keeps its own stages. */
    private static boolean mayRepair(DeliveryOrder order) {
        ReleaseGate.AdmittedPlan plan = order.plan();
        // The harm may come from the rule itself, so widening it is no repair.
        if (plan.editsRule()) return false;
        return order.checks() == RequiredChecks.CANARY
                || (order.checks() == RequiredChecks.INTENDED
                        && RequiredChecks.canWait(plan)
                        && plan.setsValues()
                        && plan.describePolicy().isEmpty());
    }

    /** Returns whether the write also reaches an application that is well. One that could get no canary anyway gains nothing from a stage. */
    private boolean hasCanaryElsewhere(
            StoreView view, ReleaseGate.AdmittedPlan plan, Set<String> users, Map<String, String> failing) {
        if (failing.keySet().containsAll(users)) return false;
        Map<String, TrafficSurvey.Application> all =
                survey.get().run(new InstanceScope(plan.environment(), "")).orElse(null);
        if (all == null) return true;
        return applications.listReaders(view, AffectedApplications.listFiles(plan.files())).entrySet().stream()
                .filter(each -> !failing.containsKey(each.getKey()))
                .map(each -> new ApplicationProtection(
                        all.getOrDefault(each.getKey(), TrafficSurvey.Application.ABSENT), each.getValue()))
                .anyMatch(each -> each.findGap().isEmpty());
    }
}
