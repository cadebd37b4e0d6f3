package dev.attune.services.write.course;

import dev.attune.api.rollouts.ProtectedWrites;
import dev.attune.http.RequestWarnings;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.plan.Strategy;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.write.gate.ReleaseGate;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * Why a write of a protected environment waits for no other write, and gets at most a short test.
 *
 * @param incidents describes how each of the failing applications is worse; not empty
 */
public record IncidentRepair(SortedMap<String, String> incidents) {
    /** The action of the audit record that names these applications, each as {@code ENV/APP}. The bake time reads it. */
    public static final String AUDIT_ACTION = "file.repair";

    /** Tells the author of a write whose test is short how to skip it. */
    public static void noteTest(Strategy.Progressive test) {
        if (test.isShortTest())
            RequestWarnings.addDeliveryNote(
                    ProtectedWrites.INCIDENT + "the test is short; if you cannot wait, use --intended or --emergency");
    }

    /** Tells the author of a write, and returns its audit records. */
    public List<Operation> announce(ReleaseGate.AdmittedPlan plan, Audit audit) {
        Map.Entry<String, String> first = incidents.entrySet().iterator().next();
        RequestWarnings.addDeliveryNote(
                ProtectedWrites.INCIDENT + first.getKey() + " is already failing: " + first.getValue());
        List<String> applications = incidents.keySet().stream()
                .map(each -> plan.environment() + "/" + each)
                .toList();
        return audit.recordTargets(plan.metadata().author(), AUDIT_ACTION, applications, first.getValue());
    }
}
