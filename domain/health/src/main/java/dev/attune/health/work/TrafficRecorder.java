package dev.attune.health.work;

import dev.attune.model.signal.Measurement;
import dev.attune.signals.series.RequestListener;
import dev.attune.signals.series.RequestMetric;
import dev.attune.signals.series.SentMetrics;
import dev.attune.signals.series.SeriesId;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Turns an application's samples into work as they arrive, and adds that to its {@link TrafficLog}. Not thread-safe. */
public final class TrafficRecorder implements RequestListener {
    private static final int SILENT_STEPS_MAX = 9;
    private static final Map<RequestMetric, Convention> BY_METRIC =
            Conventions.ALL.stream().collect(Collectors.toUnmodifiableMap(Convention::metric, each -> each));

    private final TrafficLog log;
    private final OtherWorkRecorder otherWork;
    // Apart, so that many callees cannot use up the series of the application's own work.
    private final OtherWorkRecorder outgoing;
    private Map<RequestMetric, Convention> conventions = BY_METRIC;
    // An application may measure its requests in two conventions, of which only one must count.
    private String countedMetric = "";
    private long countedStep;
    private boolean hasSeenStatus;

    public TrafficRecorder(TrafficLog log) {
        this.log = log;
        this.otherWork = OtherWorkRecorder.ofOwnWork(log);
        this.outgoing = OtherWorkRecorder.ofOutgoingCalls(log);
    }

    /** Sets the application's own request metric; null for the usual names. */
    public void nameRequests(@Nullable RequestMetric metric) {
        conventions = metric == null ? BY_METRIC : Map.of(metric, Conventions.describe(metric));
        countedMetric = "";
    }

    /** Sets the application's own timer of other work; null for none. */
    public void nameWork(@Nullable WorkTimer timer) {
        otherWork.name(timer);
    }

    /**
     * Reads the work other than requests from one of an instance's reports.
     *
     * @param hasRoom whether there is memory for further series
     */
    public void readOtherWork(String instance, List<Measurement> report, boolean hasRoom) {
        otherWork.read(instance, report, hasRoom);
        outgoing.read(instance, report, hasRoom);
    }

    /** Returns the metrics that it needs from each report, besides those of requests. */
    public Set<String> listMetrics() {
        Set<String> names = new HashSet<>(otherWork.listMetrics());
        names.addAll(outgoing.listMetrics());
        names.addAll(Conventions.IN_PROGRESS);
        names.add(Conventions.READY);
        names.add(Conventions.LOG_SENT);
        return names;
    }

    /** Frees the memory for other work, which is less important than the totals of requests. */
    public void dropOtherWork() {
        otherWork.clear();
        outgoing.clear();
    }

    /** Estimates its memory, without that of the log. */
    public long bytes() {
        return otherWork.bytes() + outgoing.bytes();
    }

    @Override
    public void count(RequestMetric metric, SeriesId series, double requests, double duration) {
        Convention convention = conventions.get(metric);
        if (convention == null) return;
        WorkOutcome outcome = convention.classify(series.labels());
        String operation = convention.nameOperation(series.labels());
        double seconds = duration * convention.unitSeconds();
        if (convention.isBreakdown()) {
            if (!operation.equals(Period.UNMATCHED))
                log.addOperation(series.instance(), operation, Work.of(outcome, requests, seconds));
            return;
        }

        boolean hasStatus = series.labels().containsKey(metric.statusLabel());
        if (!countedMetric.equals(metric.name())) {
            boolean isReplaced = countedMetric.isEmpty()
                    || log.step() - countedStep > SILENT_STEPS_MAX
                    || (hasStatus && !hasSeenStatus);
            if (!isReplaced) return;
            countedMetric = metric.name();
            hasSeenStatus = false;
        }
        countedStep = log.step();
        hasSeenStatus |= hasStatus;
        if (outcome == WorkOutcome.DONE && !hasSeenStatus) outcome = WorkOutcome.UNKNOWN;
        log.add(series.instance(), operation, Work.of(outcome, requests, seconds));
    }

    @Override
    public void noteLoss() {
        log.noteLoss();
    }

    /** Notes which of the application's timers no convention reads, while it reports no requests. */
    public void noteTimers(Supplier<SentMetrics> sent) {
        if (log.hasRecentRequests()) return;
        log.noteOtherTimers(sent.get().listTimers().stream()
                .filter(name -> !otherWork.listMetrics().contains(name)
                        && !outgoing.listMetrics().contains(name))
                .filter(name -> conventions.keySet().stream()
                        .noneMatch(each -> each.name().equals(name)))
                .toList());
    }

    /** Reads an instance's readiness and work in progress from one of its reports. */
    public void readGauges(String instance, List<Measurement> report) {
        double ready = Double.NaN;
        double[] inProgress = new double[Conventions.IN_PROGRESS.size()];
        Arrays.fill(inProgress, Double.NaN);
        for (Measurement each : report) {
            if (!(each.value() instanceof Measurement.Gauge gauge) || !Double.isFinite(gauge.value())) continue;
            if (each.name().equals(Conventions.READY)) ready = gauge.value();
            if (each.name().equals(Conventions.LOG_SENT) && gauge.value() > 0) log.noteLog();
            int index = Conventions.IN_PROGRESS.indexOf(each.name());
            // OpenTelemetry has a series for each method.
            if (index >= 0)
                inProgress[index] =
                        (Double.isNaN(inProgress[index]) ? 0 : inProgress[index]) + Math.max(0, gauge.value());
        }
        if (!Double.isNaN(ready)) log.addState(instance, new InstanceReadings(0, 0, 1, ready > 0 ? 0 : 1));
        Arrays.stream(inProgress)
                .filter(Double::isFinite)
                .findFirst()
                .ifPresent(count -> log.addState(instance, new InstanceReadings(1, count, 0, 0)));
    }
}
