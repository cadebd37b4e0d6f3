package dev.attune.cli.agent;

import dev.attune.cli.process.ShellCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the operator's check command. Before a switch, it runs in a private mount namespace in which the new files are
 * at their real paths. Where the system allows no namespace, it runs in a temporary directory instead. Not thread-safe.
 */
public final class ReleaseChecker {
    /** Takes the directory, the preview and the mount point, then the command. */
    private static final String MOUNT = "mount -n --rbind \"$1\" \"$3\" && mount -n --rbind \"$2\" \"$1\""
            + " && cd \"$1\" && shift 3 && exec \"$@\"";

    private final ManagedDirectory managed;
    private final Path directory;
    private final ShellCommand command;
    private final List<String> unshare;
    private final Consumer<String> log;
    // Null until the first check.
    private @Nullable Boolean mounts;
    private boolean passedInNamespace;

    /** Creates a checker. */
    public ReleaseChecker(ManagedDirectory directory, ShellCommand command, Consumer<String> log) {
        // In a user namespace root would lose its access to the files of other users.
        this(
                directory,
                command,
                "root".equals(System.getProperty("user.name"))
                        ? List.of("unshare", "--mount")
                        : List.of("unshare", "--user", "--map-current-user", "--keep-caps", "--mount"),
                log);
    }

    /** @param unshare the command that runs its arguments in a new mount namespace */
    ReleaseChecker(ManagedDirectory directory, ShellCommand command, List<String> unshare, Consumer<String> log) {
        this.managed = directory;
        this.directory = directory.path();
        this.command = command;
        this.unshare = unshare;
        this.log = log;
    }

    boolean hasCommand() {
        return command.isGiven();
    }

    /** Returns whether the last check before a switch saw the new files at their real paths. */
    boolean usesNamespace() {
        return Boolean.TRUE.equals(mounts);
    }

    /** Checks the files that are in the directory now. Returns why they are invalid. */
    Optional<String> checkLive(Set<String> changed) {
        return command.run(directory, variables(directory, changed));
    }

    /** Returns whether the files that an agent has installed fail the check, so that its failure says nothing about a change. */
    boolean isHostBroken(Set<String> changed) {
        // A check of the changed files must not be given one that does not exist yet.
        Set<String> existing = new TreeSet<>(changed);
        existing.retainAll(managed.listManaged());
        return managed.isPopulated()
                && checkLive(existing).isPresent()
                && checkLive(managed.listManaged()).isPresent();
    }

    /** Returns why a change is invalid. Empty also if that can only be decided after the switch. */
    Optional<String> checkBeforeSwitch(DirectoryPlan plan) throws IOException {
        if (!command.isGiven() || plan.changed().isEmpty()) return Optional.empty();
        if (mounts == null) mounts = probeNamespace();
        if (mounts) {
            Optional<String> failure = runMounted(command, plan, plan.changed());
            passedInNamespace |= failure.isEmpty();
            if (passedInNamespace || !needsHostNamespace(plan)) return failure;
            mounts = false;
            log.accept("the check command fails in a mount namespace; absolute paths are checked after the switch");
        }
        Optional<String> failure = runStaged(plan);
        return failure.isPresent() && mayBlameLiveFiles(plan, failure.get()) ? Optional.empty() : failure;
    }

    private boolean probeNamespace() throws IOException {
        var probe = new ShellCommand("mount", "true", command.timeout(), output -> {});
        Optional<String> failure = runMounted(probe, DirectoryPlan.NO_CHANGE, Set.of());
        failure.ifPresent(reason ->
                log.accept("no mount namespace, so absolute paths are checked after the switch (" + reason + ")"));
        return failure.isEmpty();
    }

    /** For example, {@code sudo} does not work in a user namespace. */
    private boolean needsHostNamespace(DirectoryPlan plan) throws IOException {
        return checkLive(plan.changed()).isEmpty()
                && runMounted(command, DirectoryPlan.NO_CHANGE, plan.changed()).isPresent();
    }

    /** Without a namespace, an absolute path leads to a live file, which may be missing, outdated or broken. */
    private boolean mayBlameLiveFiles(DirectoryPlan plan, String failure) {
        boolean mixesVersions = plan.changed().size() > 1
                && plan.writes().values().stream()
                        .anyMatch(file -> file.content().toUtf8().contains(directory + "/"));
        return mixesVersions
                || (!managed.isPopulated()
                        && checkLive(plan.changed())
                                .filter(live -> isSameFailure(live, failure))
                                .isPresent());
    }

    /** Times and process ids differ between runs. */
    static boolean isSameFailure(String one, String other) {
        return one.replaceAll("[0-9]+", "0").equals(other.replaceAll("[0-9]+", "0"));
    }

    private Optional<String> runMounted(ShellCommand script, DirectoryPlan plan, Set<String> changed)
            throws IOException {
        try (var preview = new DirectoryPreview(directory, true)) {
            preview.fill(plan);
            List<String> wrapper = new ArrayList<>(unshare);
            wrapper.addAll(List.of("/bin/sh", "-c", MOUNT, "mount", directory.toString()));
            wrapper.addAll(
                    List.of(preview.path().toString(), preview.mountPoint().toString()));
            return script.runInside(wrapper, directory, variables(directory, changed))
                    .map(reason -> reason.replace(preview.mountPoint().toString(), directory.toString()));
        }
    }

    private Optional<String> runStaged(DirectoryPlan plan) throws IOException {
        try (var preview = new DirectoryPreview(directory, false)) {
            preview.fill(plan);
            return command.run(preview.path(), variables(preview.path(), plan.changed()))
                    .map(reason -> reason.replace(preview.path().toString(), directory.toString()));
        }
    }

    private Map<String, String> variables(Path staged, Set<String> changed) {
        return Map.of(
                "ATTUNE_DIR", directory.toString(),
                "ATTUNE_STAGED_DIR", staged.toString(),
                "ATTUNE_CHANGED_FILES", String.join(" ", changed));
    }
}
