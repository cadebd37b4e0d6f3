package dev.attune.health.work;

import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What a group of instances reported in some steps.
 *
 * @param exposure the steps, summed over the instances
 * @param operations the work by route. A gateway's requests are in the row of their route, and also among the {@link #UNMATCHED} ones
 * @param knowsOperations false if they were dropped, and all work counts as unmatched
 * @param instances has each instance that reported any metric. The guards' periods leave it empty, like the next two
 * @param newErrors the error lines of the log templates that had appeared recently, by template id
 * @param incomplete whether a memory limit has cost some of the totals
 * @param others the periods of the work that is no HTTP request, which the other components leave out
 */
public record Period(
        int steps,
        double exposure,
        Work total,
        PackedTable<Work> operations,
        boolean knowsOperations,
        PackedTable<Work> instances,
        PackedTable<InstanceReadings> states,
        Map<String, Integer> newErrors,
        boolean incomplete,
        Map<WorkKind, Period> others) {
    /** Stands for all operations together. */
    public static final String ALL = "";

    /** Stands for the requests that no handler matched, such as those that a security filter answers. */
    public static final String UNMATCHED = "unmatched paths";

    public static final Period NONE = sum(List.of());

    private static final int BASE_BYTES = 150;
    private static final int ERROR_BYTES = 60;

    /** Creates a period with one kind of work. */
    public Period(
            int steps,
            double exposure,
            Work total,
            PackedTable<Work> operations,
            boolean knowsOperations,
            PackedTable<Work> instances,
            PackedTable<InstanceReadings> states,
            Map<String, Integer> newErrors,
            boolean incomplete) {
        this(steps, exposure, total, operations, knowsOperations, instances, states, newErrors, incomplete, Map.of());
    }

    /** Returns one step of some instances, of which only the operations are known. */
    public static Period ofStep(int instances, Work total, Map<String, Work> operations) {
        return new Period(
                1,
                instances,
                total,
                PackedTable.NO_WORK.with(operations),
                true,
                PackedTable.NO_WORK,
                PackedTable.NO_STATES,
                Map.of(),
                false);
    }

    /** Adds up periods, without their new errors. */
    public static Period sum(List<Period> parts) {
        return sum(parts, Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    static Period sum(List<Period> parts, int operationsMax, int instancesMax) {
        Period sum = new Period(
                parts.stream().mapToInt(Period::steps).sum(),
                parts.stream().mapToDouble(Period::exposure).sum(),
                total(parts, Period::total),
                PackedTable.NO_WORK.plus(parts.stream().map(Period::operations).toList(), operationsMax),
                true,
                PackedTable.NO_WORK.plus(parts.stream().map(Period::instances).toList(), instancesMax),
                PackedTable.NO_STATES.plus(parts.stream().map(Period::states).toList(), instancesMax),
                Map.of(),
                parts.stream().anyMatch(Period::incomplete));
        if (!parts.stream().allMatch(Period::knowsOperations)) sum = sum.withoutOperations();
        if (parts.stream().allMatch(each -> each.others.isEmpty())) return sum;
        Map<WorkKind, Period> others = new EnumMap<>(WorkKind.class);
        for (WorkKind kind : WorkKind.values()) {
            List<Period> own = parts.stream()
                    .flatMap(each -> Stream.ofNullable(each.others.get(kind)))
                    .toList();
            if (!own.isEmpty()) others.put(kind, sum(own, operationsMax, instancesMax));
        }
        return sum.withOthers(others);
    }

    /** Returns the work of two groups of instances in the same steps. */
    public Period plus(Period beside) {
        Period sum = sum(List.of(this, beside));
        return new Period(
                steps,
                sum.exposure,
                sum.total,
                sum.operations,
                sum.knowsOperations,
                sum.instances,
                sum.states,
                Map.of(),
                sum.incomplete,
                sum.others);
    }

    /** Returns this period with these periods of other work. */
    public Period withOthers(Map<WorkKind, Period> kinds) {
        return new Period(
                steps,
                exposure,
                total,
                operations,
                knowsOperations,
                instances,
                states,
                newErrors,
                incomplete,
                kinds.isEmpty() ? Map.of() : new EnumMap<>(kinds));
    }

    /** Returns this period with one kind of other work replaced. */
    public Period withOther(WorkKind kind, Period period) {
        Map<WorkKind, Period> kinds = new EnumMap<>(WorkKind.class);
        kinds.putAll(others);
        kinds.put(kind, period);
        return withOthers(kinds);
    }

    private Map<WorkKind, Period> mapOthers(UnaryOperator<Period> change) {
        Map<WorkKind, Period> changed = new EnumMap<>(WorkKind.class);
        others.forEach((kind, each) -> changed.put(kind, change.apply(each)));
        return changed;
    }

    /** Returns one kind of work. For requests that is this period, and for a kind that was not reported it is {@link #NONE}. */
    public Period select(WorkKind kind) {
        return kind == WorkKind.REQUESTS ? this : others.getOrDefault(kind, NONE);
    }

    /** Returns one kind of work in each of some periods. */
    public static List<Period> select(List<Period> parts, WorkKind kind) {
        return parts.stream().map(each -> each.select(kind)).toList();
    }

    /** Returns the kinds of its own work of which any has ended. */
    public List<WorkKind> listKinds() {
        return Stream.of(WorkKind.values())
                .filter(each -> each.isOwn() && select(each).total.all() > 0)
                .toList();
    }

    /** Returns its own work of all kinds together. It shows whether there was work; harm shows only in a single kind. */
    public Work sumKinds() {
        return WorkKind.OTHERS.stream().map(each -> select(each).total).reduce(total, Work::plus);
    }

    /** Returns the instances that had the most kinds of work. A consumer without a partition is not among them, even if it runs jobs. */
    public List<String> listWorking() {
        List<WorkKind> kinds = listKinds();
        ToLongFunction<String> count = name -> kinds.stream()
                .filter(kind -> select(kind).instances.get(name).all() > 0)
                .count();
        long most =
                Math.max(1, instances.names().stream().mapToLong(count).max().orElse(0));
        return instances.names().stream()
                .filter(each -> count.applyAsLong(each) == most)
                .toList();
    }

    /** Returns the last of some periods, which are oldest first. */
    public static List<Period> takeNewest(List<Period> parts, int count) {
        return parts.subList(Math.max(0, parts.size() - count), parts.size());
    }

    public static Period sumNewest(List<Period> parts, int count) {
        return sum(takeNewest(parts, count));
    }

    /** Adds up one subject of some periods, such as an operation. */
    public static Work total(List<Period> parts, Function<Period, Work> subject) {
        Work sum = Work.NONE;
        for (Period each : parts) sum = sum.plus(subject.apply(each));
        return sum;
    }

    /** Returns the work of an operation, or of {@link #ALL}. */
    public Work get(String operation) {
        return operation.equals(ALL) ? total : operations.get(operation);
    }

    /** Returns the successes of an operation, by what is usual for it. A mix of operations has no usual outcome. */
    public double countSuccesses(String operation, Period usual) {
        return operation.equals(ALL) || operation.equals(UNMATCHED)
                ? get(operation).done()
                : get(operation).countSuccesses(usual.get(operation));
    }

    /** Returns the done requests per instance and step. */
    public double successRate() {
        return total.done() / exposure;
    }

    /** Returns whether any instance reported. Without that, no requests are missing data, and not silence. */
    public boolean isHeard() {
        return !instances.isEmpty();
    }

    /** Returns the number of instances that had work. */
    public long countServing() {
        return instances.names().stream()
                .filter(each -> instances.get(each).all() > 0)
                .count();
    }

    /** Returns the number of instances that have reported their readiness. */
    public int countWithReadiness() {
        return (int) states.names().stream()
                .filter(each -> states.get(each).readinessReports() > 0)
                .count();
    }

    /** Returns the instances that were mostly unready. */
    public List<String> listUnready() {
        return states.names().stream()
                .filter(each -> states.get(each).isUnready())
                .toList();
    }

    /** Returns the share of the instances that were mostly unready; NaN if none reports its readiness. */
    public double measureUnready() {
        return (double) listUnready().size() / countWithReadiness();
    }

    /** Returns the work of some instances, without its operations. */
    public Period limitTo(Collection<String> names) {
        PackedTable<Work> own = instances.select(names);
        Work sum = own.names().stream().map(own::get).reduce(Work.NONE, Work::plus);
        double share = own.isEmpty()
                ? 0
                : (double) own.names().size() / instances.names().size();
        return new Period(
                        steps,
                        share * exposure,
                        sum,
                        PackedTable.NO_WORK,
                        false,
                        own,
                        states.select(names),
                        Map.of(),
                        incomplete)
                .withoutOperations()
                .withOthers(mapOthers(each -> each.limitTo(names)));
    }

    /** Returns one kind of work of an application without that of some instances, whose operations are known. */
    public Period minus(Period part) {
        Map<String, Work> rest = new TreeMap<>();
        for (String each : operations.names()) rest.put(each, get(each).minus(part.get(each)));
        Period other = withOthers(Map.of())
                .limitTo(instances.names().stream()
                        .filter(each -> !part.instances.contains(each))
                        .toList());
        return knowsOperations && part.knowsOperations ? other.withOperations(rest) : other;
    }

    /** Returns the same work as if its operations were unknown. */
    public Period withoutOperations() {
        PackedTable<Work> unmatched = PackedTable.NO_WORK.with(Map.of(UNMATCHED, total));
        return new Period(steps, exposure, total, unmatched, false, instances, states, newErrors, incomplete)
                .withOthers(mapOthers(Period::withoutOperations));
    }

    Period withOperations(Map<String, Work> known) {
        return new Period(
                steps,
                exposure,
                total,
                PackedTable.NO_WORK.with(known),
                true,
                instances,
                states,
                newErrors,
                incomplete);
    }

    long bytes() {
        return BASE_BYTES
                + operations.bytes()
                + instances.bytes()
                + states.bytes()
                + others.values().stream().mapToLong(Period::bytes).sum()
                + (long) ERROR_BYTES * newErrors.size();
    }

    /** Returns why failures may be invisible, if the outcome of a quarter of some kind of work is unknown. */
    public Optional<String> describeUnreadable() {
        return listKinds().stream()
                .filter(kind -> 4 * select(kind).total().unknown()
                        > select(kind).total().all())
                .findFirst()
                .map(kind -> kind == WorkKind.REQUESTS
                        ? "the metric of the requests has no HTTP status, so failures are invisible"
                        : "the metric of the " + kind.noun()
                                + " has no known label for their outcome, so failures are invisible");
    }
}
