package dev.attune.simulator.outcome;

import dev.attune.simulator.check.Violation;
import dev.attune.simulator.outcome.InstanceEvent.Kind;
import dev.attune.simulator.outcome.WriteHistory.FinalFile;
import dev.attune.simulator.outcome.WriteHistory.FinalInstance;
import dev.attune.simulator.outcome.WriteHistory.ReportedStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that what Attune said of each write is what the instances ran (guarantee R13).
 *
 * <p>A released value was rejected by no instance and failed on none; starting with it does not count as applying it. A refused or undone
 * value was rejected by an instance, failed on one or ended one. No instance ran the value of a write that was turned away as busy. No
 * protected write pauses, and no two are on the canaries of one application at once.
 *
 * <p>The history agrees with the response, a retried write is stored at most once, and a canary rule's value reaches nobody else. In the end, no file is locked, and each
 * instance runs the current values or is rightly shown as broken. {@link Excuse} has the exceptions.
 */
public final class OutcomeChecker {
    private OutcomeChecker() {}

    /** Returns the violations, and adds to the counts. Each violation describes its write, the response, and what the instances did. */
    public static List<Violation> check(WriteHistory history, OutcomeCounts counts) {
        InstanceEvidence evidence = new InstanceEvidence(history.events());
        List<Violation> violations = new ArrayList<>();
        for (FinalFile file : history.files()) {
            FileWrites writes = new FileWrites(file, history.writes(), evidence, violations::add, counts);
            new ContentRules(writes).check();
            writes.all().forEach(new ResponseRules(writes, evidence, history.conditions())::check);
            writes.all().forEach(new RequestIdRules(writes)::check);
            violations.addAll(checkCanaries(file, evidence));
            if (file.locked())
                violations.add(new Violation(Violation.Kind.FILE_LOCKED, file.name() + " accepts no write"));
        }
        violations.addAll(checkInstances(history, evidence));
        return violations;
    }

    /** Returns whether each instance runs what the server says that it runs. A caller can wait for this before it checks. */
    public static boolean hasConverged(WriteHistory history) {
        return checkInstances(history, new InstanceEvidence(history.events())).isEmpty();
    }

    private static List<Violation> checkCanaries(FinalFile file, InstanceEvidence evidence) {
        List<Violation> violations = new ArrayList<>();
        file.canaries().forEach((application, values) -> {
            for (String each : evidence.find(values.values(), Long.MAX_VALUE, Kind.APPLYING, Kind.LOADED))
                if (!InstanceEvent.applicationOf(each).equals(application))
                    violations.add(new Violation(
                            Violation.Kind.CANARY_LEAKED,
                            each + " ran " + values + " of the canary rule for " + application));
        });
        return violations;
    }

    private static List<Violation> checkInstances(WriteHistory history, InstanceEvidence evidence) {
        List<Violation> violations = new ArrayList<>();
        for (FinalInstance instance : history.instances()) {
            Map<String, String> current = new TreeMap<>();
            for (FinalFile file : history.files())
                current.putAll(file.valuesFor(InstanceEvent.applicationOf(instance.name())));
            boolean isTrue = instance.status() == ReportedStatus.BROKEN
                    ? evidence.find(current.values(), Long.MAX_VALUE, Kind.REJECTED, Kind.FAILED, Kind.IN_BAD_UPDATE)
                            .contains(instance.name())
                    : instance.status() == ReportedStatus.CURRENT
                            && instance.values().equals(current);
            if (!isTrue)
                violations.add(new Violation(
                        Violation.Kind.WRONG_STATUS,
                        instance.name() + " is shown as " + instance.status() + "\n    it runs " + instance.values()
                                + "\n    current " + current));
        }
        return violations;
    }
}
