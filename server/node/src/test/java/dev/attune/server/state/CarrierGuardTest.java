package dev.attune.server.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.junit.jupiter.api.RepeatedTest;

final class CarrierGuardTest {
    private static final int CORES = Runtime.getRuntime().availableProcessors();

    @RepeatedTest(5)
    void requestsThatComputeWithoutEnd_stopNoOtherTask_andTheirCarriersAreGivenUp() throws Exception {
        AtomicBoolean computing = new AtomicBoolean(true);
        CountDownLatch started = new CountDownLatch(2 * CORES + 1);
        try (NodeThreads threads = new NodeThreads("test")) {
            try {
                for (int i = 0; i < 2 * CORES; i++)
                    threads.requests().execute(() -> {
                        started.countDown();
                        while (computing.get()) Thread.onSpinWait();
                    });
                threads.background().execute(started::countDown);

                assertThat(started.await(30, TimeUnit.SECONDS)).isTrue();
            } finally {
                computing.set(false);
            }
            var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
            for (int i = 0; i < 3_000 && scheduler.getParallelism() > CORES; i++) Thread.sleep(10);
            assertThat(scheduler.getParallelism()).isEqualTo(CORES);
        }
    }
}
