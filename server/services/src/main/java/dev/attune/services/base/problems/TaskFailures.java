package dev.attune.services.base.problems;

import dev.attune.api.health.Finding;
import dev.attune.config.record.Excerpts;
import dev.attune.http.Problems;
import dev.attune.model.AttuneException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** The background tasks of one node that keep failing. One failure is no problem, because an election can cause it. Thread-safe. */
public final class TaskFailures implements ProblemSource {
    private static final int REASON_MAX = 300;

    private final String node;
    private final Map<String, LastRun> failing = new ConcurrentSkipListMap<>();

    private record LastRun(String reason, boolean repeated) {}

    public TaskFailures(String node) {
        this.node = node;
    }

    public void record(String task, Throwable failure) {
        failing.compute(task, (same, before) -> new LastRun(describe(failure), before != null));
    }

    /** Notes that a task has succeeded, or no longer runs on this node. */
    public void clear(String task) {
        failing.remove(task);
    }

    /** Leaves out the message of an unexpected exception, which may quote a value. */
    static String describe(Throwable failure) {
        Throwable cause = Problems.unwrap(failure);
        return cause instanceof AttuneException
                ? Excerpts.truncate(String.valueOf(cause.getMessage()), REASON_MAX)
                : cause.getClass().getName();
    }

    @Override
    public List<OpenProblem> find(long nowMillis) {
        return failing.entrySet().stream()
                .filter(each -> each.getValue().repeated)
                .map(each -> new OpenProblem(
                        ProblemScope.CLUSTER,
                        Finding.problem(
                                "task-failing",
                                each.getKey(),
                                "The background task " + each.getKey() + " keeps failing on " + node + ": "
                                        + each.getValue().reason,
                                "Look at its log.")))
                .toList();
    }
}
