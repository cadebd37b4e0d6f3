package dev.attune.cli.command.instances;

import dev.attune.cli.agent.FileAgent;
import dev.attune.cli.agent.FilePattern;
import dev.attune.cli.agent.FileRenderer;
import dev.attune.cli.agent.FileRules;
import dev.attune.cli.agent.ManagedDirectory;
import dev.attune.cli.agent.OwnershipRules;
import dev.attune.cli.agent.ProgramEffect;
import dev.attune.cli.agent.ProgramPreset;
import dev.attune.cli.agent.ProgramPreset.Step;
import dev.attune.cli.agent.ReleaseChecker;
import dev.attune.cli.agent.RetrySchedule;
import dev.attune.cli.agent.ServiceReloader;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.SubscriptionOptions;
import dev.attune.cli.command.support.UnixRequirement;
import dev.attune.cli.process.ShellCommand;
import dev.attune.cli.process.TerminationSignal;
import dev.attune.client.AttuneClient;
import dev.attune.client.HostIdentity;
import dev.attune.client.config.Config;
import dev.attune.client.config.ConfigSource;
import dev.attune.client.config.RejectedUpdate;
import dev.attune.config.template.TemplateRenderer;
import dev.attune.model.AttuneException;
import dev.attune.model.config.KeyStatus;
import dev.attune.model.config.Names;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code agent} command. */
@Command(
        description = {
            "Sync an application's files to a directory, and reload it.",
            "The agent checks the new files, renames them into place, and reloads the program. If that fails, it restores the previous"
                    + " files, and the write is undone. If the program was down before, the new files stay.",
            "NAME.attune.mustache is a template for the file NAME. To pause the agent, create the file DIR/.attune/paused."
        })
public final class AgentCommand extends BaseCommand {
    private static final long REPAIR_SECONDS = 10;
    private static final int RETRY_SECONDS_MAX = 300;
    private static final int PRESET_TIMEOUT_SECONDS = 20;
    private static final Duration RELOAD_PAUSE = Duration.ofSeconds(3);

    private @Nullable ProgramPreset preset;
    private volatile @Nullable Config supervised;

    @Parameters(paramLabel = "ENV/APP", description = "The application, for example prod/nginx.")
    String place = "";

    @Option(names = "--dir", required = true, paramLabel = "DIR", description = "The target directory.")
    Path directory = Path.of("");

    @Option(
            names = "--preset",
            paramLabel = "PROGRAM",
            description = "The check, reload, health test and file owner for nginx, haproxy, prometheus or postgresql."
                    + " Other options replace its parts.")
    @Nullable String presetName;

    @Mixin
    VerificationOptions verification = new VerificationOptions();

    @Option(names = "--check-dry-runs", description = "Also check the unapproved files of dry runs.")
    boolean checkDryRuns;

    @Option(names = "--reload", paramLabel = "COMMAND", description = "Shell command that reloads the service.")
    @Nullable String reload;

    @Option(
            names = "--file-reload",
            paramLabel = "GLOB=COMMAND",
            description = "Replaces --reload for the matching files. Repeatable.")
    Map<String, String> fileReloads = new LinkedHashMap<>();

    @Option(
            names = "--mode",
            paramLabel = "OCTAL",
            description =
                    "The mode of all files (default: the existing file's, else 0644 or 0640 like its neighbors; other users cannot access files with secrets).")
    @Nullable String mode;

    @Option(
            names = "--file-mode",
            paramLabel = "GLOB=OCTAL",
            description = "The mode of the matching files. Repeatable.")
    Map<String, String> fileModes = new LinkedHashMap<>();

    @Option(
            names = "--owner",
            paramLabel = "USER[:GROUP]",
            description = "The owner of all files (default: the existing file's, else its folder's).")
    @Nullable String owner;

    @Option(
            names = "--file-owner",
            paramLabel = "GLOB=USER[:GROUP]",
            description = "The owner of the matching files. Repeatable.")
    Map<String, String> fileOwners = new LinkedHashMap<>();

    @Option(
            names = "--exclude",
            paramLabel = "GLOB",
            description = "Do not write the matching files. Templates and --json still get their keys. Repeatable.")
    List<String> excluded = new ArrayList<>();

    @Option(names = "--json", paramLabel = "NAME", description = "Also write the merged keys to this JSON file in DIR.")
    @Nullable String jsonFile;

    @Option(names = "--once", description = "Write the files and exit, as in an init container.")
    boolean once;

    @Mixin
    SubscriptionOptions subscription = new SubscriptionOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        UnixRequirement.check("agent");
        subscription.place(place);
        String application = Names.require("environment", subscription.environment) + "/"
                + Names.require("application", subscription.application);
        if (presetName != null) usePreset(ProgramPreset.parse(presetName));
        var ownership = new OwnershipRules(mode, fileModes, owner, fileOwners);
        try (var managed = new ManagedDirectory(directory, application, ownership, this::log)) {
            if (subscription.cache == null) subscription.cache = managed.cacheDirectory();
            try (AttuneClient client = subscription.client(context.connection())) {
                return once ? runOnce(client, managed) : runForever(client, managed);
            }
        }
    }

    private void usePreset(ProgramPreset chosen) {
        preset = chosen;
        if (verification.timeoutSeconds == null) verification.timeoutSeconds = PRESET_TIMEOUT_SECONDS;
        if (owner != null) return;
        owner = chosen.owner();
        chosen.fileOwners().forEach(fileOwners::putIfAbsent);
    }

    private FileAgent createAgent(ManagedDirectory managed, String defaultId) {
        var reloads = new FileRules<>(
                "reload", orPreset(reload, Step.RELOAD), fileReloads, (option, script) -> toCommand("reload", script));
        // The reload of a preset returns when the program has finished it. With another reload command, the program
        // may run where the preset cannot find it, such as in a container.
        boolean local = preset != null && reload == null;
        var probes = new ServiceReloader.Probes(
                preset == null ? "the program" : preset.program(),
                toCommand("status", local ? orPreset(null, Step.RUNNING) : null),
                toCommand("health", local ? orPreset(verification.health, Step.HEALTHY) : verification.health),
                toCommand("status", local ? orPreset(null, Step.COMPLETE) : null),
                toCommand("status", local ? orPreset(null, Step.INSPECT) : null));
        return new FileAgent(
                new FileRenderer(subscription.instance(defaultId), subscription.files, excluded, jsonFile),
                managed,
                new ReleaseChecker(managed, toCommand("check", orPreset(verification.check, Step.CHECK)), this::log),
                new ServiceReloader(managed, reloads, probes, local ? Duration.ZERO : RELOAD_PAUSE),
                this::log);
    }

    private @Nullable String orPreset(@Nullable String script, Step step) {
        return script != null || preset == null ? script : preset.script(step, verification.timeout());
    }

    private ShellCommand toCommand(String role, @Nullable String script) {
        return verification.command(role, script == null || script.isBlank() ? null : script, context.terminal());
    }

    private int runOnce(AttuneClient client, ManagedDirectory managed) {
        FileAgent agent = createAgent(managed, HostIdentity.hostName());
        try (Config config = subscription.observe(client)) {
            subscription.requireAcceptedToken(config);
            // The offline cache may hold a release that was rejected, while the directory has the last good one.
            if (config.source() == ConfigSource.SNAPSHOT && managed.isPopulated()) {
                log(SubscriptionOptions.describeOffline(config) + "; keeping the files in " + directory);
                return 0;
            }
            if (config.snapshot().files().isEmpty()) {
                log("the optional configuration is missing; " + directory + " is unchanged");
                return 0;
            }
            logIfOffline(config);
            logUnmatchedNames(config.snapshot().files().keySet());
            ProgramEffect result = agent.install(config.snapshot());
            if (!agent.installedFiles().isEmpty())
                log("files in " + directory + ": " + String.join(", ", agent.installedFiles()));
            if (result.isPending()) log(result.detail());
            // Only a preset can distinguish a stopped program from a reload command that does not work.
            boolean unconfirmed = result.effect() == KeyStatus.Effect.RESTART_REQUIRED && preset == null;
            return result.isFailure() || result.isBlocked() || unconfirmed ? 1 : 0;
        }
    }

    private int runForever(AttuneClient client, ManagedDirectory managed) throws IOException, InterruptedException {
        TerminationSignal.accept(context.terminal());
        try (HostIdentity.Reservation id = subscription.reserveId()) {
            FileAgent agent = createAgent(managed, id.id());
            TerminationSignal.accept(context.terminal(), exit -> stop(agent, exit));
            if (checkDryRuns) agent.checkDryRuns();
            if (takesTurns()) subscription.markRestartable();
            try (Config config = subscription.supervise(client, id, agent)) {
                supervised = config;
                logIfOffline(config);
                logUnmatchedNames(config.snapshot().files().keySet());
                log("managing " + directory + " as instance " + id.id());
                // The heap that parsing the command line needed goes back to the operating system.
                System.gc();
                var retries = new RetrySchedule((int) (RETRY_SECONDS_MAX / REPAIR_SECONDS));
                while (true) {
                    config.markUsed(agent.usedKeys());
                    TimeUnit.SECONDS.sleep(REPAIR_SECONDS);
                    maintain(config, agent, retries);
                }
            }
        }
    }

    /** Exiting during a health test would leave untested files in use, and the rollout without their result. */
    private void stop(FileAgent agent, Runnable exit) {
        agent.markStopping();
        log("stopping after any reload in progress");
        Config config = supervised;
        try {
            if (config != null) config.finishAndClose();
        } finally {
            agent.runWhenIdle(exit);
        }
    }

    /** Without a health test, a host that goes first would prove nothing. */
    private boolean takesTurns() {
        return verification.health != null ? !verification.health.isBlank() : preset != null && reload == null;
    }

    private static void maintain(Config config, FileAgent agent, RetrySchedule retries) {
        // The service keeps its files. A service manager restarts the agent, which then reads its token again.
        Optional<AttuneException> failure = config.failure();
        if (failure.isPresent()) throw failure.get();
        agent.maintain().forEach(config::reportFileStatus);
        Optional<Long> failedRevision = config.rejectedUpdate()
                .map(RejectedUpdate::revision)
                .or(() -> agent.isFailing() ? Optional.of(config.revision()) : Optional.empty());
        if (failedRevision.filter(retries::isDue).isPresent()) config.retry();
    }

    private void logUnmatchedNames(Set<String> sources) {
        // No node may have responded yet.
        if (sources.isEmpty()) return;
        subscription.describeMissingFiles(sources).forEach(this::log);
        FilePattern.describeUnmatched("--exclude", excluded, sources).forEach(this::log);
        List<String> written = Stream.concat(
                        sources.stream()
                                .map(each ->
                                        TemplateRenderer.isTemplate(each) ? TemplateRenderer.outputName(each) : each),
                        Stream.ofNullable(jsonFile))
                .toList();
        List<String> owned = fileOwners.keySet().stream()
                .filter(each -> preset == null || !preset.fileOwners().containsKey(each))
                .toList();
        FilePattern.describeUnmatched("--file-owner", owned, written).forEach(this::log);
        FilePattern.describeUnmatched("--file-mode", fileModes.keySet(), written)
                .forEach(this::log);
        FilePattern.describeUnmatched("--file-reload", fileReloads.keySet(), written)
                .forEach(this::log);
    }

    private void logIfOffline(Config config) {
        if (config.source() != ConfigSource.SNAPSHOT) return;
        log(config.rejectedUpdate()
                .map(update -> "using the last working files; the current ones are rejected: " + update.reason())
                .orElse(SubscriptionOptions.describeOffline(config) + "; using the offline cache"));
    }

    private void log(String message) {
        context.terminal().say("attune: " + message);
    }
}
