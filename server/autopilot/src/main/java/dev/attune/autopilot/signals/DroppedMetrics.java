package dev.attune.autopilot.signals;

import dev.attune.api.health.Finding;
import dev.attune.services.base.problems.OpenProblem;
import dev.attune.services.base.problems.ProblemScope;
import dev.attune.services.base.problems.ProblemSource;
import java.util.ArrayList;
import java.util.List;

/** Finds the applications whose series a limit of this node's store has cost recently, and reports that the node was too busy for. Thread-safe. */
public final class DroppedMetrics implements ProblemSource {
    private final LeaderSignalStore signals;

    public DroppedMetrics(LeaderSignalStore signals) {
        this.signals = signals;
    }

    @Override
    public List<OpenProblem> find(long nowMillis) {
        List<OpenProblem> found = new ArrayList<>();
        if (signals.refusedReportMillis() >= nowMillis - AppSignals.DROPPED_MILLIS)
            found.add(new OpenProblem(
                    ProblemScope.CLUSTER,
                    Finding.advice(
                            "metrics-dropped",
                            "reports",
                            "A node could not keep up with the metrics of applications in the last 5 minutes, and dropped whole reports.",
                            "Give it more CPU time, or send fewer series.")));
        for (SignalScope scope : signals.applications()) {
            List<String> metrics = signals.application(scope).droppedMetrics();
            if (metrics.isEmpty()) continue;
            found.add(new OpenProblem(
                    ProblemScope.ofApplication(scope.environment(), scope.application()),
                    Finding.advice(
                            "metrics-dropped",
                            scope.toString(),
                            "Series of " + scope + " were dropped in the last 5 minutes, such as of "
                                    + String.join(", ", metrics) + ". Guards and policies that read them wait.",
                            "Raise ATTUNE_HEAP, or send fewer series. To see what it sends: attune metrics list "
                                    + scope)));
        }
        return found;
    }
}
