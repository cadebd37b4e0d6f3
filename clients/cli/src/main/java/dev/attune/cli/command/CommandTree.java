package dev.attune.cli.command;

import dev.attune.cli.command.access.AccessReviewCommand;
import dev.attune.cli.command.access.AuditCommands;
import dev.attune.cli.command.access.ContextCommands;
import dev.attune.cli.command.access.GroupCommands;
import dev.attune.cli.command.access.LoginCommands;
import dev.attune.cli.command.access.SecretCommands;
import dev.attune.cli.command.access.TokenCommands;
import dev.attune.cli.command.access.TrustCommands;
import dev.attune.cli.command.access.UserCommands;
import dev.attune.cli.command.cluster.ClusterCommands;
import dev.attune.cli.command.cluster.ConsoleCommand;
import dev.attune.cli.command.completion.CompletionCommand;
import dev.attune.cli.command.files.DeleteCommand;
import dev.attune.cli.command.files.DiffCommand;
import dev.attune.cli.command.files.EditCommand;
import dev.attune.cli.command.files.FlagCommands;
import dev.attune.cli.command.files.GetCommand;
import dev.attune.cli.command.files.HistoryCommand;
import dev.attune.cli.command.files.ImportCommand;
import dev.attune.cli.command.files.KeyCommands;
import dev.attune.cli.command.files.ListCommand;
import dev.attune.cli.command.files.PruneCommand;
import dev.attune.cli.command.files.PurgeCommand;
import dev.attune.cli.command.files.PutCommand;
import dev.attune.cli.command.files.RollbackCommand;
import dev.attune.cli.command.files.SearchCommand;
import dev.attune.cli.command.files.SettingsCommands;
import dev.attune.cli.command.instances.AgentCommand;
import dev.attune.cli.command.instances.EffectiveCommand;
import dev.attune.cli.command.instances.EnvCommand;
import dev.attune.cli.command.instances.ExecCommand;
import dev.attune.cli.command.instances.InstanceCommands;
import dev.attune.cli.command.instances.WatchCommand;
import dev.attune.cli.command.kv.KvCommands;
import dev.attune.cli.command.notify.NotifyCommands;
import dev.attune.cli.command.rollout.CanaryCommands;
import dev.attune.cli.command.rollout.ChangeCommands;
import dev.attune.cli.command.rollout.PromoteCommand;
import dev.attune.cli.command.rollout.ReleaseCommand;
import dev.attune.cli.command.rollout.RepeatCommand;
import dev.attune.cli.command.rollout.RestartCommand;
import dev.attune.cli.command.rollout.RolloutCommands;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.CommandGroup;
import dev.attune.cli.command.support.GlobalOptions;
import dev.attune.cli.command.support.HelpLayout;
import dev.attune.cli.command.support.HelpTopicCommand;
import dev.attune.cli.command.transfer.ApplyCommand;
import dev.attune.cli.command.transfer.CatalogCommands;
import dev.attune.cli.command.transfer.CommitCommand;
import dev.attune.cli.command.transfer.ExportCommand;
import dev.attune.cli.command.transfer.PullCommand;
import dev.attune.cli.command.transfer.ValidateCommand;
import dev.attune.cli.command.tuning.SignalCommands;
import dev.attune.cli.command.tuning.TuneCommands;
import dev.attune.model.AttuneVersion;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The tree of commands. */
public final class CommandTree {
    private static final List<CommandName> COMMANDS = List.of(CommandName.values());
    /** The commands that help omits. */
    private static final Set<String> HIDDEN = Set.of("simulate", HelpLayout.GLOBAL_OPTIONS);
    /** The commands that describe other commands. */
    private static final Set<String> NEED_ALL = Set.of("help", "completion");

    private CommandTree() {}

    /** Creates all commands. */
    public static CommandLine create(CommandContext context, GlobalOptions options) {
        return addCommands(createRoot(options), COMMANDS, context);
    }

    private static CommandLine createRoot(GlobalOptions options) {
        var root = new CommandLine(new Root(options));
        // The manifest has the commit too.
        String build = CommandTree.class.getPackage().getImplementationVersion();
        root.getCommandSpec().version("attune " + Objects.requireNonNullElse(build, AttuneVersion.TEXT));
        return root;
    }

    /**
     * Creates the commands that these arguments need: only one, if its name follows the global options. Reading the
     * annotations of all commands takes longer than most commands run.
     */
    public static CommandLine createFor(String[] arguments, CommandContext context, GlobalOptions options) {
        CommandLine root = createRoot(options);
        String name = findCommandName(arguments, root);
        for (CommandName each : COMMANDS)
            if (each.isCalled(name) && !NEED_ALL.contains(name)) return addCommands(root, List.of(each), context);
        return addCommands(root, COMMANDS, context);
    }

    /** Returns the first argument after the global options that take a value, or an empty string. */
    private static String findCommandName(String[] arguments, CommandLine root) {
        int index = 0;
        while (index < arguments.length) {
            String[] parts = arguments[index].split("=", 2);
            var option = root.getCommandSpec().optionsMap().get(parts[0]);
            if (option == null || option.arity().max() == 0) return arguments[index];
            index += parts.length == 2 ? 1 : 2;
        }
        return "";
    }

    private static CommandLine addCommands(CommandLine root, List<CommandName> names, CommandContext context) {
        for (CommandName name : names) {
            root.addSubcommand(name.word(), createCommand(name), name.aliases().toArray(String[]::new));
        }
        for (CommandLine command : root.getSubcommands().values()) {
            // A program has its own options with the same names as the global ones, such as --token-file.
            CommandLine.Model.CommandSpec spec = command.getCommandSpec();
            if (spec.userObject() instanceof ProgramCommand)
                List.copyOf(spec.options()).forEach(spec::remove);
            spec.usageMessage().hidden(HIDDEN.contains(spec.name()));
        }
        BaseCommand.bind(root, context);
        return root;
    }

    /** The top-level commands, including the hidden ones. */
    private enum CommandName {
        SERVER,
        DEMO,
        SIMULATE,
        GET,
        PUT,
        SET,
        UNSET,
        EDIT,
        PROMOTE,
        RELEASE,
        ROLLOUT,
        RESTART,
        CHANGE,
        FLAG,
        TUNE,
        CANARY,
        FILE,
        LIST,
        HISTORY,
        DIFF,
        ROLLBACK,
        REPEAT,
        EXEC,
        AGENT,
        KV,
        CLUSTER,
        CONSOLE,
        LOGIN,
        LOGOUT,
        USER,
        GROUP,
        TRUST,
        INSTANCES,
        METRICS,
        ENVIRONMENT,
        APPLICATION,
        CONTEXT,
        APPLY,
        SECRET,
        AUDIT,
        NOTIFY,
        TOKEN,
        COMPLETION,
        OPTIONS,
        HELP;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        List<String> aliases() {
            return this == APPLICATION ? List.of("app") : List.of();
        }

        boolean isCalled(String name) {
            return word().equals(name) || aliases().contains(name);
        }
    }

    /** A switch loads only the class of the chosen command. A table of method references would load them all. */
    private static Object createCommand(CommandName name) {
        return switch (name) {
            case SERVER -> new ProgramCommand.Server();
            case DEMO -> new ProgramCommand.Demo();
            case SIMULATE -> new ProgramCommand.Simulate();
            case GET -> new GetCommand();
            case PUT -> new PutCommand();
            case SET -> new KeyCommands.SetKey();
            case UNSET -> new KeyCommands.UnsetKey();
            case EDIT -> new EditCommand();
            case PROMOTE -> new PromoteCommand();
            case RELEASE -> new ReleaseCommand();
            case RESTART -> new RestartCommand();
            case ROLLOUT -> RolloutCommands.create();
            case CHANGE -> ChangeCommands.create();
            case FLAG -> FlagCommands.create();
            case TUNE -> TuneCommands.create();
            case CANARY -> CanaryCommands.create();
            case FILE -> createFileGroup();
            case LIST -> new ListCommand();
            case HISTORY -> new HistoryCommand();
            case DIFF -> new DiffCommand();
            case ROLLBACK -> new RollbackCommand();
            case REPEAT -> new RepeatCommand();
            case EXEC -> new ExecCommand();
            case AGENT -> new AgentCommand();
            case KV -> KvCommands.create();
            case CLUSTER -> ClusterCommands.create();
            case CONSOLE -> new ConsoleCommand();
            case LOGIN -> new LoginCommands.Login();
            case LOGOUT -> new LoginCommands.Logout();
            case USER -> UserCommands.create();
            case TRUST -> TrustCommands.create();
            case GROUP -> GroupCommands.create();
            case INSTANCES -> new InstanceCommands.Instances();
            case METRICS -> SignalCommands.create();
            case ENVIRONMENT -> createEnvironmentGroup();
            case APPLICATION -> createApplicationGroup();
            case CONTEXT -> ContextCommands.create();
            case APPLY -> new ApplyCommand();
            case SECRET -> SecretCommands.create();
            case AUDIT -> AuditCommands.create();
            case NOTIFY -> NotifyCommands.create();
            case TOKEN -> TokenCommands.create();
            case COMPLETION -> new CompletionCommand();
            case OPTIONS ->
                CommandGroup.create(name.word(), "Show the options that every command takes, and the exit codes.");
            case HELP -> new HelpTopicCommand();
        };
    }

    private static CommandLine createFileGroup() {
        return CommandGroup.create("file", "Delete, validate, search and import files; set schemas.")
                .addSubcommand("delete", new DeleteCommand())
                .addSubcommand("validate", new ValidateCommand())
                .addSubcommand("search", new SearchCommand())
                .addSubcommand("import", new ImportCommand())
                .addSubcommand("impact", new InstanceCommands.Impact())
                .addSubcommand("settings", SettingsCommands.createForFile())
                .addSubcommand("access", new AccessReviewCommand())
                .addSubcommand("purge", new PurgeCommand());
    }

    private static CommandLine createApplicationGroup() {
        CommandLine group = CommandGroup.create(
                        "application", "Show an application's effective values; create or rename it.")
                .addSubcommand("effective", new EffectiveCommand())
                .addSubcommand("variables", new EnvCommand())
                .addSubcommand("watch", new WatchCommand())
                .addSubcommand("unused", new InstanceCommands.Unused());
        return CatalogCommands.addApplicationCommands(group);
    }

    private static CommandLine createEnvironmentGroup() {
        CommandLine group = CommandGroup.create(
                        "environment", "Protect environments; set approvals and freezes; export.")
                .addSubcommand("settings", SettingsCommands.createForEnvironment());
        return CatalogCommands.addEnvironmentCommands(group)
                .addSubcommand("export", new ExportCommand())
                .addSubcommand("pull", new PullCommand())
                .addSubcommand("commit", new CommitCommand())
                .addSubcommand("prune", new PruneCommand());
    }

    @Command(
            name = "attune",
            mixinStandardHelpOptions = true,
            synopsisSubcommandLabel = "COMMAND",
            description = {
                "Attune stores the configuration of applications and changes it while they run.",
                "",
                "  attune server                                  start a node, and then:",
                "  attune put prod/orders/app.yaml -f app.yaml    store a file",
                "  attune environment protect prod                test writes on a canary first",
                "  attune demo                                    or see it all at work"
            },
            footer = {
                "Run 'attune COMMAND --help' for an example, and 'attune options' for the",
                "address, the token, JSON output and exit codes."
            },
            commandListHeading = "%nCommands:%n")
    static final class Root implements Runnable {
        @Mixin
        final GlobalOptions options;

        @CommandLine.Spec
        CommandLine.Model.@org.jspecify.annotations.Nullable CommandSpec spec;

        Root(GlobalOptions options) {
            this.options = options;
        }

        @Override
        public void run() {
            if (spec != null) spec.commandLine().usage(spec.commandLine().getOut());
        }
    }
}
