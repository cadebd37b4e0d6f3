package dev.attune.spring.restart;

import dev.attune.client.config.RestartCheck;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;

/**
 * Passes a restart when the application is ready, no health indicator fails that did not fail before, and the platform's probes arrive
 * again. Thread-safe.
 */
public final class HealthCheck implements RestartCheck {
    private static final String HEALTHY = "healthy";
    private static final String DOWN = "down: ";
    private static final String PROBED = "; probed";
    private static final String SEPARATOR = ", ";
    private static final long PAUSE_MILLIS = 1_000;

    private final ApplicationContext context;
    private final ProbeLog probes;
    private final Duration healthTimeout;
    private final Duration readyTimeout;

    public HealthCheck(ApplicationContext context, ProbeLog probes) {
        this.context = context;
        this.probes = probes;
        Binder settings = Binder.get(context.getEnvironment());
        healthTimeout =
                settings.bind("attune.restart.health-timeout", Duration.class).orElse(Duration.ofSeconds(30));
        readyTimeout =
                settings.bind("attune.restart.ready-timeout", Duration.class).orElse(Duration.ofMinutes(2));
    }

    private HealthReport read() {
        return probes.ignore(() -> HealthReport.read(context));
    }

    @Override
    public String describeHealth() {
        String probed = probes.isProbedRegularly() ? PROBED : "";
        HealthReport report = read();
        return (report.down().isEmpty()
                        ? HEALTHY
                        : DOWN + String.join(SEPARATOR, report.down().keySet()))
                + probed;
    }

    @Override
    public Optional<String> awaitRecovery(String before) throws InterruptedException {
        long begun = System.nanoTime();
        while (true) {
            HealthReport report = read();
            Duration waited = Duration.ofNanos(System.nanoTime() - begun);
            String worse = findWorse(report, before);
            String unready = findUnready(report, before);
            if (worse.isEmpty() && unready.isEmpty()) return Optional.empty();
            if (!worse.isEmpty() && waited.compareTo(healthTimeout) >= 0)
                return Optional.of("it is less healthy than before its restart: " + worse);
            if (!unready.isEmpty() && waited.compareTo(readyTimeout) >= 0)
                return Optional.of("it is not ready after its restart: " + unready);
            Thread.sleep(PAUSE_MILLIS);
        }
    }

    /** Without a baseline, a failing indicator says nothing about the release. */
    private static String findWorse(HealthReport report, String before) {
        if (before.isEmpty()) return "";
        List<String> downBefore = before.startsWith(DOWN)
                ? List.of(before.substring(DOWN.length()).replace(PROBED, "").split(SEPARATOR, -1))
                : List.of();
        return String.join(
                "; ",
                report.down().keySet().stream()
                        .filter(name -> !downBefore.contains(name))
                        .map(report.down()::get)
                        .toList());
    }

    private String findUnready(HealthReport report, String before) {
        if (!report.unready().isEmpty()) return report.unready();
        return before.endsWith(PROBED) && !probes.hasProbe()
                ? "the health probes that arrived before do not reach it; check their path and port"
                : "";
    }
}
