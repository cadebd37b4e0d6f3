package dev.attune.spring.restart;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;

/**
 * Records when a platform asks for the application's health or readiness. It watches the two indicators that these requests run, so it
 * works with every web server, path and port. Thread-safe.
 */
public final class ProbeLog implements BeanPostProcessor {
    private static final Set<String> INDICATORS = Set.of("ReadinessStateHealthIndicator", "PingHealthIndicator");
    private static final Set<String> METHODS = Set.of("health", "getHealth");
    // Fewer requests may come from a person.
    private static final int PROBES_MIN = 4;
    // One request can run both indicators, and several load balancers can probe at once.
    private static final long GAP_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long GAP_NANOS_MAX = TimeUnit.SECONDS.toNanos(35);

    private final LongSupplier nanoTime;
    private final Set<Thread> ownReaders = ConcurrentHashMap.newKeySet();
    private final List<Long> latest = new ArrayList<>();

    public ProbeLog(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        Class<?> type = bean.getClass();
        if (!type.getName().startsWith("org.springframework.boot.") || !INDICATORS.contains(type.getSimpleName()))
            return bean;
        ProxyFactory proxy = new ProxyFactory(bean);
        proxy.addAdvice((MethodInterceptor) call -> {
            if (METHODS.contains(call.getMethod().getName()) && !ownReaders.contains(Thread.currentThread())) record();
            return call.proceed();
        });
        return proxy.getProxy(type.getClassLoader());
    }

    private synchronized void record() {
        long now = nanoTime.getAsLong();
        if (!latest.isEmpty() && now - latest.get(latest.size() - 1) < GAP_NANOS_MIN) return;
        if (latest.size() == PROBES_MIN) latest.remove(0);
        latest.add(now);
    }

    /** Runs a reader of the health that does not count as a probe. */
    <T> T ignore(Supplier<T> reader) {
        ownReaders.add(Thread.currentThread());
        try {
            return reader.get();
        } finally {
            ownReaders.remove(Thread.currentThread());
        }
    }

    /** Returns whether any probe has reached this process. */
    synchronized boolean hasProbe() {
        return !latest.isEmpty();
    }

    /** Returns whether probes arrive at intervals, and have not stopped. */
    synchronized boolean isProbedRegularly() {
        if (latest.size() < PROBES_MIN) return false;
        long longestGap = 0;
        for (int i = 1; i < latest.size(); i++) longestGap = Math.max(longestGap, latest.get(i) - latest.get(i - 1));
        return longestGap <= GAP_NANOS_MAX && nanoTime.getAsLong() - latest.get(latest.size() - 1) <= 2 * longestGap;
    }
}
