package dev.attune.spring.adapter.resilience4j;

import dev.attune.spring.adapter.support.AdapterMetrics;
import io.github.resilience4j.core.Registry;
import io.github.resilience4j.timelimiter.TimeLimiter;
import io.github.resilience4j.timelimiter.TimeLimiterConfig;
import io.github.resilience4j.timelimiter.TimeLimiterRegistry;
import java.util.Map;
import java.util.stream.Collectors;

/** Replaces a time limiter, whose configuration is immutable. */
final class TimeLimiterModule implements ResilienceModule<TimeLimiter, TimeLimiterConfig> {
    @Override
    public Class<TimeLimiter> type() {
        return TimeLimiter.class;
    }

    @Override
    public Map<String, TimeLimiter> listInstances(Registry<TimeLimiter, TimeLimiterConfig> registry) {
        return ((TimeLimiterRegistry) registry)
                .getAllTimeLimiters().stream().collect(Collectors.toMap(TimeLimiter::getName, each -> each));
    }

    @Override
    public TimeLimiterConfig configOf(TimeLimiter limiter) {
        return limiter.getTimeLimiterConfig();
    }

    @Override
    public TimeLimiter reconfigure(TimeLimiter limiter, TimeLimiterConfig config) {
        return TimeLimiter.of(limiter.getName(), config, limiter.getTags());
    }

    @Override
    public Map<String, Object> describe(TimeLimiter limiter) {
        return Map.of("timeout-duration", configOf(limiter).getTimeoutDuration());
    }

    /** A time limiter has no metrics of its own. */
    @Override
    public void collectMetrics(TimeLimiter limiter, AdapterMetrics metrics) {}
}
