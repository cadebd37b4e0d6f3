package dev.attune.cli.agent;

import dev.attune.cli.process.ShellCommand;
import dev.attune.cli.process.SupervisedProcess;
import dev.attune.model.config.KeyStatus.Effect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a restarted program is back: it must be as ready as its predecessor was, and then stay up. The
 * evidence is the health command, or else the ports on which it listens. Not thread-safe.
 */
public final class StartVerifier {
    private static final Path WORKING_DIRECTORY = Path.of("").toAbsolutePath();
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration SETTLE_WHEN_READY = Duration.ofSeconds(10);
    private static final Duration SETTLE_WITHOUT_EVIDENCE = Duration.ofSeconds(30);
    private static final Duration SETTLE_BRIEFLY = Duration.ofSeconds(3);
    /** A release may turn a port off, so a program that has opened some ports gets this long for the others. */
    private static final Duration OTHER_PORTS = Duration.ofMinutes(1);

    private final SupervisedProcess program;
    private final ShellCommand health;
    private final Duration timeout;
    private final @Nullable Duration settle;

    /** How ready a process was before it was stopped. */
    record Baseline(boolean healthy, Set<Integer> ports) {}

    /**
     * Creates a verifier.
     *
     * @param timeout how long a process may take to become ready
     * @param settle how long it must then stay up; null for a time that depends on the evidence
     */
    public StartVerifier(SupervisedProcess program, ShellCommand health, Duration timeout, @Nullable Duration settle) {
        this.program = program;
        this.health = health;
        this.timeout = timeout;
        this.settle = settle;
    }

    Duration timeout() {
        return timeout;
    }

    Baseline measure(Map<String, String> variables) {
        return new Baseline(isHealthy(variables), program.findListeningPorts());
    }

    private boolean isHealthy(Map<String, String> variables) {
        return health.isGiven() && health.run(WORKING_DIRECTORY, variables).isEmpty();
    }

    /** Waits until a new process is ready and has stayed up. The detail of a success says what was checked. */
    ProgramEffect verify(Process process, Map<String, String> variables, Baseline before) throws InterruptedException {
        ProgramEffect ready = awaitReady(process, variables, before);
        if (ready.isFailure()) return ready;
        boolean hasEvidence = !ready.detail().isEmpty();
        Duration uptime = chooseUptime(hasEvidence);
        if (exitsWithin(process, uptime)) return describeExit(process);
        String stayed = "stayed up for " + uptime.toSeconds() + " s";
        if (before.healthy) {
            Optional<String> relapse = health.runUntilSuccess(WORKING_DIRECTORY, variables);
            return relapse.map(ProgramEffect::failed).orElse(new ProgramEffect(Effect.LIVE, "healthy, and " + stayed));
        }
        String checked = hasEvidence ? ready.detail() + ", and " + stayed : "only checked that it " + stayed;
        if (!health.isGiven())
            return new ProgramEffect(ready.effect(), checked + (hasEvidence ? "" : "; add --health"));
        return isHealthy(variables)
                ? new ProgramEffect(Effect.LIVE, "healthy, and " + stayed)
                : new ProgramEffect(Effect.UNKNOWN, checked + "; not healthy, as before the restart");
    }

    private Duration chooseUptime(boolean hasEvidence) {
        if (settle != null) return settle;
        return hasEvidence ? SETTLE_WHEN_READY : SETTLE_WITHOUT_EVIDENCE;
    }

    /** Waits until a new process is as ready as its predecessor. The detail of a success is empty without evidence. */
    ProgramEffect awaitReady(Process process, Map<String, String> variables, Baseline before)
            throws InterruptedException {
        long started = System.nanoTime();
        long withoutPorts = started;
        while (process.isAlive()) {
            String missing;
            if (before.healthy) {
                Optional<String> failure = health.run(WORKING_DIRECTORY, variables);
                if (failure.isEmpty()) return new ProgramEffect(Effect.LIVE, "healthy");
                missing = failure.get();
            } else {
                if (before.ports.isEmpty()) return ProgramEffect.LIVE;
                // Ports are counted, because a release or the operating system may choose other numbers.
                Set<Integer> ports = program.findListeningPorts();
                if (ports.size() >= before.ports.size())
                    return new ProgramEffect(Effect.LIVE, "listens on " + name(ports));
                if (ports.isEmpty()) withoutPorts = System.nanoTime();
                missing = "it listens on " + name(ports) + ", but listened on " + name(before.ports);
                if (System.nanoTime() - withoutPorts > OTHER_PORTS.toNanos())
                    return new ProgramEffect(Effect.UNKNOWN, missing);
            }
            if (process.isAlive() && System.nanoTime() - started > timeout.toNanos())
                return ProgramEffect.failed(
                        program.name() + " was not ready after " + timeout.toSeconds() + " s: " + missing);
            exitsWithin(process, POLL);
        }
        return describeExit(process);
    }

    /** Checks a process that has no predecessor, or has only got a signal. Returns why it does not count as up. */
    Optional<String> checkBriefly(Process process, Map<String, String> variables) throws InterruptedException {
        Optional<String> unhealthy = exitsWithin(process, Objects.requireNonNullElse(settle, SETTLE_BRIEFLY))
                ? Optional.empty()
                : health.runUntilSuccess(WORKING_DIRECTORY, variables);
        return process.isAlive() ? unhealthy : Optional.of(describeExit(process).detail());
    }

    ProgramEffect describeExit(Process process) {
        return ProgramEffect.failed(program.name() + " exited with code " + process.exitValue());
    }

    private static boolean exitsWithin(Process process, Duration time) throws InterruptedException {
        return process.waitFor(time.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static String name(Set<Integer> ports) {
        if (ports.isEmpty()) return "no port";
        return (ports.size() == 1 ? "port " : "ports ")
                + ports.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
