package dev.attune.spring;

import dev.attune.client.config.Config;
import dev.attune.testkit.TestServer;
import java.lang.management.ManagementFactory;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;

/** Prints the CPU time in which an instance validates and applies a release that changes every key. */
final class ChangedKeysBenchmark {
    private static final int ROUNDS = Integer.getInteger("rounds", 5);
    private static final int FEW = Integer.getInteger("keys", 1_000);

    @ParameterizedTest
    @ValueSource(strings = {"unread.key#", "shop.labels.key#", "shop.hosts[#]", "shop.regions.r#.endpoint"})
    void measure(String key) throws Exception {
        try (TestServer server = TestServer.start();
                ConfigurableApplicationContext context =
                        Started.app(server, "shop", DryRunForecastTest.Application.class)) {
            // Listeners run on the thread that has validated and applied the release.
            BlockingQueue<Long> cpuNanos = new LinkedBlockingQueue<>();
            context.getBean(Config.class)
                    .onChange(change ->
                            cpuNanos.add(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime()));
            // The large releases come first, so that the small ones do not pay for the warm-up.
            double many = findMedianMillis(server, cpuNanos, key, 10 * FEW);
            double few = findMedianMillis(server, cpuNanos, key, FEW);
            System.out.printf(
                    Locale.ROOT,
                    "%s: %d keys %.0f ms, %d keys %.0f ms, ratio %.1f%n",
                    key,
                    FEW,
                    few,
                    10 * FEW,
                    many,
                    many / few);
        }
    }

    private static double findMedianMillis(TestServer server, BlockingQueue<Long> cpuNanos, String key, int keys)
            throws InterruptedException {
        long[] ends = new long[ROUNDS + 1];
        for (int round = 0; round <= ROUNDS; round++) {
            StringBuilder text = new StringBuilder();
            for (int i = 0; i < keys; i++)
                text.append(key.replace("#", Integer.toString(i)))
                        .append("=v")
                        .append(round)
                        .append('-')
                        .append(i)
                        .append('\n');
            Started.force(server, "shop", "application.properties", text.toString());
            ends[round] = Objects.requireNonNull(cpuNanos.poll(10, TimeUnit.MINUTES), "the release was not applied");
        }
        return IntStream.range(0, ROUNDS)
                        .mapToLong(i -> ends[i + 1] - ends[i])
                        .sorted()
                        .toArray()[ROUNDS / 2]
                / 1e6;
    }
}
