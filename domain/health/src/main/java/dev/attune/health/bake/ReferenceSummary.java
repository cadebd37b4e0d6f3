package dev.attune.health.bake;

import dev.attune.health.routes.Responses;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How an application did before a step, small enough to store for the next leader. The names are stored.
 *
 * @param usual about ten minutes, with the busiest routes and instances
 * @param latest the last moments
 * @param steady whether each minute of the last hour had a request
 */
public record ReferenceSummary(long step, Part usual, Part latest, int stepsPerReport, boolean steady) {
    private static final int ROWS_MAX = 40;

    /** The totals of some steps. Each row has the {@linkplain Responses#toList figures} of some responses. */
    public record Part(
            int steps,
            List<Float> total,
            SortedMap<String, List<Float>> routes,
            SortedMap<String, List<Float>> instances,
            boolean incomplete) {

        private static Part of(Period period) {
            return new Part(
                    period.steps(),
                    period.total().toList(),
                    selectBusiest(period.routes()),
                    selectBusiest(period.instances()),
                    period.incomplete());
        }

        private static SortedMap<String, List<Float>> selectBusiest(ResponseTable table) {
            List<String> names = new ArrayList<>(table.names());
            names.sort(Comparator.comparingDouble(each -> -table.get(each).all()));
            SortedMap<String, List<Float>> rows = new TreeMap<>();
            names.stream()
                    .limit(ROWS_MAX)
                    .forEach(each -> rows.put(each, table.get(each).toList()));
            return rows;
        }

        private Period toPeriod() {
            return new Period(steps, Responses.of(total), toTable(routes), toTable(instances), Map.of(), incomplete);
        }

        private static ResponseTable toTable(Map<String, List<Float>> rows) {
            SortedMap<String, Responses> table = new TreeMap<>();
            rows.forEach((name, figures) -> table.put(name, Responses.of(figures)));
            return table.isEmpty() ? ResponseTable.EMPTY : new ResponseTable(table);
        }
    }

    /** Returns the summary of the present; empty if the log is too short to compare a write with. */
    public static Optional<ReferenceSummary> read(TrafficLog log) {
        return Optional.of(log.readReference(log.step()))
                .filter(each -> each.covers(Period::total))
                .map(ReferenceSummary::of);
    }

    static ReferenceSummary of(Reference reference) {
        return new ReferenceSummary(
                reference.step(),
                Part.of(reference.usual()),
                Part.of(reference.latest()),
                reference.stepsPerReport(),
                reference.steady());
    }

    /** Returns whether a write in a step can be compared with this. */
    public boolean isCurrent(long writeStep) {
        return Math.abs(writeStep - step) <= TrafficLog.HOUR_STEPS;
    }

    /** The log templates are not stored, so no error counts as new. */
    Reference toReference() {
        return new Reference(step, usual.toPeriod(), latest.toPeriod(), stepsPerReport, false, steady);
    }

    /** Returns a reference that is too short, with this summary's usual traffic in place of its own. */
    Reference complete(Reference recent) {
        return new Reference(recent.step(), usual.toPeriod(), recent.latest(), stepsPerReport, false, steady);
    }
}
