package dev.attune.cli.agent;

import dev.attune.client.config.ConfigChange;
import dev.attune.client.config.ConfigGuard;
import dev.attune.client.config.ConfigParticipant;
import dev.attune.client.config.ConfigSnapshot;
import dev.attune.client.config.ConfigSource;
import dev.attune.model.AttuneException;
import dev.attune.model.config.ChangeForecast;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.KeyStatus;
import dev.attune.model.config.KeyStatus.Effect;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a directory equal to the files of an instance, unless an operator has paused it. The check command is its vote,
 * and {@link FileActivator} decides whether new files stay. Thread-safe.
 */
public final class FileAgent implements ConfigParticipant {
    private static final ProgramEffect PAUSED =
            new ProgramEffect(Effect.OVERRIDDEN, "the agent is paused on this host");
    private static final int RELOAD_PERIODS_MAX = 30;

    private final FileRenderer renderer;
    private final ManagedDirectory directory;
    private final ReleaseChecker checker;
    private final AgentDryRun dryRun;
    private final FileActivator activator;
    private final ServiceReloader reloader;
    private final Consumer<String> log;
    private final ChangeOutcome outcome = new ChangeOutcome();
    // Includes the names of earlier snapshots while their removal is not in effect.
    private final Set<String> used = new HashSet<>();
    private final Map<String, Set<String>> targets = new HashMap<>();
    private @Nullable Map<String, RenderedFile> accepted;
    private Rendering installed = Rendering.NONE;
    // The snapshot to install when a pause ends; null before the first.
    private @Nullable ConfigSnapshot latest;
    private ProgramEffect state = ProgramEffect.LIVE;
    // Why the last check could not judge its files; null if it could.
    private volatile @Nullable String abstention;
    private long waitingPeriods;
    private String repairFailure = "";

    public FileAgent(
            FileRenderer renderer,
            ManagedDirectory directory,
            ReleaseChecker checker,
            ServiceReloader reloader,
            Consumer<String> log) {
        this.renderer = renderer;
        this.directory = directory;
        this.checker = checker;
        this.dryRun = new AgentDryRun(renderer, directory, checker);
        this.activator = new FileActivator(directory, checker, reloader);
        this.reloader = reloader;
        this.log = log;
    }

    @Override
    public synchronized Optional<String> prepare(ConfigChange change) {
        abstention = null;
        accepted = null;
        if (directory.isPaused()) return Optional.empty();
        ProgramEffect result = attempt(() -> {
            Map<String, RenderedFile> files = renderer.render(change.after()).files();
            Optional<String> refusal = check(directory.plan(files));
            if (refusal.isEmpty()) accepted = files;
            return refusal.map(ProgramEffect::failed).orElse(ProgramEffect.LIVE);
        });
        if (result.equals(FileActivator.INTERRUPTED)) abstention = "it is shutting down";
        if (!result.isFailure()) return Optional.empty();
        log.accept("rejected " + describe(change) + ": " + result.detail());
        return Optional.of(result.detail());
    }

    /** Lets dry runs run the check command, although nobody has approved their content. */
    public synchronized void checkDryRuns() {
        dryRun.allowCommand();
    }

    @Override
    public Optional<ConfigGuard> findDryRunGuard(ConfigChange change) {
        return directory.isPaused() ? Optional.empty() : Optional.of(this::validateDryRun);
    }

    private synchronized Optional<String> validateDryRun(ConfigChange change) {
        return dryRun.validate(change);
    }

    @Override
    public synchronized List<ChangeForecast.Entry> forecast(ConfigChange change) {
        return dryRun.forecast(change, installed);
    }

    @Override
    public Optional<String> findAbstention() {
        if (directory.isPaused()) return Optional.of(PAUSED.detail());
        return Optional.ofNullable(abstention);
    }

    private Optional<String> check(DirectoryPlan plan) throws IOException {
        if (plan.lockout() != null) return Optional.of(plan.lockout());
        Optional<String> failure = checker.checkBeforeSwitch(plan);
        abstention = failure.isPresent() && checker.isHostBroken(plan.changed()) ? ProgramEffect.BROKEN : null;
        // The check after the switch then decides whether the files stay.
        return abstention != null ? Optional.empty() : failure;
    }

    @Override
    public synchronized void abort(ConfigChange change) {
        accepted = null;
    }

    @Override
    public synchronized void apply(ConfigChange change) {
        // At startup, a misspelled or renamed application looks like one whose files were all deleted.
        boolean emptyStart = change.before().source() != ConfigSource.CENTRE
                && change.after().files().isEmpty()
                && directory.isPopulated();
        record(
                change,
                emptyStart
                        ? ProgramEffect.failed("the application has no files; check its name")
                        : install(change.after()));
    }

    @Override
    public synchronized void revert(ConfigChange change) {
        latest = change.after();
        // After a pause, the earlier snapshot may never have been checked on this host.
        if (directory.isPaused() || state.equals(PAUSED) || state.isBlocked()) apply(change);
        else record(change, attempt(() -> restore(renderer.render(change.after()))));
    }

    private void record(ConfigChange change, ProgramEffect result) {
        state = result;
        waitingPeriods = 0;
        if (result.isFailure()) {
            log.accept("failed to apply " + describe(change) + ": " + result.detail());
            outcome.failed(change, result.detail());
        } else if (result.isPending()) {
            log.accept("not in effect: " + describe(change) + ": " + result.detail());
            outcome.postponed(change, toStatuses(result));
        } else {
            log.accept("applied " + describe(change));
            outcome.succeeded(change, toStatuses(result));
            used.retainAll(installed.used());
            targets.keySet().retainAll(used);
        }
    }

    private Function<String, KeyStatus> toStatuses(ProgramEffect result) {
        Function<String, ProgramEffect> effects = findEffects(result);
        return name -> {
            if (result.isFailure() || result.isBlocked() || result.equals(PAUSED)) return result.toStatus(name);
            if (!used.contains(name)) return new KeyStatus(name, Effect.NOT_READ, "it reaches no file on this host");
            if (result.effect() == Effect.LIVE && installed.onlyCopied().contains(name))
                return new KeyStatus(name, Effect.UNKNOWN, "its file is written, but no template reads this key");
            return effects.apply(name).toStatus(name);
        };
    }

    /** After a successful reload, a key or config file has the most severe effect of the files that it reaches. */
    private Function<String, ProgramEffect> findEffects(ProgramEffect result) {
        if (result.effect() != Effect.LIVE) return name -> result;
        Map<String, ProgramEffect> byFile = reloader.inspect(installed.files().keySet());
        return name -> targets.getOrDefault(name, Set.of()).stream()
                .map(file -> byFile.getOrDefault(file, result))
                .map(each -> each.effect() == Effect.LIVE ? result : each)
                .max(Comparator.comparingInt(each -> each.effect().severity()))
                .orElse(result);
    }

    @Override
    public synchronized List<KeyStatus> keyStatuses(ConfigChange change) {
        return outcome.statuses(change, installed.merged()::contains);
    }

    /** Records that the agent was told to stop. A failure that a shutdown of the host explains then does not count. Never blocks. */
    public void markStopping() {
        activator.markStopping();
    }

    /** Waits for the work on the files to end, and runs {@code action} before any more begins. */
    public synchronized void runWhenIdle(Runnable action) {
        action.run();
    }

    /** Returns whether applying the latest release has failed. */
    public synchronized boolean isFailing() {
        return state.isFailure();
    }

    /** Returns the names of the files that were last installed. */
    public synchronized Set<String> installedFiles() {
        return installed.files().keySet();
    }

    /** Returns the keys that reach an installed file. */
    public synchronized Set<String> usedKeys() {
        return installed.used();
    }

    /** Checks, switches, reloads and verifies. */
    public synchronized ProgramEffect install(ConfigSnapshot snapshot) {
        latest = snapshot;
        if (directory.isPaused()) return PAUSED;
        return attempt(() -> {
            Rendering rendering = renderer.render(snapshot);
            DirectoryPlan plan = directory.plan(rendering.files());
            Optional<String> refusal = rendering.files().equals(accepted) ? Optional.empty() : check(plan);
            accepted = null;
            if (refusal.isPresent()) return ProgramEffect.failed(refusal.get());
            ProgramEffect result = activator.activate(plan);
            if (result.isFailure() || result.isBlocked() || result.equals(FileActivator.INTERRUPTED)) return result;
            markInstalled(rendering);
            if (plan.lockout() == null || result.isPending()) return result;
            log.accept("warning: " + plan.lockout());
            return new ProgramEffect(Effect.UNKNOWN, plan.lockout());
        });
    }

    private ProgramEffect restore(Rendering rendering) throws IOException {
        DirectoryPlan plan = directory.plan(rendering.files());
        markInstalled(rendering);
        return activator.restore(plan);
    }

    private void markInstalled(Rendering rendering) {
        installed = rendering;
        used.addAll(rendering.used());
        targets.putAll(rendering.targets());
    }

    /**
     * Does the periodic work: notices the start or end of a pause, restores files that something else has modified, and
     * notices that the program is back. Returns the statuses that have changed.
     */
    public synchronized List<KeyStatus> maintain() {
        if (directory.isPaused()) return state.equals(PAUSED) ? List.of() : enter(PAUSED);
        if (state.equals(PAUSED)) return resume();
        List<KeyStatus> repaired = repair();
        if (state.isBlocked())
            return checker.isHostBroken(directory.listManaged())
                    ? List.of()
                    : enter(install(Objects.requireNonNull(latest)));
        if (!repaired.isEmpty() || state.effect() != Effect.RESTART_REQUIRED || !activator.mayBeUp()) return repaired;
        // A reload that keeps failing is tried less and less often.
        if (activator.needsReload()) waitingPeriods++;
        if (Long.bitCount(waitingPeriods) > 1 && waitingPeriods % RELOAD_PERIODS_MAX != 0) return List.of();
        ProgramEffect result = attempt(() -> restore(installed));
        return result.isPending() ? List.of() : enter(result);
    }

    private List<KeyStatus> resume() {
        ConfigSnapshot snapshot = latest;
        ProgramEffect result = snapshot == null ? ProgramEffect.LIVE : install(snapshot);
        List<KeyStatus> statuses = enter(result);
        // The operator's files stay until a release works.
        if (result.isFailure() || result.isBlocked()) installed = Rendering.NONE;
        return statuses;
    }

    /** Changes the state outside a release. */
    private List<KeyStatus> enter(ProgramEffect result) {
        state = result;
        waitingPeriods = 0;
        log.accept(result.isPending() ? result.detail() : "the files are in effect");
        if (!result.isPending()) return outcome.settle(toStatuses(result));
        // The output of a command could quote a secret, so only the log has it.
        ProgramEffect shown =
                result.equals(PAUSED) ? result : new ProgramEffect(result.effect(), "see the agent's log");
        return outcome.postpone(
                installed.files().values().stream().map(RenderedFile::source).toList(), toStatuses(shown));
    }

    private List<KeyStatus> repair() {
        Map<String, RenderedFile> files = installed.files();
        if (files.isEmpty()) return List.of();
        Set<String> modified = new TreeSet<>();
        ProgramEffect result = attempt(() -> {
            modified.addAll(directory.plan(files).writes().keySet());
            return modified.isEmpty() ? ProgramEffect.LIVE : restore(installed);
        });
        String failure = result.isFailure() ? result.detail() : "";
        boolean repeated = !failure.isEmpty() && failure.equals(repairFailure);
        repairFailure = failure;
        if (repeated || (modified.isEmpty() && failure.isEmpty())) return List.of();
        log.accept((modified.isEmpty() ? "a file" : String.join(", ", modified)) + ": modified on this host; "
                + (failure.isEmpty() ? "restored" : "the repair failed: " + failure)
                + ". To edit by hand, first create " + directory.pauseFile());
        List<String> sources = files.entrySet().stream()
                .filter(each -> modified.isEmpty() || modified.contains(each.getKey()))
                .map(each -> each.getValue().source())
                .toList();
        if (result.effect() == Effect.RESTART_REQUIRED) {
            if (!state.isFailure() && !state.isBlocked()) state = result;
            outcome.postpone(sources, result::toStatus);
        }
        String detail = "modified on the host at " + Instant.now().truncatedTo(ChronoUnit.SECONDS) + "; "
                + (failure.isEmpty() ? "restored" : "the repair failed, see the agent's log");
        Function<String, ProgramEffect> effects = findEffects(result);
        return sources.stream()
                .map(name -> new ProgramEffect(
                                failure.isEmpty() ? effects.apply(name).effect() : Effect.OVERRIDDEN, detail)
                        .toStatus(name))
                .toList();
    }

    /** A step that works on files. */
    private interface FileStep {
        ProgramEffect run() throws IOException;
    }

    private ProgramEffect attempt(FileStep step) {
        try {
            ProgramEffect result = step.run();
            return result.isFailure() && activator.isInterruption(result.detail()) ? FileActivator.INTERRUPTED : result;
        } catch (IOException e) {
            return ProgramEffect.failed(
                    "cannot write the files: " + e.getClass().getSimpleName() + ": " + e.getMessage());
        } catch (AttuneException e) {
            return ProgramEffect.failed(String.valueOf(e.getMessage()));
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
