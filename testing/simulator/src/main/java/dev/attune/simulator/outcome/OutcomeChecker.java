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

/** Checks that what Attune said of each write is what the instances ran (guarantee R13). */
public final class OutcomeChecker {
    private OutcomeChecker() {}

    /** Returns the violations. Each describes its write, the response, and what the instances did. */
    public static List<Violation> check(WriteHistory history) {
        InstanceEvidence evidence = new InstanceEvidence(history.events());
        List<Violation> violations = new ArrayList<>();
        for (FinalFile file : history.files()) {
            FileWrites writes = new FileWrites(file, history.writes(), evidence, violations::add);
            new ContentRules(writes).check();
            writes.all().forEach(new ResponseRules(writes, evidence, history.healthyNodes())::check);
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

    private static List<Violation> checkInstances(WriteHistory history, InstanceEvidence evidence) {
        List<Violation> violations = new ArrayList<>();
        for (FinalInstance instance : history.instances()) {
            Map<String, String> current = new TreeMap<>();
            for (FinalFile file : history.files())
                if (file.readers().contains(InstanceEvent.applicationOf(instance.name())))
                    current.putAll(file.values());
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
