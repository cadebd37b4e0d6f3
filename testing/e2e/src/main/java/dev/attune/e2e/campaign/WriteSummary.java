package dev.attune.e2e.campaign;

import dev.attune.e2e.campaign.fault.ProcessFaultKind;
import dev.attune.simulator.check.Violation;
import dev.attune.simulator.outcome.OutcomeCounts;
import dev.attune.simulator.outcome.RecordedWrite;
import dev.attune.simulator.outcome.WriteHistory;
import dev.attune.simulator.outcome.WriteResponse;
import dev.attune.simulator.outcome.WriteResponse.Outcome;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The results of all rounds of users' writes. Not thread-safe. */
final class WriteSummary {
    private final Map<String, Row> rows = new TreeMap<>();
    private final Map<ProcessFaultKind, Integer> faultKinds = new EnumMap<>(ProcessFaultKind.class);
    private final Map<Violation.Kind, Integer> violationKinds = new EnumMap<>(Violation.Kind.class);

    private final Map<Outcome, Integer> stages = new EnumMap<>(Outcome.class);
    private final Map<String, Integer> retries = new TreeMap<>();
    private final OutcomeCounts counts = new OutcomeCounts();

    /** The rounds on one kind of cluster. */
    final class Row {
        private final Map<Outcome, Integer> outcomes = new EnumMap<>(Outcome.class);
        private int faults;
        private int violations;

        void add(WriteHistory history) {
            history.writes().forEach(each -> outcomes.merge(each.response().outcome(), 1, Integer::sum));
            for (RecordedWrite each : history.writes()) {
                Outcome outcome = each.response().outcome();
                if (each.mode() == RecordedWrite.Mode.PROTECTED) stages.merge(outcome, 1, Integer::sum);
                WriteResponse retry = each.retry();
                if (retry != null) retries.merge(outcome + " then " + retry.outcome(), 1, Integer::sum);
            }
        }

        void addFaults(Map<ProcessFaultKind, Integer> counts) {
            counts.forEach((kind, count) -> {
                faults += count;
                faultKinds.merge(kind, count, Integer::sum);
            });
        }

        void addViolations(List<Violation> found) {
            violations += found.size();
            found.forEach(each -> violationKinds.merge(each.kind(), 1, Integer::sum));
        }
    }

    Row findRow(String engine, int nodes, boolean faults) {
        return rows.computeIfAbsent(
                engine + ", " + nodes + (faults ? "" : " healthy") + (nodes == 1 ? " node" : " nodes"),
                name -> new Row());
    }

    OutcomeCounts counts() {
        return counts;
    }

    boolean isClean() {
        return violationKinds.isEmpty();
    }

    String report() {
        StringBuilder text = new StringBuilder(
                "\n| cluster | released | refused | undone | unknown | busy | faults | violations |\n");
        rows.forEach((name, row) -> {
            text.append("| ").append(name);
            for (Outcome each :
                    List.of(Outcome.RELEASED, Outcome.REFUSED, Outcome.ROLLED_BACK, Outcome.UNKNOWN, Outcome.BUSY))
                text.append(" | ").append(row.outcomes.getOrDefault(each, 0));
            text.append(" | " + row.faults + " | " + row.violations + " |\n");
        });
        return text + counts.describe() + "\nWrites with a canary stage: " + (stages.isEmpty() ? "none" : stages)
                + "\nRetries with a request id: " + (retries.isEmpty() ? "none" : retries)
                + "\nFaults: " + (faultKinds.isEmpty() ? "none" : faultKinds) + "\nViolations: "
                + (isClean() ? "none" : violationKinds) + "\n";
    }
}
