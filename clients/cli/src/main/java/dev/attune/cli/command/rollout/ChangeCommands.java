package dev.attune.cli.command.rollout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.CommandGroup;
import dev.attune.cli.command.support.FileAddress;
import dev.attune.cli.command.support.FileApi;
import dev.attune.cli.command.support.InputReader;
import dev.attune.cli.command.support.TimeFormatter;
import dev.attune.cli.command.support.UnifiedDiff;
import dev.attune.cli.output.CliJson;
import dev.attune.cli.output.Table;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Several files on their way to release, as one. */
public final class ChangeCommands {
    private ChangeCommands() {}

    public static CommandLine create(CommandContext context) {
        CommandLine change = CommandGroup.create("change", "Review and release changes of several files together.");
        change.addSubcommand("create", new Create(context));
        change.addSubcommand("list", new ListAll(context));
        change.addSubcommand("show", new Show(context));
        for (String step : List.of("submit", "approve", "reject", "reopen", "rollback"))
            change.addSubcommand(step, stepCommand(context, step));
        change.addSubcommand("release", new Release(context));
        change.addSubcommand("schedule", new Schedule(context));
        return change;
    }

    private static CommandLine stepCommand(CommandContext context, String step) {
        CommandLine command = new CommandLine(new Step(context, step));
        CommandSpec spec = command.getCommandSpec();
        if (!Step.hasReason(step)) {
            OptionSpec unused = spec.findOption("--message");
            spec.remove(unused).addOption(unused.toBuilder().hidden(true).build());
        }
        if (!step.equals("approve")) spec.remove(spec.findOption("--digest"));
        spec.usageMessage()
                .description(
                        switch (step) {
                            case "submit" -> "Submit a draft for approval.";
                            case "approve" -> "Approve a change that somebody else made.";
                            case "reject" -> "Reject a change.";
                            case "reopen" -> "Turn a change into a draft again. Its approvals are removed.";
                            default -> "Roll back all files of a released change.";
                        });
        return command;
    }

    private static String path(String environment, String more) {
        return "/api/v1/envs/" + ApiRequest.encode(environment) + "/changes" + more;
    }

    private static void told(CommandContext context, JsonNode change) {
        context.answer(
                change,
                () -> "change " + change.path("id").asText() + " is "
                        + change.path("state").asText());
    }

    @Command(
            mixinStandardHelpOptions = true,
            description = "Draft a change of one or more files. The files are checked immediately.")
    static final class Create implements Callable<Integer> {
        private final CommandContext context;

        @Parameters(index = "0", paramLabel = "ENV", description = "The environment.")
        String environment = "";

        @Option(
                names = "--put",
                paramLabel = "APP[/CLUSTER]/FILE=LOCAL",
                description = "Replace this file with a local file, or create it. Repeatable.")
        Map<String, String> puts = new LinkedHashMap<>();

        @Option(names = "--delete", paramLabel = "APP[/CLUSTER]/FILE", description = "Delete this file. Repeatable.")
        List<String> deletes = new ArrayList<>();

        @Option(
                names = {"-m", "--message"},
                paramLabel = "TEXT",
                description = "The reason, shown in the history.")
        String message = "";

        Create(CommandContext context) {
            this.context = context;
        }

        @Override
        public Integer call() throws IOException {
            ApiClient client = context.client();
            ObjectNode body = CliJson.object().put("message", message);
            ArrayNode edits = body.putArray("edits");
            for (Map.Entry<String, String> put : puts.entrySet()) {
                byte[] text = InputReader.read(put.getValue(), context.terminal(), context.workingDirectory());
                ObjectNode edit = edit(client, edits, put.getKey());
                edit.put("text", InputReader.text(keepTunedValues(client, edit, text), put.getValue()));
            }
            for (String delete : deletes) edit(client, edits, delete);
            told(context, client.call(ApiRequest.json("POST", path(environment, ""), body)));
            return 0;
        }

        /** A change names its base release and is released as written, so the tuned values must be in its content. */
        private byte[] keepTunedValues(ApiClient client, ObjectNode edit, byte[] text) {
            if (edit.path("base").asLong() == 0) return text;
            ObjectNode body = CliJson.object();
            body.putArray("files")
                    .add(edit.deepCopy()
                            .retain("application", "cluster", "file")
                            .put("base64", Base64.getEncoder().encodeToString(text)));
            JsonNode checked = client.call(ApiRequest.json(
                            "POST", "/api/v1/envs/" + ApiRequest.encode(environment) + "/import/check", body))
                    .at("/files/0");
            return checked.path("tuned").isEmpty()
                    ? text
                    : Base64.getDecoder().decode(checked.path("base64").asText());
        }

        private ObjectNode edit(ApiClient client, ArrayNode edits, String address) {
            Coordinate file = FileAddress.parse(environment + "/" + address, null);
            return edits.addObject()
                    .put("application", file.application())
                    .put("cluster", file.cluster())
                    .put("file", file.file())
                    .put("base", base(client, file));
        }

        private static long base(ApiClient client, Coordinate file) {
            try {
                return FileApi.release(new FileApi(client).get(file, null));
            } catch (AttuneException e) {
                if (e.code() == ErrorCode.NOT_FOUND) return 0;
                throw e;
            }
        }
    }

    @Command(name = "list", mixinStandardHelpOptions = true, description = "List the changes of an environment.")
    static final class ListAll implements Callable<Integer> {
        private final CommandContext context;

        @Parameters(index = "0", paramLabel = "ENV", description = "The environment.")
        String environment = "";

        ListAll(CommandContext context) {
            this.context = context;
        }

        @Override
        public Integer call() {
            JsonNode changes = context.client().get(path(environment, ""));
            context.answer(changes, () -> {
                Table table = Table.of("CHANGE", "STATE", "AUTHOR", "CREATED", "FILES", "MESSAGE");
                for (JsonNode each : changes.path("changes"))
                    table.row(
                            each.path("id").asText(),
                            each.path("state").asText(),
                            each.path("author").asText(),
                            TimeFormatter.show(each.path("created").asText()),
                            each.path("edits").size(),
                            each.path("message").asText());
                return context.show(table);
            });
            return 0;
        }
    }

    @Command(mixinStandardHelpOptions = true, description = "Show a change with the differences in each file.")
    static final class Show implements Callable<Integer> {
        private final CommandContext context;

        @Parameters(index = "0", paramLabel = "ENV", description = "The environment.")
        String environment = "";

        @Parameters(index = "1", paramLabel = "CHANGE", description = "The ID of the change.")
        String id = "";

        Show(CommandContext context) {
            this.context = context;
        }

        @Override
        public Integer call() {
            ApiClient client = context.client();
            JsonNode change = client.get(path(environment, "/" + ApiRequest.encode(id)));
            context.answer(change, () -> {
                StringBuilder out = new StringBuilder();
                out.append("change ")
                        .append(id)
                        .append(" by ")
                        .append(change.path("author").asText());
                out.append(": ").append(change.path("state").asText()).append('\n');
                if (change.hasNonNull("digest"))
                    out.append("digest ").append(change.path("digest").asText()).append('\n');
                if (change.hasNonNull("due"))
                    out.append("scheduled for ")
                            .append(TimeFormatter.show(change.path("due").asText()))
                            .append('\n');
                if (change.hasNonNull("note"))
                    out.append(change.path("note").asText()).append('\n');
                for (JsonNode each : change.path("edits")) out.append(difference(client, each));
                return out.toString();
            });
            return 0;
        }

        private String difference(ApiClient client, JsonNode edit) {
            Coordinate file = new Coordinate(
                    environment,
                    edit.path("application").asText(),
                    edit.path("cluster").asText(),
                    edit.path("file").asText());
            long base = edit.path("base").asLong();
            String old = base == 0
                    ? ""
                    : InputReader.text(new FileApi(client).content(file, base).bytes(), "release " + base);
            String name = FileAddress.show(file);
            return UnifiedDiff.of(
                    name + " release " + base, old, name, edit.path("text").asText(""));
        }
    }

    @Command(mixinStandardHelpOptions = true)
    static final class Step implements Callable<Integer> {
        private final CommandContext context;
        private final String step;

        @Parameters(index = "0", paramLabel = "ENV", description = "The environment.")
        String environment = "";

        @Parameters(index = "1", paramLabel = "CHANGE", description = "The ID of the change.")
        String id = "";

        @Option(
                names = {"-m", "--message"},
                paramLabel = "TEXT",
                description = "The reason, shown in the history.")
        String message = "";

        @Option(
                names = "--digest",
                paramLabel = "SHA256",
                description = "Approve only if the change still has this digest, which attune change show prints.")
        String digest = "";

        Step(CommandContext context, String step) {
            this.context = context;
            this.step = step;
        }

        static boolean hasReason(String step) {
            return step.equals("reject") || step.equals("rollback");
        }

        @Override
        public Integer call() {
            String why = hasReason(step) && !message.isEmpty() ? "?message=" + ApiRequest.encode(message) : "";
            String reviewed = digest.isEmpty() ? "" : "?digest=" + ApiRequest.encode(digest);
            String path = path(environment, "/" + ApiRequest.encode(id) + "/" + step + why + reviewed);
            told(context, context.client().call(ApiRequest.of("POST", path)));
            return 0;
        }
    }

    @Command(
            mixinStandardHelpOptions = true,
            description = {
                "Release all files of an approved change at once.",
                "With --strategy or --wait, a rollout releases them; --wait then exits with 0 if it succeeded, 8 if it"
                        + " was aborted and 9 if it was rolled back."
            })
    static final class Release implements Callable<Integer> {
        private final CommandContext context;

        @Parameters(index = "0", paramLabel = "ENV", description = "The environment.")
        String environment = "";

        @Parameters(index = "1", paramLabel = "CHANGE", description = "The ID of the change.")
        String id = "";

        @CommandLine.Mixin
        RolloutOptions how = new RolloutOptions();

        Release(CommandContext context) {
            this.context = context;
        }

        @Override
        public Integer call() throws IOException, InterruptedException {
            ApiClient client = context.client();
            String path = path(environment, "/" + ApiRequest.encode(id));
            if (!how.given()) {
                told(context, client.call(ApiRequest.of("POST", path + "/release")));
                return 0;
            }
            JsonNode started = client.call(ApiRequest.json("POST", path + "/rollout", how.body(context, "")));
            return how.started(context, client, environment, started);
        }
    }

    @Command(
            mixinStandardHelpOptions = true,
            description = "Schedule the release of an approved change. Without --at, cancel it.")
    static final class Schedule implements Callable<Integer> {
        private final CommandContext context;

        @Parameters(index = "0", paramLabel = "ENV", description = "The environment.")
        String environment = "";

        @Parameters(index = "1", paramLabel = "CHANGE", description = "The ID of the change.")
        String id = "";

        @Option(
                names = "--at",
                paramLabel = "TIME",
                description = "When to release it, for example 2026-12-24T18:00:00Z.")
        @Nullable String at;

        Schedule(CommandContext context) {
            this.context = context;
        }

        @Override
        public Integer call() {
            String when = at == null ? "" : "?at=" + ApiRequest.encode(at);
            String path = path(environment, "/" + ApiRequest.encode(id) + "/schedule" + when);
            told(context, context.client().call(ApiRequest.of("POST", path)));
            return 0;
        }
    }
}
