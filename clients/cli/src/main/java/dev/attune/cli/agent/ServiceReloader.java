package dev.attune.cli.agent;

import dev.attune.cli.process.ShellCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Reloads the program of an agent, and asks how it is. Not thread-safe. */
public final class ServiceReloader {
    /** A reload command may return while the old workers still serve, and they would pass the health check. */
    private static final long HEALTH_DELAY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Path directory;
    private final FileRules<ShellCommand> reloads;
    private final Probes probes;
    private final long pauseNanos;
    private long reloadedNanos;

    /**
     * The commands that ask the program. One that is not given succeeds.
     *
     * @param program the name of the program in a status
     * @param running fails if the program is not running
     * @param complete fails if a setting waits for a restart
     * @param files lists the files that the program reads; see {@link FileUsage}
     */
    public record Probes(
            String program, ShellCommand running, ShellCommand health, ShellCommand complete, ShellCommand files) {}

    /** The state of the program. */
    enum Condition {
        STOPPED,
        UNHEALTHY,
        HEALTHY,
        /** There is no command that could say. */
        UNKNOWN
    }

    /** @param pause the least time between two reloads, because a program may ignore a signal while it reloads */
    public ServiceReloader(ManagedDirectory directory, FileRules<ShellCommand> reloads, Probes probes, Duration pause) {
        this.directory = directory.path();
        this.reloads = reloads;
        this.probes = probes;
        this.pauseNanos = pause.toNanos();
        this.reloadedNanos = System.nanoTime() - pauseNanos;
    }

    String program() {
        return probes.program;
    }

    /** Returns whether a command confirms that the program has taken these files. */
    boolean verifies(Set<String> files) {
        return probes.health.isGiven() || reloads(files);
    }

    boolean reloads(Set<String> files) {
        return !findCommands(files).isEmpty();
    }

    boolean isStopped() {
        return probes.running.run(directory, variables(Set.of())).isPresent();
    }

    Condition probe() {
        if (isStopped()) return Condition.STOPPED;
        if (!probes.health.isGiven()) return Condition.UNKNOWN;
        return probes.health.run(directory, variables(Set.of())).isPresent() ? Condition.UNHEALTHY : Condition.HEALTHY;
    }

    /** Runs the reload commands of the changed files, each command once. Returns the first failure. */
    Optional<String> reload(Set<String> changed) {
        List<ShellCommand> commands = findCommands(changed);
        if (commands.isEmpty()) return Optional.empty();
        Optional<String> failure = waitAfterReload(pauseNanos);
        for (ShellCommand each : commands) failure = failure.or(() -> each.run(directory, variables(changed)));
        reloadedNanos = System.nanoTime();
        return failure;
    }

    /** Returns why the program has not become healthy after a reload. */
    Optional<String> awaitHealth(Set<String> changed) {
        if (!probes.health.isGiven()) return Optional.empty();
        return waitAfterReload(HEALTH_DELAY_NANOS)
                .or(() -> probes.health.runUntilSuccess(directory, variables(changed)));
    }

    /** Returns which settings the program has not taken, although it has reloaded. */
    Optional<String> findPendingRestart() {
        return probes.complete.run(directory, variables(Set.of())).map(ShellCommand::stripCause);
    }

    /** Returns the effect of each file on the program, as far as a preset knows it. */
    Map<String, ProgramEffect> inspect(Set<String> files) {
        if (!probes.files.isGiven()) return Map.of();
        Map<String, ProgramEffect> effects = FileUsage.inspect(probes.files, probes.program, directory, files);
        // A file with its own reload command may belong to another program.
        effects.replaceAll((file, effect) ->
                reloads.findSpecific(file).filter(ShellCommand::isGiven).isPresent() ? ProgramEffect.LIVE : effect);
        return effects;
    }

    private Optional<String> waitAfterReload(long nanos) {
        try {
            TimeUnit.NANOSECONDS.sleep(reloadedNanos + nanos - System.nanoTime());
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("interrupted");
        }
    }

    private Map<String, String> variables(Set<String> changed) {
        return Map.of("ATTUNE_DIR", directory.toString(), "ATTUNE_CHANGED_FILES", String.join(" ", changed));
    }

    private List<ShellCommand> findCommands(Set<String> files) {
        Map<String, ShellCommand> byScript = new LinkedHashMap<>();
        for (String file : files)
            reloads.find(file)
                    .filter(ShellCommand::isGiven)
                    .ifPresent(command -> byScript.putIfAbsent(command.script(), command));
        return List.copyOf(byScript.values());
    }
}
