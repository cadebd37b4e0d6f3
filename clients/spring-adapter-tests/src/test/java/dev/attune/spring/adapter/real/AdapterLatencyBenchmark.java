package dev.attune.spring.adapter.real;

import com.zaxxer.hikari.HikariDataSource;
import dev.attune.spring.adapter.ComponentAdapter;
import io.github.resilience4j.ratelimiter.RateLimiter;
import io.github.resilience4j.ratelimiter.RateLimiterRegistry;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;
import org.springframework.cache.CacheManager;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

/**
 * Prints the time from sending a release to the moment when the component has the value. One server and one application
 * run in this process and talk over loopback. No test run includes this class unless it is named.
 */
class AdapterLatencyBenchmark {
    private static final int RELEASES = Integer.getInteger("attune.releases", 200);

    @Test
    void measure() throws Exception {
        try (RunningApplication app = new RunningApplication(
                AdapterApplication.class, RunningApplication.Web.TOMCAT, AdapterApplication.PROPERTIES)) {
            HikariDataSource pool = app.bean(HikariDataSource.class);
            pool.getConnection().close();
            ThreadPoolTaskExecutor executor = app.bean(ThreadPoolTaskExecutor.class);
            RateLimiter limiter = app.bean(RateLimiterRegistry.class).rateLimiter("payGate");
            app.bean(CacheManager.class).getCache("prices");
            AdapterApplication.Stock stock = app.bean(AdapterApplication.Stock.class);
            System.out.printf("%-14s %10s %10s%n", "adapter", "median ms", "p99 ms");
            run(
                    app,
                    "hikari",
                    "spring.datasource.hikari.maximum-pool-size=%d",
                    value -> pool.getMaximumPoolSize() == value);
            run(
                    app,
                    "tomcat",
                    "server.tomcat.threads.max=%d",
                    reports(app, "tomcat", "server.tomcat.threads.max", "%d"));
            run(
                    app,
                    "task-pools",
                    "spring.task.execution.pool.core-size=%d",
                    value -> executor.getThreadPoolExecutor().getCorePoolSize() == value);
            run(app, "scheduled", "jobs.rate=PT%dH", reports(app, "scheduled", "jobs.rate", "PT%dH"));
            run(
                    app,
                    "caffeine",
                    "spring.cache.caffeine.spec=maximumSize=%d",
                    reports(app, "caffeine", "spring.cache.caffeine.spec[prices]", "maximumSize=%d"));
            run(
                    app,
                    "resilience4j",
                    "resilience4j.ratelimiter.instances.payGate.limit-for-period=%d",
                    value -> limiter.getRateLimiterConfig().getLimitForPeriod() == value);
            run(
                    app,
                    "feign",
                    "spring.cloud.openfeign.client.config.stock.read-timeout=%d",
                    value -> stock.query().reason().endsWith("/" + value));
        }
    }

    /** Returns a test of a value that an adapter reads from its component. */
    private static IntPredicate reports(RunningApplication app, String name, String key, String format) {
        ComponentAdapter adapter = app.context().getBeansOfType(ComponentAdapter.class).values().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        return value -> String.format(Locale.ROOT, format, value)
                .equals(adapter.currentValues().get(key));
    }

    private static void run(RunningApplication app, String name, String line, IntPredicate hasValue) {
        double[] millis = new double[RELEASES];
        // The releases with a negative index warm up the code.
        for (int i = -RELEASES / 4; i < RELEASES; i++) {
            int value = 11 + Math.floorMod(i, 2);
            long start = System.nanoTime();
            app.publish(String.format(Locale.ROOT, line, value));
            while (!hasValue.test(value)) {
                if (System.nanoTime() - start > TimeUnit.MINUTES.toNanos(1))
                    throw new AssertionError(name + " did not get " + value);
                LockSupport.parkNanos(200_000);
            }
            if (i >= 0) millis[i] = (System.nanoTime() - start) / 1e6;
        }
        Arrays.sort(millis);
        System.out.printf(
                Locale.ROOT, "%-14s %10.1f %10.1f%n", name, millis[RELEASES / 2], millis[RELEASES * 99 / 100]);
    }
}
