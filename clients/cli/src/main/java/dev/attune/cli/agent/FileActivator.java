package dev.attune.cli.agent;

import dev.attune.cli.agent.ServiceReloader.Condition;
import dev.attune.cli.process.ShellCommand;
import dev.attune.model.config.KeyStatus.Effect;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/**
 * Switches the files of a directory and makes the program use them. New files are undone only if they make the program
 * worse: they stay if it was down or unhealthy before, because they may be the repair. Not thread-safe.
 */
final class FileActivator {
    static final ProgramEffect INTERRUPTED =
            ProgramEffect.waiting("a shutdown interrupted the test of the new files; the earlier files are in place");

    private final ManagedDirectory directory;
    private final ReleaseChecker checker;
    private final ServiceReloader reloader;
    private volatile boolean stopping;

    FileActivator(ManagedDirectory directory, ReleaseChecker checker, ServiceReloader reloader) {
        this.directory = directory;
        this.checker = checker;
        this.reloader = reloader;
    }

    /** Records that the agent was told to stop, as the program may have been. Callable from any thread. */
    void markStopping() {
        stopping = true;
    }

    /** Returns whether a command has failed because it was stopped together with the agent, as systemd does by default. */
    boolean isInterruption(String failure) {
        return stopping && ShellCommand.isTerminated(failure);
    }

    /** Switches, checks again, reloads and checks the health. After a failure, the earlier files are in place. */
    ProgramEffect activate(DirectoryPlan plan) throws IOException {
        if (plan.changed().isEmpty()) return restore(plan);
        Set<String> changed = findUnloaded(plan);
        Condition before = reloader.probe();
        directory.begin(plan);
        // The first check may not have seen the new files: it had no namespace, or it asked a daemon or a container.
        Optional<String> refusal = checker.checkLive(changed);
        if (refusal.isPresent()) {
            directory.undo();
            if (checker.isHostBroken(changed)) return ProgramEffect.blocked(refusal.get());
            return ProgramEffect.failed(refusal.get() + "; the earlier files are restored");
        }
        try {
            directory.markUnverified(changed);
        } catch (IOException e) {
            directory.undo();
            throw e;
        }
        if (before == Condition.STOPPED) return keep(plan, describeStopped());
        Optional<String> notReloaded = reloader.reload(changed);
        Optional<String> failure = notReloaded.or(() -> reloader.awaitHealth(changed));
        if (failure.isEmpty()) return keep(plan, confirm(changed, true));
        if (notReloaded.isEmpty() && before == Condition.UNHEALTHY) return keep(plan, describeDown(failure.get()));
        return undo(plan, changed, before, failure.get());
    }

    private ProgramEffect undo(DirectoryPlan plan, Set<String> changed, Condition before, String failure)
            throws IOException {
        directory.undo();
        Optional<String> again = reload(changed);
        if (again.isEmpty()) directory.markVerified();
        boolean same = again.filter(reason -> ReleaseChecker.isSameFailure(reason, failure))
                .isPresent();
        if (same && before != Condition.HEALTHY) {
            directory.begin(plan);
            return keep(plan, describeDown(failure));
        }
        // During a shutdown, only a program that works with the earlier files shows that the new ones are at fault.
        if (stopping && again.isPresent()) return INTERRUPTED;
        return ProgramEffect.failed(failure + "; the earlier files are restored"
                + again.map(reason -> same ? ", but they fail too" : ", but " + reason)
                        .orElse(""));
    }

    private ProgramEffect keep(DirectoryPlan plan, ProgramEffect result) throws IOException {
        directory.commit(plan);
        return result;
    }

    /** Returns to files that have worked before. No command can prevent that, because the live files may be broken. */
    ProgramEffect restore(DirectoryPlan plan) throws IOException {
        Set<String> changed = findUnloaded(plan);
        Condition before = changed.isEmpty() ? Condition.UNKNOWN : reloader.probe();
        if (!changed.isEmpty()) directory.markUnverified(changed);
        directory.begin(plan);
        directory.restoreOriginals(plan);
        directory.commit(plan);
        if (changed.isEmpty()) return reloader.isStopped() ? describeStopped() : confirm(plan.managed(), false);
        if (before == Condition.STOPPED) return describeStopped();
        Optional<String> failure = reload(changed);
        if (failure.isEmpty()) return confirm(changed, true);
        return before == Condition.HEALTHY && !stopping
                ? ProgramEffect.failed(failure.get())
                : describeDown(failure.get());
    }

    /** Returns whether the program may be able to take the files that wait for it. */
    boolean mayBeUp() {
        Condition condition = reloader.probe();
        return condition == Condition.HEALTHY || condition == Condition.UNKNOWN;
    }

    /** Returns whether files are in place that the program has not loaded. */
    boolean needsReload() {
        return directory.hasUnverified();
    }

    /** Returns the files that the program will not have loaded after a switch. */
    private Set<String> findUnloaded(DirectoryPlan plan) throws IOException {
        Set<String> names = plan.changed();
        names.addAll(directory.readUnverified());
        return names;
    }

    private Optional<String> reload(Set<String> changed) {
        return reloader.reload(changed).or(() -> reloader.awaitHealth(changed));
    }

    private ProgramEffect confirm(Set<String> files, boolean reloaded) throws IOException {
        directory.markVerified();
        if (!reloader.verifies(files)) return new ProgramEffect(Effect.UNKNOWN, "written; no reload or health command");
        String done = reloaded && reloader.reloads(files) ? "reloaded the program" : "the files are in place";
        return reloader.findPendingRestart().map(ProgramEffect::waiting).orElse(new ProgramEffect(Effect.LIVE, done));
    }

    private ProgramEffect describeStopped() {
        return ProgramEffect.waiting(reloader.program() + " is not running; the files are ready for its next start");
    }

    private ProgramEffect describeDown(String failure) {
        return ProgramEffect.waiting(
                reloader.program() + " is not running or not healthy, as before; the files stay: " + failure);
    }
}
