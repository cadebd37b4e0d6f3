package dev.attune.cli.command.rollout;

import static dev.attune.api.ApiValues.orEmpty;

import dev.attune.api.changes.ChangeDetails;
import dev.attune.api.changes.ChangeInfo;
import dev.attune.api.changes.ChangeRequest;
import dev.attune.api.drafts.DraftRequest;
import dev.attune.api.rollouts.RolloutInfo;
import dev.attune.api.rollouts.RolloutList;
import dev.attune.api.rollouts.StartRolloutRequest;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.api.DryRunVotes;
import dev.attune.cli.api.KeyStatusReport;
import dev.attune.cli.command.support.ApiWords;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.ChangeEdits;
import dev.attune.cli.command.support.ChangeSubmitter;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.CommandGroup;
import dev.attune.cli.command.support.EmergencyOption;
import dev.attune.cli.command.support.FailedRelease;
import dev.attune.cli.command.support.FileAddress;
import dev.attune.cli.command.support.FileApi;
import dev.attune.cli.command.support.InputReader;
import dev.attune.cli.command.support.IntendedOption;
import dev.attune.cli.command.support.MessageOption;
import dev.attune.cli.command.support.PagedList;
import dev.attune.cli.command.support.RollbackOptions;
import dev.attune.cli.command.support.RollbackPlanText;
import dev.attune.cli.command.support.RollbackRunner;
import dev.attune.cli.command.support.TimeArguments;
import dev.attune.cli.command.support.TimeFormatter;
import dev.attune.cli.command.support.UnifiedDiff;
import dev.attune.cli.output.ApiResponse;
import dev.attune.cli.output.ForecastText;
import dev.attune.cli.output.SafeText;
import dev.attune.cli.output.Table;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.text.TextFile;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for change requests. */
public final class ChangeCommands {
    private ChangeCommands() {}

    public static CommandLine create() {
        CommandLine change = CommandGroup.create("change", "Create, review and release change requests.");
        change.addSubcommand("create", new Create());
        change.addSubcommand("list", new ListAll());
        change.addSubcommand("show", new Show());
        for (String step : List.of("submit", "approve", "reject", "close", "reopen"))
            change.addSubcommand(step, stepCommand(step));
        change.addSubcommand("rollback", new Rollback());
        change.addSubcommand("release", new Release());
        change.addSubcommand("schedule", new Schedule());
        return change;
    }

    /** Releases an approved change as {@code attune change release} does without options, and returns the exit code. */
    static int release(CommandContext context, String environment, String id) throws IOException, InterruptedException {
        Release command = new Release();
        BaseCommand.bind(new CommandLine(command), context);
        command.environment = environment;
        command.id = id;
        return command.call();
    }

    private static CommandLine stepCommand(String step) {
        CommandLine command = new CommandLine(new Step(step));
        CommandSpec spec = command.getCommandSpec();
        if (!Step.hasReason(step)) {
            OptionSpec unused = spec.findOption("--message");
            spec.remove(unused).addOption(unused.toBuilder().hidden(true).build());
        }
        if (!step.equals("approve")) spec.remove(spec.findOption("--digest"));
        spec.usageMessage()
                .description(
                        switch (step) {
                            case "submit" -> "Submit a draft change request for approval.";
                            case "approve" -> "Approve another user's change request.";
                            case "reject" -> "Reject a change request.";
                            case "close" -> "Close an unwanted change request.";
                            default -> "Reopen a change request as a draft, and remove its approvals.";
                        });
        return command;
    }

    private static ApiPath path(String environment) {
        return ApiPath.environment(environment).resolve("changes");
    }

    private static ChangeInfo sendAndPrint(CommandContext context, ApiClient client, ApiRequest request) {
        var response = client.call(request, ChangeInfo.class);
        print(context, response);
        return response.body();
    }

    private static void print(CommandContext context, ApiResponse<ChangeInfo> response) {
        context.answer(response, change -> "change " + change.id() + " is " + nameState(change));
    }

    private static String nameState(ChangeInfo change) {
        return change.closed() == null ? ApiWords.state(change.state()) : "closed";
    }

    /** The note of an approved change says why its release has failed. */
    private static String describeState(ChangeInfo change) {
        String state = nameState(change);
        if (Boolean.TRUE.equals(change.outdated())) return state + " (conflict)";
        if (change.undoneBy() != null) return state + " (undone)";
        if (!change.state().equals("APPROVED") || change.note() == null) return state;
        return state + " ("
                + FailedRelease.find(change.state(), change.note())
                        .map(FailedRelease::outcome)
                        .orElse("not released") + ")";
    }

    @Command(
            description =
                    "Draft and validate a change request for one or more files. Approvals also cover the rollout options, --at and --intended.")
    static final class Create extends BaseCommand {
        @Parameters(index = "0", paramLabel = "ENV", description = "The environment.")
        String environment = "";

        @Option(
                names = "--put",
                paramLabel = "APP[/OVERLAY]/FILE=LOCAL",
                description = "Create or replace this file from a local one. Repeatable.")
        Map<String, String> puts = new LinkedHashMap<>();

        @Option(
                names = "--set",
                paramLabel = "APP[/OVERLAY]/FILE:KEY=VALUE",
                description = "Set a key of a file. Repeatable.")
        Map<String, String> sets = new LinkedHashMap<>();

        @Option(names = "--delete", paramLabel = "APP[/OVERLAY]/FILE", description = "Delete this file. Repeatable.")
        List<String> deletes = new ArrayList<>();

        @Option(
                names = "--plaintext",
                description =
                        "With --put: keep values without {secret} in plaintext, even credentials and former secrets.")
        boolean plaintext;

        @Option(names = "--submit", description = "Also submit it for approval.")
        boolean submit;

        @Option(
                names = "--at",
                paramLabel = "TIME",
                description = "Request a release time: 'tomorrow 2am', now+6h or 2026-12-24T18:00:00Z.")
        @Nullable String at;

        @Mixin
        IntendedOption intended = new IntendedOption();

        @Mixin
        RolloutOptions how = new RolloutOptions();

        @Mixin
        MessageOption message = new MessageOption();

        @Override
        public Integer call() throws IOException {
            ApiClient client = context.client();
            ChangeEdits editor = new ChangeEdits(client, plaintext);
            List<ChangeRequest.Edit> edits = new ArrayList<>();
            for (Map.Entry<String, String> put : puts.entrySet()) {
                byte[] text = InputReader.read(put.getValue(), context.terminal(), context.workingDirectory());
                edits.add(editor.put(parseFile(put.getKey()), text));
            }
            ReleaseCommand.groupByFile(sets)
                    .forEach((address, keys) -> edits.add(editor.editKeys(
                            parseFile(address),
                            keys.entrySet().stream()
                                    .map(each ->
                                            new DraftRequest.Edit(each.getKey(), each.getValue(), null, null, null))
                                    .toList())));
            for (String delete : deletes) edits.add(editor.replace(parseFile(delete), null));
            StartRolloutRequest rollout = how.checkGiven(context) ? how.body(context, "", List.of()) : null;
            var body = new ChangeRequest(
                            message.text(),
                            edits,
                            rollout,
                            TimeArguments.of(context).readSchedule("--at", at),
                            null,
                            null)
                    .withIntent(intended.isGiven());
            if (submit) {
                ChangeSubmitter.submit(context, environment, body);
                return 0;
            }
            String id = sendAndPrint(context, client, ApiRequest.json("POST", path(environment), body))
                    .id();
            if (!context.json())
                context.terminal().say("To request approval, run: attune change submit " + environment + " " + id);
            ChangeSubmitter.announceTime(context, body);
            return 0;
        }

        private Coordinate parseFile(String address) {
            return FileAddress.parse(environment + "/" + address, null);
        }
    }

    @Command(name = "list", description = "List an environment's change requests.")
    static final class ListAll extends BaseCommand {
        @Parameters(index = "0", paramLabel = "ENV", description = "The environment.")
        String environment = "";

        @Option(names = "--open", description = "Omit released and rejected requests.")
        boolean open;

        @Option(
                names = "--limit",
                paramLabel = "N",
                description = "Number of requests to show, newest first (default: all).")
        int limit = Integer.MAX_VALUE;

        @Option(names = "--before", paramLabel = "CHANGE", description = "Only requests older than this one.")
        @Nullable String before;

        @Override
        public Integer call() {
            ApiPath list = path(environment).query("state", open ? "DRAFT,REVIEW,APPROVED,RELEASING" : null);
            var response = PagedList.CHANGES.read(context.client(), list, before, limit, next -> {});
            context.answer(response, changes -> {
                Table table = Table.of("CHANGE", "STATE", "AUTHOR", "CREATED", "FILES", "MESSAGE");
                for (var each : changes.changes())
                    table.row(
                            each.id(),
                            describeState(each),
                            each.author(),
                            TimeFormatter.show(each.created()),
                            each.edits().size(),
                            TimeFormatter.localizeMessage(each.message()));
                return context.show(table);
            });
            String older = response.body().before();
            if (older != null && !context.json()) context.terminal().say("For older requests, add --before " + older);
            return 0;
        }
    }

    @Command(description = "Show a change request with its diffs.")
    static final class Show extends BaseCommand {
        @Parameters(index = "0", paramLabel = "ENV", description = "The environment.")
        String environment = "";

        @Parameters(index = "1", paramLabel = "CHANGE", description = "The ID of the change.")
        String id = "";

        @Override
        public Integer call() {
            ApiClient client = context.client();
            var response = client.get(path(environment).resolve(id), ChangeDetails.class);
            context.answer(response, details -> {
                ChangeInfo change = details.info();
                StringBuilder out = new StringBuilder();
                out.append("change ").append(id).append(" by ").append(change.author());
                out.append(": ").append(nameState(change)).append('\n');
                if (!change.message().isEmpty())
                    out.append(SafeText.of(TimeFormatter.localizeMessage(change.message()))
                            .indent(2));
                if (change.digest() != null)
                    out.append("digest ").append(change.digest()).append('\n');
                if (change.due() != null)
                    out.append("scheduled for ")
                            .append(TimeFormatter.show(change.due()))
                            .append('\n');
                if (details.reviewers() != null)
                    out.append("requested reviewers " + String.join(", ", details.reviewers()) + "\n");
                if (details.intended() != null)
                    out.append(
                            "the effect is intended: no canary, and no undo for 503 or 4xx responses, redirects, slowness or unreadiness\n");
                if (details.releasesOnApproval() != null && change.state().equals("REVIEW"))
                    out.append("the last approval releases it\n");
                if (details.releaseAt() != null)
                    out.append("requested time " + TimeFormatter.show(details.releaseAt()) + "\n");
                if (details.rollout() != null)
                    out.append("requested rollout " + response.json().path("rollout") + "\n");
                if (details.scheduledRollout() != null)
                    out.append("scheduled rollout " + response.json().path("scheduledRollout") + "\n");
                if (change.note() != null)
                    out.append(FailedRelease.find(change.state(), change.note())
                                    .map(FailedRelease::describe)
                                    .orElse(TimeFormatter.localizeMessage(change.note())))
                            .append('\n');
                for (String file : orEmpty(details.conflicts()))
                    out.append("conflict: " + file
                            + (change.edits().get(0).canary() == null
                                    ? " has a newer release that cannot be merged with this change\n"
                                    : " or its canary rule was modified after this change was requested\n"));
                if (details.conflicts() == null
                        && Set.of("DRAFT", "REVIEW", "APPROVED").contains(change.state())) {
                    ApiRequest vote = ApiRequest.get(path(environment).resolve(id, "vote"));
                    out.append("instances: "
                            + ForecastText.describe(DryRunVotes.request(client, vote), context.warnings()) + "\n");
                }
                boolean finished = Set.of("RELEASED", "REJECTED").contains(change.state());
                for (var each : change.edits()) out.append(difference(client, each, finished));
                if (details.canaryDiff() != null) out.append(describeCanary(details.canaryDiff()));
                for (var each : orEmpty(details.comments()))
                    out.append("\ncomment by " + each.author() + ", " + TimeFormatter.show(each.created()) + "\n")
                            .append(each.text()
                                    .replaceAll("[\\p{Cc}&&[^\\n\\t]]", "")
                                    .indent(2));
                return out.toString();
            });
            return 0;
        }

        private static String describeCanary(ChangeDetails.CanaryDiff diff) {
            List<String> lines = RollbackPlanText.describeChanges(diff);
            return lines.isEmpty()
                    ? "the rule keeps its current values\n"
                    : lines.stream()
                            .map(SafeText::line)
                            .collect(Collectors.joining("\n", "compared with the current values of the rule:\n", "\n"));
        }

        private String difference(ApiClient client, ChangeInfo.Edit edit, boolean finished) {
            Coordinate file = new Coordinate(environment, edit.application(), edit.cluster(), edit.file());
            long base = edit.base();
            String name = FileAddress.show(file);
            String old;
            try {
                old = base == 0
                        ? ""
                        : TextFile.shown(Bytes.wrap(
                                new FileApi(client).content(file, base).bytes()));
            } catch (AttuneException e) {
                if (e.code() != ErrorCode.NOT_FOUND || !finished) throw e;
                return name + ": no diff, because release " + base + " was pruned, purged or erased\n";
            }
            return orEmpty(edit.settings()).stream()
                            .map(line -> (edit.canary() == null ? "setting of " : "") + name + ": " + SafeText.of(line)
                                    + "\n")
                            .collect(Collectors.joining())
                    + UnifiedDiff.ofFile(file.file(), name + " release " + base, old, name, orEmpty(edit.text()));
        }
    }

    static final class Step extends BaseCommand {
        private final String step;

        @Parameters(index = "0", paramLabel = "ENV", description = "The environment.")
        String environment = "";

        @Parameters(index = "1", paramLabel = "CHANGE", description = "The ID of the change.")
        String id = "";

        @Mixin
        MessageOption message = new MessageOption();

        @Option(
                names = "--digest",
                paramLabel = "SHA256",
                description = "Approve only if attune change show still prints this digest.")
        String digest = "";

        Step(String step) {
            this.step = step;
        }

        static boolean hasReason(String step) {
            return !step.equals("submit") && !step.equals("reopen");
        }

        @Override
        public Integer call() {
            ApiPath path = path(environment)
                    .resolve(id, step)
                    .queryUnlessEmpty("message", hasReason(step) ? message.text() : "")
                    .queryUnlessEmpty("digest", digest);
            ChangeInfo change = sendAndPrint(context, context.client(), ApiRequest.of("POST", path));
            if (step.equals("approve") && !change.state().equals("RELEASED") && !context.json())
                context.terminal().say(describeNextStep(change));
            return 0;
        }

        private String describeNextStep(ChangeInfo change) {
            if (change.state().equals("REVIEW")) return "It needs another approval.";

            if (change.state().equals("RELEASING"))
                return "To follow it, run: attune change release " + environment + " " + id + " --wait";
            if (change.due() != null) return "It will be released at " + TimeFormatter.show(change.due()) + ".";
            return "To release it, run: attune change release " + environment + " " + id;
        }
    }

    @Command(description = "Undo a released change request. Later changes of other keys stay.")
    static final class Rollback extends BaseCommand {
        @Parameters(index = "0", paramLabel = "ENV", description = "The environment.")
        String environment = "";

        @Parameters(index = "1", paramLabel = "CHANGE", description = "The ID of the change.")
        String id = "";

        @Mixin
        RollbackOptions options = new RollbackOptions();

        @Override
        public Integer call() throws IOException, InterruptedException {
            if (!options.isPlain())
                return new RollbackRunner(context, options, environment).undo(path -> path.query("change", id));

            ApiPath path =
                    path(environment).resolve(id, "rollback").queryUnlessEmpty("message", options.message.text());
            ApiClient client = context.client();
            sendAndPrint(context, client, ApiRequest.of("POST", path));
            client.delivery().ifPresent(context.terminal()::say);
            return 0;
        }
    }

    @Command(
            description = {
                "Release an approved change request. All files change at once, unless its author or a policy requires a rollout.",
                "--strategy starts a rollout where no approvals are required. With --wait, the"
                        + " command exits with 0 if the rollout was released, 8 if it was refused and 9 if it was stopped or undone."
            })
    static final class Release extends BaseCommand {
        @Parameters(index = "0", paramLabel = "ENV", description = "The environment.")
        String environment = "";

        @Parameters(index = "1", paramLabel = "CHANGE", description = "The ID of the change.")
        String id = "";

        @CommandLine.Mixin
        RolloutOptions how = new RolloutOptions();

        @Mixin
        IntendedOption intended = new IntendedOption();

        @Mixin
        EmergencyOption emergency = new EmergencyOption();

        @Mixin
        MessageOption message = new MessageOption();

        @Override
        public Integer call() throws IOException, InterruptedException {
            ApiClient client = context.client();
            ApiPath path = path(environment).resolve(id);
            if (emergency.isGiven() && how.given())
                throw new IllegalArgumentException("--emergency takes no rollout options");
            if (!how.checkGiven(context)
                    || isReleased(client.get(path, ChangeInfo.class).body())) {
                ApiPath release = emergency
                        .addTo(intended.addTo(path.resolve("release")))
                        .queryUnlessEmpty("message", message.text());
                ApiResponse<ChangeInfo> change = client.call(ApiRequest.of("POST", release), ChangeInfo.class);
                if (how.wait
                        && client.delivery().isEmpty()
                        && !change.body().state().equals("RELEASED")) return awaitRollout(client);
                // The response may be older than the end of the delivery.
                print(context, client.delivery().isPresent() ? client.get(path, ChangeInfo.class) : change);
                new KeyStatusReport(client)
                        .describeChange(environment, id, change.body().edits().size())
                        .forEach(context.terminal()::say);
                return 0;
            }
            var started = new RolloutQueue(context, client, environment)
                    .startInTurn(
                            how.body(context, "", List.of()),
                            () -> listEdits(client.get(path, ChangeInfo.class).body()),
                            body -> client.call(
                                    ApiRequest.json("POST", intended.addTo(path.resolve("rollout")), body),
                                    RolloutInfo.class));
            return how.started(context, client, environment, started);
        }

        private static boolean isReleased(ChangeInfo change) {
            return Set.of("RELEASING", "RELEASED").contains(change.state());
        }

        /** A change replaces no value that its reviewers have not seen. One that is not approved fails without waiting. */
        private RolloutQueue.Edits listEdits(ChangeInfo change) {
            Map<Coordinate, Set<String>> keys = new LinkedHashMap<>();
            for (ChangeInfo.Edit each : change.edits())
                if (!each.delete() && change.state().equals("APPROVED"))
                    keys.put(new Coordinate(environment, each.application(), each.cluster(), each.file()), Set.of());
            return new RolloutQueue.Edits(keys, List.of());
        }

        /** Follows the rollout that the author or a rollout policy has chosen. */
        private int awaitRollout(ApiClient client) throws InterruptedException {
            ApiPath rollouts = RolloutCommands.path(environment);
            RolloutInfo own = client.get(rollouts, RolloutList.class).body().rollouts().stream()
                    .filter(each -> id.equals(each.change()))
                    .findFirst()
                    .orElseThrow(() -> new AttuneException(
                            ErrorCode.OUTCOME_UNKNOWN,
                            "The rollout was not found. Run: attune change show " + environment + " " + id));
            return new RolloutView(context, rollouts.resolve(own.number()), false).follow(client);
        }
    }

    @Command(description = "Schedule an approved change request's release. Without --at, cancel it.")
    static final class Schedule extends BaseCommand {
        @Parameters(index = "0", paramLabel = "ENV", description = "The environment.")
        String environment = "";

        @Parameters(index = "1", paramLabel = "CHANGE", description = "The ID of the change.")
        String id = "";

        @Option(
                names = "--at",
                paramLabel = "TIME",
                description = "The release time: 'tomorrow 2am', now+6h or 2026-12-24T18:00:00Z.")
        @Nullable String at;

        @Override
        public Integer call() {
            ApiPath path = path(environment)
                    .resolve(id, "schedule")
                    .query("at", TimeArguments.of(context).readSchedule("--at", at));
            String due = sendAndPrint(context, context.client(), ApiRequest.of("POST", path))
                    .due();
            if (due != null && Instant.parse(due).isBefore(Instant.now()))
                context.terminal()
                        .say("warning: " + TimeFormatter.show(due)
                                + " is in the past, so the change is released at once");
            return 0;
        }
    }
}
