package dev.attune.tuning.plant;

import dev.attune.harness.load.Noise;
import java.util.ArrayDeque;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.IntToDoubleFunction;

/**
 * An executor whose tasks slow each other down, so that {@code best} threads complete the most: one task a second each. A response is
 * good within eight seconds. All instances get the same requests, so the metrics are as noisy as those of one.
 *
 * <p>As in the JDK, a task that finds the queue full starts another thread, or is rejected at the maximum. Such threads end only when the
 * queue is empty.
 */
final class ExecutorModel implements ServiceModel {
    static final int UNLIMITED = Integer.MAX_VALUE;

    private final Noise noise;
    private final IntToDoubleFunction load;
    private final int best;
    private final int queueCapacity;
    private final int maxSize;
    private final Queue<Double> arrivals = new ArrayDeque<>();
    private final Queue<Double> ends = new PriorityQueue<>();
    private int overflowThreads;

    ExecutorModel(Noise noise, IntToDoubleFunction load, int best, int queueCapacity, int maxSize) {
        this.noise = noise;
        this.load = load;
        this.best = best;
        this.queueCapacity = queueCapacity;
        this.maxSize = maxSize;
    }

    @Override
    public double step(int second, double coreSize, Report report) {
        double good = 0;
        double completed = 0;
        for (int tenth = 0; tenth < 10 * STEP_SECONDS; tenth++) {
            double now = second + tenth / 10.0;
            for (int i = noise.poisson(load.applyAsDouble(second) / 10); i > 0; i--) {
                if (arrivals.size() < queueCapacity) {
                    arrivals.add(now);
                } else if (ends.size() < maxSize) {
                    good += start(now, now);
                    overflowThreads = ends.size();
                }
            }
            for (; !ends.isEmpty() && ends.element() < now + 0.05; completed++) ends.remove();
            while (ends.size() < Math.max(coreSize, overflowThreads) && !arrivals.isEmpty())
                good += start(arrivals.remove(), now);
            if (arrivals.isEmpty()) overflowThreads = 0;
        }
        for (String id : IDS) {
            report.gauge("adapter_executor_waiting", id, arrivals.size());
            report.gauge("adapter_executor_active", id, ends.size());
            report.count("adapter_executor_completed_total", id, completed);
            if (queueCapacity != UNLIMITED) report.gauge("adapter_executor_queue_capacity", id, queueCapacity);
        }
        return good;
    }

    /** Starts a task, and returns 1 if its response will be good. */
    private int start(double arrival, double now) {
        double end = now + 0.5 * (1 + StrictMath.pow((ends.size() + 1.0) / best, 2));
        ends.add(end);
        return end - arrival <= 8 ? 1 : 0;
    }
}
