package dev.attune.cli.agent;

import dev.attune.cli.process.ProcessVariables;
import dev.attune.cli.process.ShellCommand;
import dev.attune.cli.process.SupervisedProcess;
import dev.attune.cli.process.VariableNames;
import dev.attune.cli.process.VariableSources;
import dev.attune.client.config.ConfigChange;
import dev.attune.client.config.ConfigParticipant;
import dev.attune.model.config.KeyStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a program with the configuration in its environment, and restarts it when the configuration changes. A release
 * counts as applied only if the {@link StartVerifier} finds the new process back. Otherwise the program is started with the earlier values again.
 * The methods of the participant are called on one thread at a time.
 */
public final class ProcessAgent implements ConfigParticipant {
    private static final Path WORKING_DIRECTORY = Path.of("").toAbsolutePath();

    private final SupervisedProcess program;
    private final Settings settings;
    private final String environment;
    private final List<String> files;
    private final Consumer<String> log;
    private final ChangeOutcome outcome = new ChangeOutcome();
    private final CompletableFuture<Integer> exitCode = new CompletableFuture<>();
    private final Set<String> warned = new HashSet<>();
    // The process whose exit ends the command; null during a restart.
    private volatile @Nullable Process watched;
    private volatile @Nullable Map<String, String> running;
    private volatile long startedNanos;
    private volatile Consumer<Throwable> failureReporter = failure -> {};
    // The result of the restart that gave the running process its variables.
    private ProgramEffect lastRestart = new ProgramEffect(KeyStatus.Effect.LIVE, "started the program");

    /**
     * How changes are applied.
     *
     * @param prefix of all variable names
     * @param optional whether the program may start without the variables of a file that cannot be read or is for another profile, and with unresolved placeholders
     * @param restart whether a change restarts the program
     * @param signal sent on a change if the program is not restarted; null for none
     * @param splay the longest random delay before a change is applied
     */
    public record Settings(
            String prefix,
            boolean optional,
            boolean restart,
            @Nullable String signal,
            Duration splay,
            ShellCommand check,
            StartVerifier verifier) {}

    /** The cause of a failed start. The server shows the name of this class. */
    private static final class ProgramFailure extends Exception {
        private static final long serialVersionUID = 1L;

        ProgramFailure(String reason) {
            super(reason);
        }
    }

    /** @param files the files that were selected, in order of precedence; empty for all */
    public ProcessAgent(
            SupervisedProcess program,
            String environment,
            List<String> files,
            Settings settings,
            Consumer<String> log) {
        this.environment = environment;
        this.files = List.copyOf(files);
        this.program = program;
        this.settings = settings;
        this.log = log;
    }

    /** Completes with the exit code when the program has exited without being stopped for a restart. */
    public CompletableFuture<Integer> exitCode() {
        return exitCode;
    }

    /** Sets the receiver of failed restarts. It is called before the program starts with the earlier values. */
    public void onStartFailure(Consumer<Throwable> reporter) {
        failureReporter = reporter;
    }

    /** Returns the failure of a program that has exited with an error while it may still have been starting. */
    public Optional<Throwable> findStartFailure() {
        Process process = watched;
        if (process == null || process.isAlive() || process.exitValue() == 0) return Optional.empty();
        // After SIGINT or SIGTERM, somebody has stopped it.
        if (process.exitValue() == 130 || process.exitValue() == 143) return Optional.empty();
        if (System.nanoTime() - startedNanos > settings.verifier.timeout().toNanos()) return Optional.empty();
        return Optional.of(
                new ProgramFailure(settings.verifier.describeExit(process).detail()));
    }

    /** Starts the program without variables, unless a configuration has started it in the meantime. */
    public synchronized void startUnconfigured() {
        try {
            if (running == null && !exitCode.isDone()) watch(start(Map.of()), Map.of());
        } catch (IOException e) {
            giveUp(e);
        }
    }

    private void giveUp(IOException failure) {
        log.accept("attune: " + failure.getMessage());
        exitCode.complete(failure instanceof SupervisedProcess.NotStarted missing ? missing.exit() : 1);
    }

    @Override
    public Optional<String> prepare(ConfigChange change) {
        VariableSources sources = VariableSources.of(change.after(), environment, files);
        Map<String, String> variables =
                ProcessVariables.of(sources, settings.prefix).values();
        Optional<String> unusable =
                sources.masked().or(() -> findBrokenDotenv(change, sources)).or(() -> findUnresolved(sources));
        if (unusable.isEmpty() && variables.equals(running)) return Optional.empty();
        Optional<String> refusal = unusable.or(() -> ProcessVariables.findOversized(sources.keys(), settings.prefix))
                .or(() -> ProcessVariables.findOversized(variables, ""))
                .or(() -> settings.check.run(WORKING_DIRECTORY, variables).map(change::maskValues));
        if (running != null) refusal.ifPresent(reason -> log.accept("attune: configuration rejected: " + reason));
        return refusal;
    }

    private Optional<String> findUnresolved(VariableSources sources) {
        if (settings.optional) return Optional.empty();
        return sources.unresolved().stream()
                .findFirst()
                .map(reason -> reason + "; to pass it as it is, add --optional")
                .or(() -> sources.foreign().stream().findFirst());
    }

    /** Even if the configuration is optional, a restart must not drop the variables of a file that was valid before. */
    private Optional<String> findBrokenDotenv(ConfigChange change, VariableSources sources) {
        return sources.unreadable().stream()
                .filter(file -> !settings.optional
                        || VariableSources.of(change.before(), environment, files)
                                .dotenv()
                                .containsKey(file))
                .findFirst()
                .map(VariableSources::describeUnreadable);
    }

    @Override
    public void apply(ConfigChange change) {
        VariableSources sources = VariableSources.of(change.after(), environment, files);
        ProcessVariables variables = ProcessVariables.of(sources, settings.prefix);
        sources.warnings().stream().filter(warned::add).forEach(log);
        variables.warnings().stream().filter(warned::add).forEach(log);
        Optional<String> failure;
        try {
            failure = update(variables.values());
        } catch (IOException e) {
            giveUp(e);
            failure = Optional.of(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            failure = Optional.of("interrupted");
        }
        if (failure.isPresent()) outcome.failed(change, failure.get());
        else {
            List<VariableSources> both = List.of(VariableSources.of(change.before(), environment, files), sources);
            outcome.succeeded(change, name -> statusOf(name, change, both, variables));
        }
    }

    @Override
    public List<KeyStatus> keyStatuses(ConfigChange change) {
        return outcome.statuses(change, key -> true);
    }

    private KeyStatus statusOf(
            String name, ConfigChange change, List<VariableSources> sources, ProcessVariables variables) {
        if (sources.stream().anyMatch(each -> each.dotenv().containsKey(name)))
            return variables.ignored().entrySet().stream()
                    .filter(each -> each.getKey().startsWith(name + "#"))
                    .findFirst()
                    .map(each -> new KeyStatus(name, KeyStatus.Effect.OVERRIDDEN, each.getValue()))
                    .orElseGet(() -> toStatus(name, variables.values().equals(running)));
        if (change.after().files().containsKey(name) || change.before().files().containsKey(name))
            return new KeyStatus(
                    name,
                    settings.signal == null ? KeyStatus.Effect.NOT_READ : KeyStatus.Effect.UNKNOWN,
                    "exec passes keys, not files");
        if (sources.stream().noneMatch(each -> each.keys().containsKey(name)))
            return new KeyStatus(name, KeyStatus.Effect.NOT_READ, "this key sets no variable");
        String ignored = variables.ignored().get(name);
        if (ignored != null) return new KeyStatus(name, KeyStatus.Effect.OVERRIDDEN, ignored);
        String variable = VariableNames.of(settings.prefix + name);
        return toStatus(
                name,
                running != null
                        && Objects.equals(
                                running.get(variable), variables.values().get(variable)));
    }

    private KeyStatus toStatus(String name, boolean live) {
        if (live) return lastRestart.toStatus(name);
        return new KeyStatus(
                name, KeyStatus.Effect.RESTART_REQUIRED, "the environment of a running process cannot change");
    }

    private synchronized Optional<String> update(Map<String, String> variables)
            throws IOException, InterruptedException {
        Map<String, String> previous = running;
        if (exitCode.isDone()) return Optional.of(program.name() + " has exited");
        if (previous == null) return startFirst(variables);
        String signal = settings.signal;
        if (signal == null && (!settings.restart || variables.equals(previous))) return Optional.empty();
        Thread.sleep(ThreadLocalRandom.current().nextLong(settings.splay.toMillis() + 1));
        if (signal == null) return restart(variables, previous);
        program.signal(signal);
        return settings.verifier.checkBriefly(Objects.requireNonNull(watched), previous);
    }

    private Optional<String> restart(Map<String, String> variables, Map<String, String> previous)
            throws IOException, InterruptedException {
        log.accept("attune: configuration changed; restarting " + program.name());
        StartVerifier.Baseline before = settings.verifier.measure(previous);
        watched = null;
        program.stop();
        ProgramEffect result;
        try {
            Process process = start(variables);
            result = settings.verifier.verify(process, variables, before);
            if (!result.isFailure()) {
                log.accept("attune: restarted " + program.name() + ": " + result.detail());
                lastRestart = describeRestart(result);
                watch(process, variables);
                return Optional.empty();
            }
        } catch (IOException e) {
            result = ProgramEffect.failed(String.valueOf(e.getMessage()));
        }
        // A program that is stopped together with this command has not failed, so nothing may be reported.
        program.blockIfShutDown();
        log.accept("attune: " + result.detail() + "; restarting it with the earlier values");
        failureReporter.accept(new ProgramFailure(result.detail()));
        program.stop();
        Process earlier = start(previous);
        watch(earlier, previous);
        ProgramEffect back = settings.verifier.awaitReady(earlier, previous, before);
        lastRestart =
                back.isFailure() ? new ProgramEffect(KeyStatus.Effect.UNKNOWN, back.detail()) : describeRestart(back);
        return Optional.of(result.detail()
                + (back.isFailure()
                        ? "; with the earlier values, " + back.detail()
                        : "; it was started with the earlier values"));
    }

    private static ProgramEffect describeRestart(ProgramEffect verified) {
        return new ProgramEffect(
                verified.effect(),
                verified.detail().isEmpty() ? "restarted the program" : "restarted the program; " + verified.detail());
    }

    /** A program that finishes its work at once has not failed, nor has one that is still starting. */
    private Optional<String> startFirst(Map<String, String> variables) throws IOException, InterruptedException {
        Process process = start(variables);
        watch(process, variables);
        Optional<String> failure = settings.verifier.checkBriefly(process, variables);
        return process.isAlive() || process.exitValue() == 0 ? Optional.empty() : failure;
    }

    private Process start(Map<String, String> variables) throws IOException {
        startedNanos = System.nanoTime();
        return program.start(variables);
    }

    private void watch(Process process, Map<String, String> variables) {
        running = variables;
        watched = process;
        process.onExit().thenAccept(exited -> {
            if (exited.equals(watched)) exitCode.complete(exited.exitValue());
        });
    }
}
