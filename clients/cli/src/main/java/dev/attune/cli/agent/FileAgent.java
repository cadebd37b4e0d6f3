package dev.attune.cli.agent;

import dev.attune.cli.process.ShellCommand;
import dev.attune.client.config.ConfigChange;
import dev.attune.client.config.ConfigParticipant;
import dev.attune.client.config.ConfigSnapshot;
import dev.attune.client.config.ConfigSource;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.KeyStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a directory equal to the files of an instance. The check command is its vote. After the switch it reloads the
 * service and checks its health, and restores the earlier files if either fails. Thread-safe.
 */
public final class FileAgent implements ConfigParticipant {
    /** A reload command may return while the old workers still serve, and they would pass the health check. */
    private static final long RELOAD_MILLIS = 1_000;

    private final ManagedDirectory directory;
    private final Commands commands;
    private final Consumer<String> log;
    private final ChangeOutcome outcome = new ChangeOutcome();
    private @Nullable Staged staged;
    private @Nullable Map<String, Bytes> installed;

    /** The commands of the operator. */
    public record Commands(ShellCommand check, ShellCommand reload, ShellCommand health) {}

    /** A version that has passed the check. */
    private record Staged(Map<String, Bytes> files, Path version) {}

    public FileAgent(ManagedDirectory directory, Commands commands, Consumer<String> log) {
        this.directory = directory;
        this.commands = commands;
        this.log = log;
    }

    @Override
    public synchronized Optional<String> prepare(ConfigChange change) {
        Optional<String> refusal = attempt(() -> {
            Map<String, Bytes> files = PlaintextFiles.of(change.after());
            return isCurrent(files) ? Optional.empty() : check(files);
        });
        refusal.ifPresent(reason -> log.accept("rejected " + describe(change) + ": " + reason));
        return refusal;
    }

    @Override
    public synchronized void apply(ConfigChange change) {
        Optional<String> failure = attempt(() -> refuseEmptyStart(change)).or(() -> install(change.after()));
        if (failure.isPresent()) {
            log.accept("failed to apply " + describe(change) + ": " + failure.get());
            outcome.failed(change, failure.get());
            return;
        }
        log.accept("applied " + describe(change));
        boolean verified = commands.reload.isGiven() || commands.health.isGiven();
        outcome.succeeded(
                change,
                name -> verified
                        ? new KeyStatus(name, KeyStatus.Effect.LIVE)
                        : new KeyStatus(name, KeyStatus.Effect.UNKNOWN, "written; no reload or health command"));
    }

    /** At startup, a misspelled or renamed application looks like one whose files were all deleted. */
    private Optional<String> refuseEmptyStart(ConfigChange change) throws IOException {
        boolean emptyStart = change.before().source() != ConfigSource.CENTRE
                && change.after().files().isEmpty();
        return emptyStart && !directory.findDifferences(Map.of()).isEmpty()
                ? Optional.of("the application has no files; check its name")
                : Optional.empty();
    }

    @Override
    public synchronized List<KeyStatus> keyStatuses(ConfigChange change) {
        return outcome.statuses();
    }

    @Override
    public synchronized void abort(ConfigChange change) {
        discardVersions();
    }

    /** Checks, switches, reloads and verifies. Returns why the directory does not have the files of the snapshot. */
    public synchronized Optional<String> install(ConfigSnapshot snapshot) {
        return attempt(() -> install(PlaintextFiles.of(snapshot)));
    }

    /** Restores the installed files if something else has modified or deleted them. */
    public synchronized void repair() {
        Map<String, Bytes> files = installed;
        if (files == null) return;
        attempt(() -> {
                    Set<String> modified = directory.findDifferences(files);
                    if (modified.isEmpty()) return Optional.empty();
                    log.accept("restoring locally modified files: " + String.join(", ", modified));
                    return install(files);
                })
                .ifPresent(reason -> log.accept("failed to restore the files: " + reason));
    }

    private Optional<String> install(Map<String, Bytes> files) {
        Optional<String> failure = attempt(() -> {
            if (isCurrent(files)) return Optional.empty();
            Optional<String> refusal = staged != null && staged.files.equals(files) ? Optional.empty() : check(files);
            return refusal.isPresent() ? refusal : activate(Objects.requireNonNull(staged));
        });
        if (failure.isEmpty()) installed = files;
        discardVersions();
        return failure;
    }

    private boolean isCurrent(Map<String, Bytes> files) throws IOException {
        return !directory.isUnverified() && directory.findDifferences(files).isEmpty();
    }

    private Optional<String> check(Map<String, Bytes> files) throws IOException {
        discardVersions();
        Path version = directory.stage(files);
        Path preview = directory.preview(version);
        Map<String, String> variables = variables(files);
        variables.put("ATTUNE_STAGED_DIR", preview.toString());
        Optional<String> refusal = commands.check.run(preview, variables);
        if (refusal.isEmpty()) staged = new Staged(files, version);
        else discardVersions();
        return refusal.map(reason -> reason.replace(preview + "/", ""));
    }

    private Optional<String> activate(Staged next) throws IOException {
        Map<String, String> variables = variables(next.files);
        Path previous = directory.activate(next.version);
        Optional<String> failure = reload(variables);
        if (failure.isEmpty()) {
            directory.markVerified();
            return failure;
        }
        directory.switchTo(previous);
        Optional<String> afterRestore = reload(variables);
        if (afterRestore.isEmpty()) directory.markVerified();
        return Optional.of(failure.get() + "; the earlier files are restored"
                + afterRestore.map(reason -> ", but " + reason).orElse(""));
    }

    private Optional<String> reload(Map<String, String> variables) {
        return commands.reload.run(directory.path(), variables).or(() -> checkHealth(variables));
    }

    private Optional<String> checkHealth(Map<String, String> variables) {
        try {
            if (commands.reload.isGiven() && commands.health.isGiven()) Thread.sleep(RELOAD_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("interrupted");
        }
        return commands.health.runUntilSuccess(directory.path(), variables);
    }

    private Map<String, String> variables(Map<String, Bytes> files) throws IOException {
        Map<String, String> variables = new HashMap<>();
        variables.put("ATTUNE_DIR", directory.path().toString());
        variables.put("ATTUNE_CHANGED_FILES", String.join(" ", directory.findDifferences(files)));
        return variables;
    }

    private void discardVersions() {
        staged = null;
        try {
            directory.deleteUnusedVersions();
        } catch (IOException e) {
            log.accept("failed to delete unused files: " + e);
        }
    }

    /** A step that returns why it failed. */
    private interface FileStep {
        Optional<String> run() throws IOException;
    }

    private static Optional<String> attempt(FileStep step) {
        try {
            return step.run();
        } catch (IOException e) {
            return Optional.of("cannot write the files: " + e.getClass().getSimpleName() + ": " + e.getMessage());
        } catch (AttuneException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private static String describe(ConfigChange change) {
        List<String> parts = new ArrayList<>();
        for (String name : change.changedFiles()) {
            FileContent file = change.after().files().get(name);
            parts.add(file == null ? "the deletion of " + name : name + " release " + file.release());
        }
        return parts.isEmpty() ? "no files" : String.join(", ", parts);
    }
}
