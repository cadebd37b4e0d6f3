package dev.attune.tuning.decision;

import dev.attune.tuning.control.Setting;
import java.util.Optional;

/**
 * Checks that a pool's queue can hold the backlog of a failed trial, in which no work may complete. An undo does not repair an overflow:
 * an executor then starts further threads, which slow each other down and keep the queue full.
 */
final class QueueCheck {
    private QueueCheck() {}

    /** Returns why a step is unsafe; empty if the queue is unbounded or large enough. */
    static Optional<String> findRisk(Tick tick, long trialMillis) {
        double free = tick.value(Tick.QUEUE_FREE);
        double needed = Math.ceil(tick.value(Tick.QUEUE_RATE) * trialMillis / 1_000);
        if (Double.isNaN(free) || needed <= free) return Optional.empty();
        String places = Setting.of(Math.floor(free)).text();
        return Optional.of(
                Double.isNaN(needed)
                        ? "the goal is missed, but a failed step could overflow the queue (free places: " + places
                                + "; the throughput is unknown)"
                        : "the goal is missed, but a failed step could overflow the queue (free places: " + places
                                + "; needed: " + Setting.of(needed).text() + ")");
    }
}
