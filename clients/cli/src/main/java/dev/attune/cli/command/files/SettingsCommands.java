package dev.attune.cli.command.files;

import dev.attune.api.ApiValues;
import dev.attune.api.settings.EnvironmentSettingsRequest;
import dev.attune.api.settings.EnvironmentSettingsRequest.Freeze;
import dev.attune.api.settings.EnvironmentSettingsRequest.Tuning;
import dev.attune.api.settings.EnvironmentSettingsResponse;
import dev.attune.api.settings.FileSettingsRequest;
import dev.attune.api.settings.FileSettingsResponse;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.api.ConditionalUpdate;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.Durations;
import dev.attune.cli.command.support.FileArgument;
import dev.attune.cli.command.support.RuleReport;
import dev.attune.cli.command.support.TimeArguments;
import dev.attune.cli.output.CliJson;
import dev.attune.cli.output.Table;
import dev.attune.config.settings.BakeSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The commands that show and change the settings of files and environments. */
public final class SettingsCommands {
    private SettingsCommands() {}

    /** Creates the command for the settings of a file. */
    public static BaseCommand createForFile() {
        return new OfFile();
    }

    /** Creates the command for the settings of an environment. */
    public static BaseCommand createForEnvironment() {
        return new OfEnvironment();
    }

    private static void print(CommandContext context, JsonNode settings, Supplier<Table> table) {
        context.answer(settings, () -> context.show(table.get()));
    }

    @Command(description = "Show or change a file's settings: public, owner, tags, schema, format.")
    static final class OfFile extends BaseCommand {
        @Mixin
        FileArgument argument = new FileArgument();

        @Option(
                names = "--public",
                arity = "1",
                paramLabel = "true|false",
                description = "Whether other applications may import the file.")
        @Nullable Boolean shared;

        @Option(names = "--owner", paramLabel = "NAME", description = "Who is responsible for the file.")
        @Nullable String owner;

        @Option(names = "--tag", paramLabel = "TAG", description = "Replace all tags with these. Repeatable.")
        List<String> tags = new ArrayList<>();

        @Option(
                names = "--schema",
                paramLabel = "FILE",
                description = "A JSON Schema file of the same application to validate against.")
        @Nullable String schema;

        @Option(
                names = "--format",
                paramLabel = "NAME",
                description =
                        "The format of the next releases: properties, yaml, json, toml, xml, text or binary. '' selects by extension.")
        @Nullable String format;

        @Option(
                names = "--environment-key",
                paramLabel = "PATTERN",
                description =
                        "Replace the keys that attune promote does not copy: db.url, '*.password', '*' for all, or '' for none. Repeatable.")
        List<String> environmentKeys = new ArrayList<>();

        @Option(names = "--force", description = "Make it private even if other applications import it.")
        boolean force;

        @Override
        public Integer call() {
            ApiClient client = context.client();
            ApiPath path = ApiPath.fileInAllOverlays(argument.file()).resolve("settings");
            boolean change = shared != null
                    || owner != null
                    || !tags.isEmpty()
                    || schema != null
                    || format != null
                    || !environmentKeys.isEmpty();
            JsonNode shown = change
                    ? ConditionalUpdate.send(
                            client,
                            path,
                            old -> ApiRequest.json(
                                    "PUT",
                                    path.flag("force", force),
                                    update(CliJson.read(old, FileSettingsResponse.class))))
                    : client.get(path);
            if (format != null) context.terminal().say("The format applies from the next release of the file.");
            print(context, shown, () -> SettingsTables.ofFile(CliJson.read(shown, FileSettingsResponse.class)));
            if (schema != null || !environmentKeys.isEmpty()) RuleReport.printCoverage(context, argument.file());
            return 0;
        }

        private FileSettingsRequest update(FileSettingsResponse old) {
            return new FileSettingsRequest(
                    shared == null ? old.shared() : shared,
                    owner == null ? old.owner() : owner,
                    tags.isEmpty() ? old.tags() : tags,
                    schema == null ? old.schema() : schema,
                    format,
                    environmentKeys.isEmpty()
                            ? null
                            : environmentKeys.stream()
                                    .filter(key -> !key.isEmpty())
                                    .toList());
        }
    }

    @Command(description = "Show or change approvals, freezes, bake time, retention and tuning limits.")
    static final class OfEnvironment extends BaseCommand {
        @Parameters(index = "0", paramLabel = "ENV", description = "The environment.")
        String environment = "";

        @Option(names = "--approvals", paramLabel = "N", description = "How many people must approve a change.")
        @Nullable Integer approvals;

        @Option(
                names = "--keep-releases",
                paramLabel = "N",
                description = "Keep at least N releases of each file; 0 keeps all.")
        @Nullable Integer keepReleases;

        @Option(names = "--keep-days", paramLabel = "N", description = "Keep releases for at least N days.")
        @Nullable Integer keepDays;

        @Option(
                names = "--freeze",
                paramLabel = "FROM..TO",
                description =
                        "Forbid releases in this period: now..now+6h or 2026-12-24..2026-12-27. A date means that day's start.")
        @Nullable String freeze;

        @Option(names = "--reason", paramLabel = "TEXT", description = "The freeze's reason, shown to writers.")
        @Nullable String reason;

        @Option(
                names = "--app-approvals",
                paramLabel = "APP=N",
                description = "Override --approvals for one application; APP= removes that. Repeatable.")
        @Nullable Map<String, String> applicationApprovals;

        @Option(
                names = "--untested-key",
                paramLabel = "[APP:]PATTERN",
                description =
                        "Exempt keys from the protection's test, such as logging.level or orders:texts. Repeatable.")
        List<String> untestedKeys = new ArrayList<>();

        @Option(
                names = "--tested-key",
                paramLabel = "[APP:]PATTERN",
                description = "Remove a pattern from that list. Repeatable.")
        List<String> testedKeys = new ArrayList<>();

        @Option(names = "--thaw", description = "Remove all freezes.")
        boolean thaw;

        @Option(
                names = "--emergency-policy",
                paramLabel = "APP/POLICY",
                description =
                        "A tuning policy that may turn its flag off past approvals and freezes; '' for none. Replaces the earlier list. Repeatable.")
        @Nullable List<String> emergencyPolicies;

        @Option(
                names = "--restart",
                negatable = true,
                description = "Let rollouts restart the instances on which a changed key is not live.")
        @Nullable Boolean restart;

        @Option(
                names = "--strategy",
                paramLabel = "NAME",
                description = "The default strategy: checked (the instances vote first) or immediate.")
        @Nullable String strategy;

        @Option(
                names = "--vote-timeout",
                paramLabel = "SECONDS",
                description = "How long a write waits for an instance's vote (default: 2).")
        @Nullable Integer voteSeconds;

        @Option(
                names = "--bake-time",
                paramLabel = "DURATION",
                description =
                        "How long Attune compares an application with the time before a write: 3m to 1h, or off (default: 5m).")
        @Nullable String bakeTime;

        @Option(
                names = "--bake-undo",
                negatable = true,
                description = "Let Attune undo a write after which an application is clearly worse.")
        @Nullable Boolean bakeUndo;

        @Option(
                names = "--tuning-per-hour",
                paramLabel = "N",
                description = "Maximum automatic changes per hour in the environment (default: 60).")
        @Nullable Integer tuningPerHour;

        @Option(
                names = "--tuning-per-app-hour",
                paramLabel = "N",
                description = "Maximum automatic changes per hour in one application (default: 20).")
        @Nullable Integer tuningPerApplicationHour;

        @Option(
                names = "--tuning-in-progress",
                paramLabel = "N",
                description = "Maximum concurrent automatic changes (default: 3).")
        @Nullable Integer tuningInProgress;

        @Override
        public Integer call() {
            if (reason != null && freeze == null) throw new IllegalArgumentException("--reason needs --freeze");
            ApiClient client = context.client();
            ApiPath path = ApiPath.environment(environment).resolve("settings");
            boolean change = thaw
                    || Stream.of(
                                    approvals,
                                    keepReleases,
                                    keepDays,
                                    freeze,
                                    restart,
                                    strategy,
                                    voteSeconds,
                                    emergencyPolicies,
                                    applicationApprovals,
                                    bakeTime,
                                    bakeUndo)
                            .anyMatch(Objects::nonNull)
                    || changesUntestedKeys()
                    || hasBudget();
            JsonNode shown = change
                    ? ConditionalUpdate.send(
                            client,
                            path,
                            old -> ApiRequest.json(
                                    "PUT", path, update(CliJson.read(old, EnvironmentSettingsRequest.class))))
                    : client.get(path);
            print(
                    context,
                    shown,
                    () -> SettingsTables.ofEnvironment(CliJson.read(shown, EnvironmentSettingsResponse.class)));
            if (!change) context.markNothingFound();
            return 0;
        }

        private boolean hasBudget() {
            return tuningPerHour != null || tuningPerApplicationHour != null || tuningInProgress != null;
        }

        private EnvironmentSettingsRequest update(EnvironmentSettingsRequest old) {
            List<Freeze> freezes = new ArrayList<>(thaw ? List.of() : ApiValues.orEmpty(old.freezes()));
            if (freeze != null) {
                String[] ends = freeze.split("\\.\\.", -1);
                if (ends.length != 2)
                    throw new IllegalArgumentException("--freeze: " + freeze + " (expected: FROM..TO)");
                TimeArguments times = TimeArguments.of(context);
                freezes.add(new Freeze(
                        times.readBoundary("--freeze", ends[0]),
                        times.readEnd("--freeze", ends[1]),
                        ApiValues.orEmpty(reason)));
            }
            return new EnvironmentSettingsRequest(
                    approvals == null ? old.approvals() : approvals,
                    freezes,
                    keepReleases == null ? old.keepReleases() : keepReleases,
                    keepDays == null ? old.keepDays() : keepDays,
                    hasBudget()
                            ? updateBudgets(Objects.requireNonNullElse(old.tuning(), new Tuning(null, null, null)))
                            : old.tuning(),
                    restart == null ? old.restart() : restart,
                    strategy == null ? old.strategy() : strategy,
                    voteSeconds == null ? old.voteSeconds() : voteSeconds,
                    emergencyPolicies == null
                            ? old.emergencyPolicies()
                            : ApiValues.emptyToNull(emergencyPolicies.stream()
                                    .filter(each -> !each.isEmpty())
                                    .toList()),
                    updateApprovals(old.applicationApprovals()),
                    readBakeSeconds(),
                    bakeUndo == null && Objects.equals(readBakeSeconds(), 0) ? Boolean.FALSE : bakeUndo,
                    null,
                    changesUntestedKeys() ? UntestedKeys.update(old.untestedKeys(), untestedKeys, testedKeys) : null,
                    null);
        }

        private boolean changesUntestedKeys() {
            return !untestedKeys.isEmpty() || !testedKeys.isEmpty();
        }

        private @Nullable Integer readBakeSeconds() {
            if (bakeTime == null) return null;
            if (bakeTime.equalsIgnoreCase("off") || bakeTime.equals("0")) return 0;
            long seconds = Durations.seconds("--bake-time", bakeTime);
            if (seconds != 0 && (seconds < BakeSettings.SECONDS_MIN || seconds > BakeSettings.SECONDS_MAX))
                throw new IllegalArgumentException("--bake-time: " + bakeTime + " (expected: 3m to 1h, or off)");
            return (int) seconds;
        }

        private @Nullable Map<String, Integer> updateApprovals(@Nullable Map<String, Integer> old) {
            if (applicationApprovals == null) return old;
            Map<String, Integer> next = new TreeMap<>(old == null ? Map.of() : old);
            applicationApprovals.forEach((application, count) -> {
                if (count.isEmpty()) next.remove(application);
                else if (count.matches("[0-9]{1,2}")) next.put(application, Integer.valueOf(count));
                else
                    throw new IllegalArgumentException(
                            "--app-approvals: " + count + " (expected: a number, as in payments=2)");
            });
            return next;
        }

        private Tuning updateBudgets(Tuning old) {
            return new Tuning(
                    tuningPerHour == null ? old.changesPerHour() : tuningPerHour,
                    tuningPerApplicationHour == null ? old.applicationChangesPerHour() : tuningPerApplicationHour,
                    tuningInProgress == null ? old.changesInProgress() : tuningInProgress);
        }
    }
}
