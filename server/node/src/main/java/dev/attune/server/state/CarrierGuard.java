package dev.attune.server.state;

import com.google.common.base.Suppliers;
import com.google.common.util.concurrent.Uninterruptibles;
import java.lang.management.ManagementFactory;
import java.util.function.Supplier;
import jdk.management.VirtualThreadSchedulerMXBean;

/**
 * Keeps long computations from stopping all other virtual threads.
 *
 * <p>The JVM has one carrier thread for each core, which is fastest for short tasks, and it never takes a carrier away from a task. So two
 * large imports on two cores would stop every other request, the renewal of leases, and whoever waits for a lock behind them. When a
 * virtual thread has to wait for a whole period, the guard allows many carriers, among which the operating system shares the cores.
 * Not thread-safe.
 */
final class CarrierGuard {
    static final long PERIOD_MILLIS = 50;

    private static final int USUAL_CARRIERS = Integer.getInteger(
            "jdk.virtualThreadScheduler.parallelism", Runtime.getRuntime().availableProcessors());
    // The JVM's own limit. Only those that find work are created.
    private static final int MANY_CARRIERS = Math.max(256, USUAL_CARRIERS);
    // Most nodes never need it.
    private static final Supplier<VirtualThreadSchedulerMXBean> SCHEDULER =
            Suppliers.memoize(() -> ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class));

    private Thread probe = startProbe();
    private boolean widened;

    /** Call this once in each period, on a platform thread. */
    void check() {
        if (probe.isAlive()) {
            widen();
            return;
        }
        if (widened && SCHEDULER.get().getMountedVirtualThreadCount() < USUAL_CARRIERS) {
            SCHEDULER.get().setParallelism(USUAL_CARRIERS);
            widened = false;
        }
        probe = startProbe();
    }

    /** The scheduler starts a carrier only when a task enters an empty queue. This thread's queue holds the probe, so a new thread makes the call. */
    private void widen() {
        widened = true;
        Uninterruptibles.joinUninterruptibly(Thread.ofPlatform()
                .name("attune-carriers")
                .daemon()
                .start(() -> SCHEDULER.get().setParallelism(MANY_CARRIERS)));
    }

    private static Thread startProbe() {
        return Thread.startVirtualThread(() -> {});
    }
}
