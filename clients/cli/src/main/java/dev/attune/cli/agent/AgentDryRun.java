package dev.attune.cli.agent;

import dev.attune.client.config.ConfigChange;
import dev.attune.model.AttuneException;
import dev.attune.model.config.ChangeForecast.Entry;
import dev.attune.model.config.ChangeForecast.Warning;
import dev.attune.model.config.KeyStatus;
import dev.attune.model.config.KeyStatus.Effect;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks unapproved content on an agent's host. It renders the files in memory. The check command runs only if the operator allows it,
 * because a config file can make a program load a module or read any file. Not thread-safe.
 */
final class AgentDryRun {
    private final FileRenderer renderer;
    private final ManagedDirectory directory;
    private final ReleaseChecker checker;
    private boolean commandAllowed;
    // Why the last validation has no result of the check command; empty if it needs none or has one.
    private String skipped = "";

    AgentDryRun(FileRenderer renderer, ManagedDirectory directory, ReleaseChecker checker) {
        this.renderer = renderer;
        this.directory = directory;
        this.checker = checker;
    }

    void allowCommand() {
        commandAllowed = true;
    }

    /** Returns why the agent would reject a change. */
    Optional<String> validate(ConfigChange change) {
        skipped = "";
        try {
            DirectoryPlan plan = directory.plan(renderer.render(change.after()).files());
            if (plan.lockout() != null) return Optional.of(plan.lockout());
            if (!checker.hasCommand() || plan.changed().isEmpty()) return Optional.empty();
            if (commandAllowed) return runCommand(plan);
            skipped = "the files were rendered, but the check command needs the agent's --check-dry-runs";
        } catch (AttuneException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            return Optional.of("cannot write the files: " + e.getMessage());
        }
        return Optional.empty();
    }

    private Optional<String> runCommand(DirectoryPlan plan) throws IOException {
        Optional<String> failure = checker.checkBeforeSwitch(plan);
        if (failure.isPresent() && checker.isHostBroken(plan.changed())) skipped = ProgramEffect.BROKEN;
        else if (failure.isEmpty() && !checker.usesNamespace())
            skipped = "without a mount namespace, the check command does not see new files at absolute paths";
        return skipped.isEmpty() ? failure : Optional.empty();
    }

    /** Returns the expected statuses of the change that was validated last. */
    List<Entry> forecast(ConfigChange change, Rendering installed) {
        Rendering next = renderer.render(change.after());
        Set<String> effective = change.changedKeys();
        return change.changedFiles().stream()
                .flatMap(file -> change.changedKeys(file).stream())
                // The SDK names the file that overrides a key.
                .filter(name -> effective.contains(name) || !next.merged().contains(name))
                .map(name -> forecast(
                        name,
                        installed,
                        next,
                        change.oldValue(name).isPresent()
                                && change.newValue(name).isEmpty()))
                .toList();
    }

    private Entry forecast(String name, Rendering installed, Rendering next, boolean removed) {
        if (!next.used().contains(name) && !installed.used().contains(name))
            return Entry.of(new KeyStatus(name, Effect.NOT_READ, "it reaches no file on this host"), removed);
        if (!skipped.isEmpty()) return new Entry(new KeyStatus(name, Effect.UNKNOWN, skipped), Warning.UNCHECKED);
        ProgramEffect effect = new ProgramEffect(Effect.LIVE, "the agent updates its files");
        if (next.onlyCopied().contains(name))
            effect = new ProgramEffect(Effect.UNKNOWN, "its file is written, but no template reads this key");
        else if (!installed.files().keySet().containsAll(next.targets().getOrDefault(name, Set.of())))
            effect = new ProgramEffect(Effect.UNKNOWN, "a new file, which the program may not read");
        return new Entry(effect.toStatus(name), Warning.NONE);
    }
}
