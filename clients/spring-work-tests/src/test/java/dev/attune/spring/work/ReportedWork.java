package dev.attune.spring.work;

import dev.attune.health.work.Period;
import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.TrafficRecorder;
import dev.attune.model.signal.Measurement;
import dev.attune.signals.series.Steps;
import java.util.List;
import java.util.Map;

/** Reads the reports of instances as the server does. */
final class ReportedWork {
    private ReportedWork() {}

    /** Returns all work since the start, from the latest report of each instance. */
    static Period read(Map<String, List<Measurement>> reports) {
        TrafficLog log = new TrafficLog(Steps.DEFAULT, 0);
        TrafficRecorder recorder = new TrafficRecorder(log);
        List<Measurement> first = List.of(Measurement.now("starts_total", Map.of(), Measurement.Counter.of(1)));
        reports.keySet().forEach(instance -> recorder.readOtherWork(instance, first, true));
        log.advanceTo(2);
        reports.forEach((instance, report) -> recorder.readOtherWork(instance, report, true));
        log.advanceTo(3);
        return Period.sum(log.readRecent());
    }
}
