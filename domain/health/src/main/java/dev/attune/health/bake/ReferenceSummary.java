package dev.attune.health.bake;

import dev.attune.health.work.InstanceReadings;
import dev.attune.health.work.PackedTable;
import dev.attune.health.work.Period;
import dev.attune.health.work.Reference;
import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.Work;
import dev.attune.health.work.WorkKind;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/**
 * How an application did before a step, small enough to store for the next leader. The names are stored.
 *
 * @param usual about ten minutes, with the busiest routes and instances
 * @param latest the last moments
 * @param steady whether each minute of the last hour had a request
 */
public record ReferenceSummary(long step, Part usual, Part latest, int stepsPerReport, boolean steady) {
    private static final int ROWS_MAX = 40;

    /** The totals of some steps. A list has the components of a {@link Work} or an {@link InstanceReadings}, in their order. Earlier versions store no other work. */
    public record Part(
            int steps,
            double exposure,
            List<Float> total,
            SortedMap<String, List<Float>> operations,
            boolean knowsOperations,
            SortedMap<String, List<Float>> instances,
            SortedMap<String, List<Float>> states,
            boolean incomplete,
            @Nullable SortedMap<WorkKind, Part> others) {

        private static Part of(Period period) {
            List<String> instances = listBusiest(period.instances());
            SortedMap<WorkKind, Part> others = new TreeMap<>();
            period.others().forEach((kind, each) -> {
                if (kind.isOwn()) others.put(kind, of(each));
            });
            return new Part(
                    period.steps(),
                    period.exposure(),
                    toList(period.total()),
                    toMap(period.operations().select(listBusiest(period.operations()))),
                    period.knowsOperations(),
                    toMap(period.instances().select(instances)),
                    toMap(period.states().select(instances)),
                    period.incomplete(),
                    others.isEmpty() ? null : others);
        }

        private static List<String> listBusiest(PackedTable<Work> table) {
            return table.names().stream()
                    .sorted(Comparator.comparingDouble(each -> -table.get(each).all()))
                    .limit(ROWS_MAX)
                    .toList();
        }

        private static SortedMap<String, List<Float>> toMap(PackedTable<?> table) {
            SortedMap<String, List<Float>> rows = new TreeMap<>();
            table.names().forEach(each -> rows.put(each, toList(table.get(each))));
            return rows;
        }

        private static List<Float> toList(PackedTable.Row row) {
            return DoubleStream.of(row.toArray()).mapToObj(each -> (float) each).toList();
        }

        private Period toPeriod() {
            Map<WorkKind, Period> kinds = new EnumMap<>(WorkKind.class);
            if (others != null) others.forEach((kind, each) -> kinds.put(kind, each.toPeriod()));
            return new Period(
                    steps,
                    exposure,
                    Work.of(toArray(total)),
                    PackedTable.NO_WORK.with(read(operations, Work::of)),
                    knowsOperations,
                    PackedTable.NO_WORK.with(read(instances, Work::of)),
                    PackedTable.NO_STATES.with(read(states, InstanceReadings::of)),
                    Map.of(),
                    incomplete,
                    kinds);
        }

        private static <R> Map<String, R> read(Map<String, List<Float>> rows, Function<double[], R> reader) {
            Map<String, R> read = new TreeMap<>();
            rows.forEach((name, figures) -> read.put(name, reader.apply(toArray(figures))));
            return read;
        }

        private static double[] toArray(List<Float> figures) {
            return figures.stream().mapToDouble(Float::doubleValue).toArray();
        }
    }

    /** Returns the summary of the present; empty if the log is too short to compare a write with. */
    public static Optional<ReferenceSummary> read(TrafficLog log) {
        return Optional.of(log.readReference(log.step()))
                .filter(Reference::coversAnyKind)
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
    Reference toReference(double stepSeconds) {
        return new Reference(step, usual.toPeriod(), latest.toPeriod(), stepSeconds, stepsPerReport, false, steady);
    }

    /** Returns a reference that is too short, with this summary's usual traffic in place of its own. */
    Reference complete(Reference recent) {
        return new Reference(
                recent.step(), usual.toPeriod(), recent.latest(), recent.stepSeconds(), stepsPerReport, false, steady);
    }
}
