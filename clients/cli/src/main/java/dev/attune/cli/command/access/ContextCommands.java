package dev.attune.cli.command.access;

import dev.attune.cli.api.ConnectionSettings;
import dev.attune.cli.api.ContextStore;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.CommandGroup;
import dev.attune.cli.command.support.GlobalOptions;
import dev.attune.cli.output.CliJson;
import dev.attune.cli.output.Table;
import dev.attune.model.text.UrlCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code context} commands. They use only local files. */
public final class ContextCommands {
    private ContextCommands() {}

    public static CommandLine create() {
        return CommandGroup.create("context", "Switch between server clusters.")
                .addSubcommand("list", new ListAll())
                .addSubcommand("current", new Current())
                .addSubcommand("set", new Save())
                .addSubcommand("use", new Use())
                .addSubcommand("unset", new Unset())
                .addSubcommand("delete", new Delete());
    }

    record Entry(String name, String endpoints, boolean active) {}

    private static ContextStore store(CommandContext context) {
        return new ConnectionSettings(context.environment(), context.workingDirectory()).contexts();
    }

    private static int report(CommandContext context, String name, String message) {
        context.answer(CliJson.object().put("context", name), () -> message);
        return 0;
    }

    @Command(description = "List the contexts.")
    static final class ListAll extends BaseCommand {
        @Override
        public Integer call() throws IOException {
            String active = context.connectionSettings().context();
            List<Entry> entries = store(context).list().stream()
                    .map(name -> new Entry(
                            name,
                            UrlCredentials.hide(store(context).read(name).getProperty("endpoints")),
                            name.equals(active)))
                    .toList();
            Table table = Table.of("ACTIVE", "NAME", "ENDPOINTS");
            entries.forEach(each -> table.row(each.active ? "*" : "", each.name, each.endpoints));
            context.answer(CliJson.tree(Map.of("contexts", entries)), () -> context.show(table));
            return 0;
        }
    }

    @Command(description = "Print the active context's name, if any.")
    static final class Current extends BaseCommand {
        @Override
        public Integer call() {
            String name = context.connectionSettings().context();
            return report(context, name, name);
        }
    }

    @Command(description = "Deselect the active context.")
    static final class Unset extends BaseCommand {
        @Override
        public Integer call() throws IOException {
            store(context).use("");
            return report(context, "", "no context is selected");
        }
    }

    abstract static class Named extends BaseCommand {
        @Parameters(index = "0", paramLabel = "CONTEXT", description = "The name of the context.")
        String name = "";
    }

    @Command(description = "Create or update a context from --endpoints, --token-file and --ca.")
    static final class Save extends Named {
        @Override
        public Integer call() throws IOException {
            ContextStore store = store(context);
            GlobalOptions given = context.options();
            Properties options = store.list().contains(name) ? store.read(name) : new Properties();
            if (given.endpoints != null) options.setProperty("endpoints", given.endpoints);
            else if (options.isEmpty()) throw new IllegalArgumentException("a new context needs --endpoints");
            if (given.tokenFile != null) {
                options.remove("token");
                options.setProperty("token-file", absolute(given.tokenFile));
            }
            if (given.authority != null) options.setProperty("ca-file", absolute(given.authority));
            store.save(name, options);
            return report(context, name, "saved context " + name);
        }

        private String absolute(Path file) {
            Path resolved = context.workingDirectory().resolve(file).normalize();
            if (!Files.exists(resolved)) throw new IllegalArgumentException("there is no file " + resolved);
            return resolved.toString();
        }
    }

    @Command(description = "Select the context for later commands.")
    static final class Use extends Named {
        @Override
        public Integer call() throws IOException {
            store(context).use(name);
            if (!context.connectionSettings().context().equals(name))
                context.terminal().say("warning: ATTUNE_CONTEXT or ATTUNE_ENDPOINTS takes precedence in this shell");
            return report(context, name, "selected context " + name);
        }
    }

    @Command(description = "Delete a context, without revoking its token.")
    static final class Delete extends Named {
        @Override
        public Integer call() throws IOException {
            store(context).delete(name);
            return report(context, name, "deleted context " + name);
        }
    }
}
