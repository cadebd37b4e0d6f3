package dev.attune.spring.restart;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;

/**
 * Records when a platform's probes pass, by their target. {@link ProbeFilters} reports the paths that known platforms request. Any
 * other client of Actuator, on any port, shows in the two indicators that its requests run. Thread-safe.
 */
public final class ProbeLog implements BeanPostProcessor {
    /** The target that stands for Actuator's health endpoint. All others are paths. */
    static final String ACTUATOR = "Actuator";

    // Any client can claim to be a platform, and the paths are shown to operators.
    private static final Pattern PATH = Pattern.compile("/[\\w/.~%:@+-]{0,80}");
    private static final int TARGETS_MAX = 8;
    private static final Set<String> INDICATORS = Set.of("ReadinessStateHealthIndicator", "PingHealthIndicator");
    private static final Set<String> METHODS = Set.of("health", "getHealth");
    // Fewer requests may come from a person.
    private static final int PROBES_MIN = 4;
    // A startup probe passes only once.
    private static final int PLATFORM_PROBES_MIN = 2;
    // One request can run both indicators, and several load balancers can probe at once.
    private static final long GAP_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long GAP_NANOS_MAX = TimeUnit.SECONDS.toNanos(35);
    private static final Set<Thread> OWN_READERS = ConcurrentHashMap.newKeySet();

    private final LongSupplier nanoTime;
    private final Map<String, List<Long>> passes = new TreeMap<>();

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
            if (METHODS.contains(call.getMethod().getName()) && !OWN_READERS.contains(Thread.currentThread()))
                recordPass(ACTUATOR);
            return call.proceed();
        });
        return proxy.getProxy(type.getClassLoader());
    }

    /** Records that a platform requests a path, and returns the receiver of the response's status. */
    synchronized IntConsumer recordRequest(String path) {
        if (!PATH.matcher(path).matches() || (passes.size() >= TARGETS_MAX && !passes.containsKey(path)))
            return status -> {};
        passes.putIfAbsent(path, new ArrayList<>());
        return status -> {
            if (status < 400) recordPass(path);
        };
    }

    private synchronized void recordPass(String target) {
        List<Long> latest = passes.computeIfAbsent(target, first -> new ArrayList<>());
        long now = nanoTime.getAsLong();
        if (!latest.isEmpty() && now - latest.get(latest.size() - 1) < GAP_NANOS_MIN) return;
        if (latest.size() == PROBES_MIN) latest.remove(0);
        latest.add(now);
    }

    /** Runs a reader of the health that does not count as a probe. */
    static <T> T ignore(Supplier<T> reader) {
        OWN_READERS.add(Thread.currentThread());
        try {
            return reader.get();
        } finally {
            OWN_READERS.remove(Thread.currentThread());
        }
    }

    /** Returns the targets of all probes that have reached this process. */
    synchronized List<String> listSeen() {
        return List.copyOf(passes.keySet());
    }

    synchronized boolean hasPassed(String target) {
        return !passes.getOrDefault(target, List.of()).isEmpty();
    }

    /** Returns the targets whose probes pass at intervals, and have not stopped. */
    synchronized List<String> listRegular() {
        return passes.keySet().stream().filter(this::isRegular).toList();
    }

    private boolean isRegular(String target) {
        List<Long> latest = passes.getOrDefault(target, List.of());
        if (latest.size() < (target.equals(ACTUATOR) ? PROBES_MIN : PLATFORM_PROBES_MIN)) return false;
        long longestGap = 0;
        for (int i = 1; i < latest.size(); i++) longestGap = Math.max(longestGap, latest.get(i) - latest.get(i - 1));
        return longestGap <= GAP_NANOS_MAX && nanoTime.getAsLong() - latest.get(latest.size() - 1) <= 2 * longestGap;
    }
}
