package dev.attune.health.work;

import dev.attune.signals.series.Steps;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The work and error lines of one application, summed over its instances as they arrive. It always has the ten minutes before the present,
 * and it retains single steps while a judge reads them. Unlike the series of instances, it outlasts a deployment. Not thread-safe.
 */
public final class TrafficLog {
    /** The longest window of the rule. */
    static final int RECORDED_STEPS_MAX = 36;

    public static final int MINUTE_STEPS = 6;
    public static final int HOUR_STEPS = 360;

    // A write is noticed a little late, and its reference must end before it.
    private static final int SINGLE_STEPS = 9;
    private static final int OPERATIONS_MAX = 300;
    private static final int INSTANCES_MAX = 2_000;
    private static final int TIMERS_NAMED = 3;
    private static final int LATEST_STEPS = 3;
    private static final int BLOCK_STEPS = 12;
    private static final int BLOCKS = 5;
    private static final int SAMPLE_GAP_STEPS = BLOCKS * BLOCK_STEPS;
    private static final int OUTAGE_FAILURES_MIN = 5;
    private static final int OUTAGE_RETRIES_MIN = 50;
    private static final double OUTAGE_RISE = 0.5;
    private static final int AFTERMATH_STEPS = 2;
    static final int POINTS = 100;
    private static final int GAP_STEPS_MAX = 9;
    private static final int GAPS_AVERAGED = 200;
    private static final int NEW_TEMPLATES_MAX = 20;
    private static final int OPEN_ROW_BYTES = 220;
    private static final int FOLLOWED_MAX = 50;
    private static final int POINT_BYTES = 44;
    private static final int NAME_BYTES = 48;

    private final Steps resolution;
    private final ErrorHistory errors = new ErrorHistory();

    // The finished steps, the newest last.
    private final List<Period> steps = new ArrayList<>();
    // The time before the last SINGLE_STEPS, the newest last.
    private final List<Block> blocks = new ArrayList<>();
    // Every fifth of the older blocks, for an hour.
    private final List<Block> samples = new ArrayList<>();
    private final Deque<Point> points = new ArrayDeque<>();
    private final Map<String, Long> lastReports = new TreeMap<>();
    private final Map<String, Long> reportMillis = new TreeMap<>();
    private final NavigableSet<Long> outageSteps = new TreeSet<>();
    private final Map<WorkKind, KindLog> kinds = new EnumMap<>(WorkKind.class);
    // Until which step the operations of an instance's other work are recorded.
    private final Map<String, Long> followedUntil = new TreeMap<>();

    private final FollowedWork followedRoutes = new FollowedWork();

    private final SortedMap<String, Work> routes = new TreeMap<>();
    private final SortedMap<String, Work> instances = new TreeMap<>();
    private final SortedMap<String, InstanceReadings> states = new TreeMap<>();
    private final SortedMap<String, Integer> newErrors = new TreeMap<>();
    private Work total = Work.NONE;
    private int errorLines;
    private boolean incomplete;

    private long step;
    private long firstStep = Long.MAX_VALUE;
    private long lastRequestStep;
    private long lastEmptyMinuteStep;
    private long recordedUntilStep;
    private long routesFollowedUntilStep;
    private long ignoredUntilStep;
    private long nextSampleStep = Long.MIN_VALUE;
    private boolean hasLog;
    private boolean hasHadRequests;
    private double gapSteps;
    private double gaps;
    private boolean recordsRoutes = true;
    private boolean lacksRoutes;
    private long closedBytes;
    private List<String> otherTimers = List.of();

    private record Block(long lastStep, Period period) {}

    /**
     * The totals of one step, for a chart.
     *
     * @param other the redirected, rejected and abandoned requests
     * @param meanSeconds NaN without a successful request
     */
    public record Point(long step, float succeeded, float failed, float other, float meanSeconds, int errorLines) {
        static Point of(long step, Work total, int errorLines) {
            return new Point(
                    step,
                    (float) total.done(),
                    (float) total.errors(),
                    (float) (total.all() - total.done() - total.errors()),
                    (float) total.meanSeconds(),
                    errorLines);
        }
    }

    /** Starts an empty log at a step. */
    public TrafficLog(Steps resolution, long step) {
        this.resolution = resolution;
        this.step = step;
    }

    /** Notes that an instance has reported metrics or log lines. */
    public void noteReport(String instance) {
        if (firstStep > step) {
            firstStep = step;
            lastRequestStep = step;
            lastEmptyMinuteStep = step;
        }
        if (instances.size() < INSTANCES_MAX) instances.putIfAbsent(instance, Work.NONE);
    }

    /** Notes when an instance has reported metrics. */
    public void noteReport(String instance, long atMillis) {
        noteReport(instance);
        if (instances.containsKey(instance)) reportMillis.put(instance, atMillis);
    }

    /** Returns how far into a step the reports of an instance end, from 0 to 1; 1 if that is unknown. */
    public double measurePhase(String instance) {
        Long last = reportMillis.get(instance);
        return last == null ? 1 : (double) (last - resolution.roundDown(last)) / resolution.millis();
    }

    /** Adds work to the present step. An instance that had no requests reports none. */
    public void add(String instance, String operation, Work work) {
        noteReport(instance);
        total = total.plus(work);
        if (instances.computeIfPresent(instance, (same, before) -> before.plus(work)) != null) measureGap(instance);
        addOperation(instance, operation, work);
    }

    /** Adds work of any kind to the present step. */
    public void add(WorkKind kind, String instance, String operation, Work work) {
        if (kind == WorkKind.REQUESTS) {
            add(instance, operation, work);
            return;
        }
        noteReport(instance);
        // Another exporter may report the requests at another pace.
        if (kind.isOwn() && instances.containsKey(instance) && step - lastRequestStep > GAP_STEPS_MAX)
            measureGap(instance);
        openKind(kind).add(step, instance, operation, work, followedUntil.containsKey(instance));
    }

    private KindLog openKind(WorkKind kind) {
        return kinds.computeIfAbsent(kind, absent -> new KindLog());
    }

    /** Adds work only to its operation. */
    void addOperation(String instance, String operation, Work work) {
        if (work.all() == 0 && work.seconds() == 0) return;
        lacksRoutes |= !recordsRoutes;
        if (!recordsRoutes || (routes.size() >= OPERATIONS_MAX && !routes.containsKey(operation))) return;
        routes.merge(operation, work, Work::plus);
        if (step < routesFollowedUntilStep && followedUntil.containsKey(instance))
            followedRoutes.add(step, instance, operation, work);
    }

    /** Adds what an instance has reported about itself to the present step. */
    public void addState(String instance, InstanceReadings state) {
        noteReport(instance);
        if (instances.containsKey(instance)) states.merge(instance, state, InstanceReadings::plus);
    }

    private void measureGap(String instance) {
        Long last = lastReports.put(instance, step);
        if (last == null || last == step) return;
        double kept = 1 - 1.0 / GAPS_AVERAGED;
        gapSteps = kept * gapSteps + (double) (step - last);
        gaps = kept * gaps + 1;
    }

    /** Adds a log line of the level ERROR to the present step. */
    public void addError(String template) {
        errorLines++;
        noteLog();
        boolean isRecent = errors.add(template, step) > step - HOUR_STEPS;
        if (isRecent && (newErrors.size() < NEW_TEMPLATES_MAX || newErrors.containsKey(template)))
            newErrors.merge(template, 1, Integer::sum);
    }

    /** Notes that a limit has cost some requests of the present step. */
    public void noteLoss() {
        incomplete = true;
    }

    /** Notes that a limit has cost some other work of the present step. */
    void noteLoss(WorkKind kind) {
        openKind(kind).noteLoss();
    }

    /** Notes that the application sends its log, even if that has no lines. */
    public void noteLog() {
        hasLog = true;
    }

    /** Returns whether a new error would be seen. */
    public boolean hasLog() {
        return hasLog;
    }

    /** Returns whether the application has reported a timer of its own work other than requests. */
    public boolean hasOtherWork() {
        return kinds.keySet().stream().anyMatch(WorkKind::isOwn);
    }

    /** Returns whether the application is a web service, however quiet. */
    public boolean hasHadRequests() {
        return hasHadRequests;
    }

    /** Sets whether there is memory for single routes. */
    public void recordRoutes(boolean hasRoom) {
        recordsRoutes = hasRoom;
    }

    /** Frees the memory of single routes. */
    public void dropRoutes() {
        routes.clear();
        lacksRoutes = true;
        steps.replaceAll(Period::withoutOperations);
        blocks.replaceAll(each -> new Block(each.lastStep, each.period.withoutOperations()));
        samples.replaceAll(each -> new Block(each.lastStep, each.period.withoutOperations()));
        measure();
    }

    /** Finishes the steps before this one. */
    public void advanceTo(long present) {
        if (present <= step) return;
        if (firstStep <= step) for (int i = 0; step < present && i < POINTS; i++) finishStep();
        step = present;
        lastReports.values().removeIf(each -> each < step - GAP_STEPS_MAX);
        reportMillis.values().removeIf(each -> resolution.at(each) < step - GAP_STEPS_MAX);
        followedUntil.values().removeIf(each -> each < step);
        measure();
    }

    private void finishStep() {
        Map<WorkKind, Period> others = new EnumMap<>(WorkKind.class);
        kinds.forEach((kind, each) ->
                others.put(kind, each.finishStep(step, instances.keySet(), countStepsPerReport(), errorLines)));
        Period finished = new Period(
                1,
                instances.size(),
                total,
                PackedTable.NO_WORK.with(routes),
                true,
                PackedTable.NO_WORK.with(instances),
                PackedTable.NO_STATES.with(states),
                newErrors.isEmpty() ? Map.of() : new TreeMap<>(newErrors),
                incomplete);
        steps.add((lacksRoutes ? finished.withoutOperations() : finished).withOthers(others));
        points.addLast(Point.of(step, total, errorLines));
        if (points.size() > POINTS) points.removeFirst();
        if (isOutage(WorkKind.REQUESTS, total)) outageSteps.add(step);
        outageSteps.headSet(step - SINGLE_STEPS - AFTERMATH_STEPS).clear();
        hasHadRequests |= total.all() > 0;
        if (total.all() > 0) lastRequestStep = step;
        else if (step - lastRequestStep >= MINUTE_STEPS - 1 + countStepsPerReport()) lastEmptyMinuteStep = step;

        if (steps.size() > SINGLE_STEPS) addToBlock(step - SINGLE_STEPS, steps.get(steps.size() - 1 - SINGLE_STEPS));
        int retained = step < recordedUntilStep ? RECORDED_STEPS_MAX : SINGLE_STEPS;
        steps.subList(0, Math.max(0, steps.size() - retained)).clear();

        followedRoutes.finishStep(step);
        routes.clear();
        instances.clear();
        states.clear();
        lacksRoutes = false;
        newErrors.clear();
        total = Work.NONE;
        errorLines = 0;
        incomplete = false;
        step++;
    }

    private static Period sum(List<Period> parts) {
        return Period.sum(parts, OPERATIONS_MAX, INSTANCES_MAX);
    }

    private void addToBlock(long number, Period period) {
        if (!isUsual(number)) return;
        Period usual = withoutOutages(period);
        boolean isFull =
                blocks.isEmpty() || blocks.get(blocks.size() - 1).period.steps() == BLOCK_STEPS;
        Period before = isFull ? Period.NONE : blocks.remove(blocks.size() - 1).period;
        blocks.add(new Block(number, sum(List.of(before, usual))));
        if (blocks.size() <= BLOCKS) return;
        Block oldest = blocks.remove(0);
        samples.removeIf(each -> each.lastStep < step - HOUR_STEPS);
        if (oldest.lastStep < nextSampleStep) return;
        samples.add(oldest);
        nextSampleStep = oldest.lastStep + SAMPLE_GAP_STEPS;
    }

    /** An outage of other work costs the requests no reference. */
    private Period withoutOutages(Period period) {
        Map<WorkKind, Period> well = new EnumMap<>(WorkKind.class);
        period.others().forEach((kind, each) -> {
            if (!isOutage(kind, each.total())) well.put(kind, each);
        });
        return period.withOthers(well);
    }

    private boolean isUsual(long number) {
        Long outage = outageSteps.floor(number);
        // Requests that have waited for the end of an outage succeed just after it, with its duration.
        return number > ignoredUntilStep && (outage == null || number - outage > AFTERMATH_STEPS);
    }

    /** An outage in the reference would hide the next harm. A write during one is compared with its latest steps instead. */
    private boolean isOutage(WorkKind kind, Work now) {
        // A few retried messages are usual, even if they are most of a step.
        if (now.errors() < (kind.isRetried() ? OUTAGE_RETRIES_MIN : OUTAGE_FAILURES_MIN) || blocks.isEmpty())
            return false;
        Work usual = Period.total(
                blocks.stream().map(Block::period).toList(),
                each -> each.select(kind).total());
        int usualSteps = blocks.stream()
                .mapToInt(each -> each.period.select(kind).steps())
                .sum();
        if (kind.isRetried() && 2 * now.done() * usualSteps > usual.done()) return false;
        return now.errors() / now.all() >= usual.errors() / usual.all() + OUTAGE_RISE;
    }

    /** Reports every 15 seconds leave some steps empty, and so count as two steps. */
    private int countStepsPerReport() {
        return gaps == 0 ? 1 : (int) Math.min(MINUTE_STEPS, Math.round(gapSteps / gaps + 0.1));
    }

    public ErrorHistory errors() {
        return errors;
    }

    /** Returns whether a request has ended in the last minute. */
    boolean hasRecentRequests() {
        return points.stream()
                .anyMatch(each -> each.step >= step - MINUTE_STEPS && each.succeeded + each.failed + each.other > 0);
    }

    /** Sets the timers that an application without requests reports instead. */
    void noteOtherTimers(List<String> names) {
        otherTimers = List.copyOf(names.subList(0, Math.min(TIMERS_NAMED, names.size())));
    }

    public List<String> listOtherTimers() {
        return otherTimers;
    }

    /** Returns the step that has not finished yet. */
    public long step() {
        return step;
    }

    /** Returns whether an instance has reported in the last 90 seconds. */
    public boolean isReporting() {
        return !instances.isEmpty() || steps.stream().anyMatch(Period::isHeard);
    }

    /** Returns the newest finished steps that have a number from this one on, oldest first, and goes on retaining them. */
    public List<Period> readSince(long first) {
        retainSteps();
        return select(first, step);
    }

    /** Retains single steps for the next 90 seconds. */
    public void retainSteps() {
        recordedUntilStep = step + SINGLE_STEPS;
    }

    /** Returns the finished steps of the last 90 seconds, oldest first. */
    public List<Period> readRecent() {
        return select(step - SINGLE_STEPS, step);
    }

    /** Returns the instances that had the most kinds of work in the last 90 seconds; none if no instance had any. */
    public List<String> listWorking() {
        return Period.sum(readRecent()).listWorking();
    }

    /**
     * Like {@link #readSince}, but returns one kind of work of some instances. The steps after the first call have their operations.
     */
    public List<Period> follow(WorkKind kind, Collection<String> names, long first) {
        for (String each : names)
            if (followedUntil.size() < FOLLOWED_MAX || followedUntil.containsKey(each))
                followedUntil.put(each, step + SINGLE_STEPS);
        if (kind == WorkKind.REQUESTS) routesFollowedUntilStep = step + SINGLE_STEPS;
        KindLog log = kinds.get(kind);
        List<Period> all = readSince(first);
        List<Period> own = new ArrayList<>();
        for (Period each : all) {
            long number = step - all.size() + own.size();
            Period limited = each.select(kind).limitTo(names);
            if (kind != WorkKind.REQUESTS)
                own.add(limited.withOperations(log == null ? Map.of() : log.readOperations(number, names)));
            else own.add(each.knowsOperations() ? limited.withOperations(followedRoutes.read(number, names)) : limited);
        }
        return own;
    }

    private List<Period> select(long first, long end) {
        long oldest = step - steps.size();
        long from = Math.max(first, oldest);
        long to = Math.min(end, step);
        return from >= to ? List.of() : List.copyOf(steps.subList((int) (from - oldest), (int) (to - oldest)));
    }

    /** Returns how the application did before a recent step. */
    public Reference readReference(long end) {
        List<Period> parts = new ArrayList<>(blocks.stream().map(Block::period).toList());
        for (long each = step - SINGLE_STEPS; each < end; each++)
            if (isUsual(each)) select(each, each + 1).forEach(one -> parts.add(withoutOutages(one)));
        int stepsPerReport = countStepsPerReport();
        return new Reference(
                end,
                sum(parts),
                withoutEndedFailures(
                        sum(select(end - Math.max(LATEST_STEPS, stepsPerReport), end)),
                        sum(select(end - stepsPerReport, end))),
                resolution.millis() / 1_000.0,
                stepsPerReport,
                firstStep <= end - HOUR_STEPS,
                firstStep <= end - HOUR_STEPS && lastEmptyMinuteStep <= end - HOUR_STEPS,
                kinds.values().stream()
                        .flatMap(each -> each.listSteadySince(end - HOUR_STEPS))
                        .collect(Collectors.toUnmodifiableSet()));
    }

    /** Failures of other work that ended just before a write must not pass for retries, which would excuse those after it. */
    private static Period withoutEndedFailures(Period latest, Period lastReport) {
        Map<WorkKind, Period> kinds = new EnumMap<>(WorkKind.class);
        latest.others().forEach((kind, each) -> {
            Work last = lastReport.select(kind).total();
            boolean haveEnded = each.total().errors() > 0 && last.errors() == 0 && last.done() > 0;
            kinds.put(kind, haveEnded ? lastReport.select(kind) : each);
        });
        return latest.withOthers(kinds);
    }

    /** Keeps the time from a step until now out of later references, because the application was harmed in it. */
    public void ignoreSince(long first) {
        blocks.removeIf(each -> each.lastStep >= first);
        ignoredUntilStep = step - 1;
    }

    /** Returns periods of two minutes from the last hour, oldest first: all of the last ten minutes, and every fifth before them. */
    public List<Period> listHour() {
        return Stream.concat(samples.stream().filter(each -> each.lastStep >= step - HOUR_STEPS), blocks.stream())
                .map(Block::period)
                .toList();
    }

    /** Keeps the time until now out of the last hour once it is ten minutes old, because the application was changed on purpose. */
    public void acceptPresent() {
        samples.clear();
        nextSampleStep = step + BLOCK_STEPS;
    }

    /** Forgets the time up to a recent step, because what followed it is the application's new normal. */
    public void beginHistoryAfter(long last) {
        blocks.clear();
        samples.clear();
        ignoredUntilStep = Math.max(ignoredUntilStep, last);
    }

    /** Returns the totals of the last 16 minutes, oldest first. */
    public List<Point> listPoints() {
        return List.copyOf(points);
    }

    /** Like {@link #listPoints()}, for one kind of work. */
    public List<Point> listPoints(WorkKind kind) {
        KindLog log = kinds.get(kind);
        return log == null ? listPoints() : log.listPoints();
    }

    private void measure() {
        Set<String> names = Collections.newSetFromMap(new IdentityHashMap<>());
        closedBytes = (long) POINT_BYTES * points.size()
                + OPEN_ROW_BYTES * followedRoutes.countRows()
                + kinds.values().stream().mapToLong(KindLog::bytes).sum();
        for (Period each : Stream.concat(
                        steps.stream(),
                        Stream.concat(samples.stream(), blocks.stream()).map(Block::period))
                .toList()) {
            closedBytes += each.bytes();
            names.addAll(each.operations().names());
            names.addAll(each.instances().names());
        }
        for (String each : names) closedBytes += NAME_BYTES + each.length();
    }

    /** Estimates the memory of this log. */
    public long bytes() {
        return closedBytes
                + errors.bytes()
                + (long) OPEN_ROW_BYTES * (routes.size() + lastReports.size() + reportMillis.size() + states.size());
    }
}
