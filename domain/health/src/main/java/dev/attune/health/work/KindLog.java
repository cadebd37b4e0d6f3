package dev.attune.health.work;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The part of a {@link TrafficLog} that collects one kind of work other than requests. Not thread-safe. */
final class KindLog {
    private static final int OPERATIONS_MAX = 100;
    private static final int ROW_BYTES = 220;
    private static final int POINT_BYTES = 44;

    private final SortedMap<String, Work> operations = new TreeMap<>();
    private final SortedMap<String, Work> instances = new TreeMap<>();
    private final Map<String, Run> runs = new TreeMap<>();
    private final FollowedWork followed = new FollowedWork();
    private final Deque<TrafficLog.Point> points = new ArrayDeque<>();
    private Work total = Work.NONE;
    private boolean incomplete;

    /** The steps in which an operation had work at least once a minute. */
    private record Run(long firstStep, long lastStep) {}

    void add(long step, String instance, String operation, Work work, boolean isFollowed) {
        if (work.all() == 0 && work.seconds() == 0) return;
        total = total.plus(work);
        instances.merge(instance, work, Work::plus);
        if (runs.size() >= OPERATIONS_MAX && !runs.containsKey(operation)) return;
        runs.merge(operation, new Run(step, step), (before, now) -> new Run(before.firstStep, step));
        operations.merge(operation, work, Work::plus);
        if (isFollowed) followed.add(step, instance, operation, work);
    }

    void noteLoss() {
        incomplete = true;
    }

    /** @param reporting the instances that have reported anything in this step */
    Period finishStep(long step, Set<String> reporting, int stepsPerReport, int errorLines) {
        instances.keySet().retainAll(reporting);
        reporting.forEach(each -> instances.putIfAbsent(each, Work.NONE));
        Period finished = new Period(
                1,
                instances.size(),
                total,
                PackedTable.NO_WORK.with(operations),
                true,
                PackedTable.NO_WORK.with(instances),
                PackedTable.NO_STATES,
                Map.of(),
                incomplete);
        points.addLast(TrafficLog.Point.of(step, total, errorLines));
        if (points.size() > TrafficLog.POINTS) points.removeFirst();
        runs.values().removeIf(each -> step - each.lastStep >= TrafficLog.MINUTE_STEPS - 1 + stepsPerReport);
        followed.finishStep(step);
        operations.clear();
        instances.clear();
        total = Work.NONE;
        incomplete = false;
        return finished;
    }

    /** Returns the operations of some followed instances in a step. */
    Map<String, Work> readOperations(long step, Collection<String> names) {
        return followed.read(step, names);
    }

    /** Returns the operations that have had work in each minute since a step. */
    Stream<String> listSteadySince(long step) {
        return runs.entrySet().stream()
                .filter(each -> each.getValue().firstStep <= step)
                .map(Map.Entry::getKey);
    }

    List<TrafficLog.Point> listPoints() {
        return List.copyOf(points);
    }

    long bytes() {
        long rows = (long) operations.size() + instances.size() + runs.size() + followed.countRows();
        return ROW_BYTES * rows + (long) POINT_BYTES * points.size();
    }
}
