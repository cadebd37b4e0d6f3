package dev.attune.cli.command.transfer;

import dev.attune.api.catalog.CatalogInfo;
import dev.attune.api.catalog.CatalogRequest;
import dev.attune.api.catalog.CatalogSettings;
import dev.attune.api.catalog.RuleList;
import dev.attune.api.warnings.WarningCode;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.api.ConditionalUpdate;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.RuleReport;
import dev.attune.cli.output.ApiResponse;
import dev.attune.cli.output.CliJson;
import dev.attune.cli.output.Table;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The {@code environment} and {@code application} commands. */
public final class CatalogCommands {
    private CatalogCommands() {}

    /** Adds the commands for environments to a group, and returns the group. */
    public static CommandLine addEnvironmentCommands(CommandLine group) {
        return addAll(group, "environment", false)
                .addSubcommand("strict", new Strict())
                .addSubcommand("protect", new ProtectCommand());
    }

    /** Adds the commands for applications to a group, and returns the group. */
    public static CommandLine addApplicationCommands(CommandLine group) {
        return addAll(group, "application", true);
    }

    private static CommandLine addAll(CommandLine group, String kind, boolean isApplication) {
        add(group, "create", new Put(isApplication, true), "Create an " + kind + " without files.");
        add(
                group,
                "describe",
                new Put(isApplication, false),
                "Show an " + kind + ", or set its description and owner.");
        add(
                group,
                "rules",
                new Rules(isApplication),
                "List the schemas, policies, approvals and other rules of an " + kind + ", and what each covers.");
        add(
                group,
                "rename",
                new Rename(isApplication),
                "Move the files and settings of an " + kind + " to a new name.");
        add(group, "delete", new Delete(isApplication), "Delete an " + kind + ". Its history is retained.");
        add(
                group,
                "erase",
                new EraseCommand(isApplication),
                "Permanently remove the history, secrets, rules and grants of a deleted " + kind + ".");
        return group;
    }

    private static void add(CommandLine group, String name, NamedCommand command, String description) {
        CommandLine line = new CommandLine(command);
        var spec = line.getCommandSpec();
        spec.usageMessage().description(description);
        if (command.isApplication && command instanceof Put) spec.remove(spec.findOption("--strict"));
        group.addSubcommand(name, line);
    }

    abstract static class NamedCommand extends BaseCommand {
        final boolean isApplication;

        @Parameters(
                index = "0",
                paramLabel = "ENV[/APP]",
                description = "The environment as ENV, or the application as ENV/APP.")
        String address = "";

        NamedCommand(boolean isApplication) {
            this.isApplication = isApplication;
        }

        CatalogName name() {
            return CatalogName.parse(address, isApplication);
        }

        /** Names the rules of a name that is gone, except those that its successor has too. */
        void warnOfRemainingRules(List<RuleList.Entry> ofSuccessor) {
            Set<String> left = new LinkedHashSet<>();
            RuleReport.read(context, name().path()).forEach(each -> left.add(identify(each)));
            ofSuccessor.forEach(each -> left.remove(identify(each)));
            if (!left.isEmpty())
                context.warnings()
                        .add(WarningCode.MATCHES_NOTHING.with("These rules stay with " + name()
                                + ", and match nothing: " + String.join(", ", left) + "."));
        }

        private String identify(RuleList.Entry rule) {
            String place = Stream.of(isApplication ? "" : rule.application(), rule.file())
                    .filter(each -> !each.isEmpty())
                    .collect(Collectors.joining("/"));
            return RuleReport.describe(rule) + (place.isEmpty() ? "" : " of " + place);
        }

        int report(boolean done, String message) {
            context.answer(
                    CliJson.object().put("done", done),
                    () -> done ? message : "Run this command again once the changes are approved or released.");
            return done ? 0 : ApplyCommand.DRIFT;
        }
    }

    static final class Put extends NamedCommand {
        private final boolean creates;

        @Option(
                names = "--description",
                paramLabel = "TEXT",
                description = "The purpose of the environment or application.")
        @Nullable String description;

        @Option(names = "--owner", paramLabel = "NAME", description = "The responsible person or team.")
        @Nullable String owner;

        @Option(
                names = "--strict",
                arity = "0..1",
                fallbackValue = "true",
                paramLabel = "true|false",
                description = "Whether applications must be created explicitly.")
        @Nullable Boolean strict;

        Put(boolean isApplication, boolean creates) {
            super(isApplication);
            this.creates = creates;
        }

        @Override
        public Integer call() {
            ApiClient client = context.client();
            if (creates && name().find(client).isPresent())
                throw new AttuneException(ErrorCode.ALREADY_EXISTS, name() + " already exists.");
            ApiRequest put = ApiRequest.json("PUT", name().path(), new CatalogRequest(description, owner, strict));
            JsonNode shown;
            if (creates) shown = client.call(put.with("If-None-Match", "*"));
            else if (description == null && owner == null && strict == null) shown = client.get(name().path());
            else shown = ConditionalUpdate.send(client, name().path(), old -> put);
            context.answer(
                    new ApiResponse<>(shown, CatalogInfo.class),
                    info -> context.show(Table.of("NAME", "FILES", "OWNER", "DESCRIPTION")
                                    .row(info.name(), info.files(), info.owner(), info.description()))
                            + (info.strict() ? "An application must be created before its first release." : ""));
            return 0;
        }
    }

    static final class Rules extends NamedCommand {
        Rules(boolean isApplication) {
            super(isApplication);
        }

        @Override
        public Integer call() {
            context.answer(context.client().get(name().path().resolve("rules"), RuleList.class), list -> {
                Table table = Table.of("APPLICATION", "FILE", "RULE", "COVERS");
                for (RuleList.Entry each : list.rules())
                    table.row(
                            each.application(),
                            each.file(),
                            RuleReport.describe(each),
                            (each.matches() ? "" : "nothing: ") + each.coverage());
                return context.show(table);
            });
            return 0;
        }
    }

    static final class Rename extends NamedCommand {
        @Parameters(index = "1", paramLabel = "NAME", description = "The new name.")
        String target = "";

        @Option(names = "--force", description = "Continue even if instances use the old name.")
        boolean force;

        Rename(boolean isApplication) {
            super(isApplication);
        }

        @Override
        public Integer call() throws IOException, InterruptedException {
            String prefix = isApplication ? name().environment() + "/" : "";
            CatalogName to = CatalogName.parse(target.startsWith(prefix) ? target : prefix + target, isApplication);
            boolean done = new CatalogMover(context, name()).rename(to, force);
            if (done) warnOfRemainingRules(RuleReport.read(context, to.path()));
            return report(
                    done,
                    "renamed " + name() + " to " + to
                            + "\nThe history, grants, metric settings and tuning decisions stay with the old name.");
        }
    }

    static final class Delete extends NamedCommand {
        @Option(names = "--with-files", description = "Delete its files too. Required if it has any.")
        boolean withFiles;

        @Option(names = "--force", description = "Continue even if instances use the files.")
        boolean force;

        Delete(boolean isApplication) {
            super(isApplication);
        }

        @Override
        public Integer call() throws IOException, InterruptedException {
            boolean done = new CatalogMover(context, name()).delete(withFiles, force);
            if (done) warnOfRemainingRules(List.of());
            return report(done, "deleted " + name());
        }
    }

    @Command(description = "Show or set whether environments must be created before their first write.")
    static final class Strict extends BaseCommand {
        private static final ApiPath PATH = ApiPath.of("catalog", "settings");

        @Parameters(arity = "0..1", paramLabel = "true|false", description = "The new value.")
        @Nullable Boolean strict;

        @Override
        public Integer call() {
            context.answer(
                    context.client()
                            .call(
                                    strict == null
                                            ? ApiRequest.get(PATH)
                                            : ApiRequest.json("PUT", PATH, new CatalogSettings(strict)),
                                    CatalogSettings.class),
                    settings -> settings.strict()
                            ? "An environment must be created before its first release."
                            : "A release creates its environment.");
            return 0;
        }
    }
}
