package dev.attune.spring.restart;

import dev.attune.client.config.RestartCheck;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;

/**
 * Passes a restart when the application is ready, no health indicator fails that did not fail before, and the platform's probes pass
 * again. Thread-safe.
 */
public final class HealthCheck implements RestartCheck {
    // The SDK waits 20 seconds for the baseline.
    private static final Duration INDICATOR_TIMEOUT = Duration.ofSeconds(15);
    // The default period of Kubernetes' probes.
    private static final Duration FIRST_PROBE_WAIT = Duration.ofSeconds(10);
    private static final long PAUSE_MILLIS = 1_000;

    private final ApplicationContext context;
    private final ProbeLog probes;
    private final Duration healthTimeout;
    private final Duration readyTimeout;
    private final Duration indicatorTimeout;
    private volatile List<String> lastDown = List.of();

    public HealthCheck(ApplicationContext context, ProbeLog probes) {
        this(context, probes, INDICATOR_TIMEOUT);
    }

    HealthCheck(ApplicationContext context, ProbeLog probes, Duration indicatorTimeout) {
        this.indicatorTimeout = indicatorTimeout;
        this.context = context;
        this.probes = probes;
        Binder settings = Binder.get(context.getEnvironment());
        healthTimeout =
                settings.bind("attune.restart.health-timeout", Duration.class).orElse(Duration.ofSeconds(30));
        readyTimeout =
                settings.bind("attune.restart.ready-timeout", Duration.class).orElse(Duration.ofMinutes(2));
    }

    @Override
    public String describeHealth() {
        List<String> probed = probes.listRegular();
        try {
            HealthReport report = HealthReport.read(context, indicatorTimeout);
            return new HealthBaseline(true, List.copyOf(report.down().keySet()), report.unresponsive(), probed)
                    .format();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "";
        }
    }

    @Override
    public Optional<String> awaitRecovery(String before) throws InterruptedException {
        HealthBaseline baseline = HealthBaseline.parse(before);
        long begun = System.nanoTime();
        while (true) {
            // An indicator that was barely in time before must not fail the restart by chance.
            HealthReport report = HealthReport.read(context, indicatorTimeout.multipliedBy(2));
            lastDown = List.copyOf(report.down().keySet());
            Duration waited = Duration.ofNanos(System.nanoTime() - begun);
            String worse = report.down().keySet().stream()
                    .filter(baseline::wasUp)
                    .map(report.down()::get)
                    .collect(Collectors.joining("; "));
            String unready = report.unready().isEmpty() ? describeLostProbes(baseline) : report.unready();
            boolean awaitsProbe = findProbeDoubt().isPresent()
                    && waited.compareTo(FIRST_PROBE_WAIT) < 0
                    && waited.compareTo(readyTimeout) < 0;
            if (worse.isEmpty() && unready.isEmpty() && !awaitsProbe) return Optional.empty();
            if (!worse.isEmpty() && waited.compareTo(healthTimeout) >= 0)
                return Optional.of("it is less healthy than before its restart: " + worse);
            if (!unready.isEmpty() && waited.compareTo(readyTimeout) >= 0)
                return Optional.of("it is not ready after its restart: " + unready);
            Thread.sleep(PAUSE_MILLIS);
        }
    }

    private String describeLostProbes(HealthBaseline baseline) {
        String lost = joinNotPassed(baseline.probed());
        return lost.isEmpty()
                ? ""
                : "the probes of " + lost
                        + " passed before, but now fail or do not reach it; check their path and port";
    }

    private String joinNotPassed(List<String> targets) {
        return targets.stream().filter(each -> !probes.hasPassed(each)).collect(Collectors.joining(", "));
    }

    @Override
    public Optional<String> describeUnchecked(String before) {
        return Stream.concat(findHealthDoubt(HealthBaseline.parse(before)).stream(), findProbeDoubt().stream())
                .reduce((health, probe) -> health + "; " + probe);
    }

    /** An indicator that is up needs no comparison. */
    private Optional<String> findHealthDoubt(HealthBaseline baseline) {
        if (!HealthReport.hasActuator(context))
            return Optional.of("health was not compared: the application has no Actuator health endpoint");
        String unknown = lastDown.stream().filter(baseline::wasUnknown).collect(Collectors.joining(", "));
        return unknown.isEmpty()
                ? Optional.empty()
                : Optional.of("health was not compared for " + unknown + ": not up now, and unknown before");
    }

    /** Only a web server on Kubernetes is expected to be probed. */
    private Optional<String> findProbeDoubt() {
        List<String> seen = probes.listSeen();
        Environment environment = context.getEnvironment();
        if (seen.isEmpty()
                && CloudPlatform.KUBERNETES.isActive(environment)
                && environment.containsProperty("local.server.port")) return Optional.of("no probe was seen");
        String failing = joinNotPassed(seen);
        return failing.isEmpty() ? Optional.empty() : Optional.of("no probe of " + failing + " has passed");
    }
}
