package dev.attune.cli.command.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.CommandGroup;
import dev.attune.cli.output.CliJson;
import dev.attune.cli.output.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Named sets of grants. */
public final class GroupCommands {
    static final String VERBS = "VERBS are read, read-secret, report, edit, release, approve, rollback and admin.";

    static final String KEY_GRANT =
            "Access to the raw keys with a prefix, as in orders/:read or orders/:write. Repeatable.";

    private static final String BASE = "/api/v1/groups";

    private GroupCommands() {}

    public static CommandLine create(CommandContext context) {
        CommandLine group = CommandGroup.create("group", "Manage groups of tokens with the same rights.");
        group.addSubcommand("put", new Put(context));
        group.addSubcommand("list", new ListAll(context));
        group.addSubcommand("remove", new Remove(context));
        return group;
    }

    /** Grants as {@code ENV/APP/FILE:verb,verb}. */
    static ArrayNode grants(List<String> texts) {
        ArrayNode grants = CliJson.array();
        for (String text : texts) {
            int sign = text.lastIndexOf(':');
            String[] parts = sign < 0 ? new String[0] : text.substring(0, sign).split("/", 3);
            if (parts.length != 3)
                throw new IllegalArgumentException(
                        "--grant: " + text + " (expected: as in prod/orders/*:read,edit; * stands for any)");
            ObjectNode grant = grants.addObject();
            grant.put("environment", parts[0]).put("application", parts[1]).put("file", parts[2]);
            ArrayNode verbs = grant.putArray("verbs");
            for (String verb : text.substring(sign + 1).split(",", -1)) verbs.add(verb.strip());
        }
        return grants;
    }

    /** Parses grants on raw keys, written as {@code PREFIX:read} or {@code PREFIX:write}. */
    static ArrayNode keyGrants(List<String> texts) {
        ArrayNode grants = CliJson.array();
        for (String text : texts) {
            int sign = text.lastIndexOf(':');
            String access = text.substring(sign + 1).strip().toLowerCase(Locale.ROOT);
            if (sign < 0 || !access.matches("read|write|read, ?write") || text.startsWith("*:", sign - 1))
                throw new IllegalArgumentException("--key-grant: " + text
                        + " (expected: a prefix without *, as in orders/:read or orders/:write)");
            grants.addObject().put("prefix", text.substring(0, sign)).put("write", access.endsWith("write"));
        }
        return grants;
    }

    @Command(
            mixinStandardHelpOptions = true,
            description = "Create a group or replace its rights. Takes effect at once.")
    static final class Put implements Callable<Integer> {
        private final CommandContext context;

        @Parameters(index = "0", paramLabel = "GROUP", description = "The name of the group.")
        String name = "";

        @Option(
                names = "--grant",
                paramLabel = "ENV/APP/FILE:VERBS",
                description = "What its tokens may do, as in 'prod/orders*/*:read,edit'. Repeatable. " + VERBS)
        List<String> grants = new ArrayList<>();

        @Option(names = "--key-grant", paramLabel = "PREFIX:ACCESS", description = KEY_GRANT)
        List<String> keyGrants = new ArrayList<>();

        Put(CommandContext context) {
            this.context = context;
        }

        @Override
        public Integer call() {
            ObjectNode body = CliJson.object();
            int count = grants.size() + keyGrants.size();
            if (count == 0)
                throw new IllegalArgumentException("--grant, --key-grant: missing (expected: at least one)");
            body.set("grants", grants(grants));
            if (!keyGrants.isEmpty()) body.set("keys", keyGrants(keyGrants));
            JsonNode done = context.client().call(ApiRequest.json("PUT", BASE + "/" + ApiRequest.encode(name), body));
            context.answer(done, () -> "group " + name + " has " + count + " grants");
            return 0;
        }
    }

    @Command(name = "list", mixinStandardHelpOptions = true, description = "List the groups and their rights.")
    record ListAll(CommandContext context) implements Callable<Integer> {
        @Override
        public Integer call() {
            JsonNode groups = context.client().get(BASE);
            context.answer(groups, () -> {
                Table table = Table.of("GROUP", "GRANT");
                for (JsonNode group : groups.path("groups")) {
                    for (JsonNode grant : group.path("grants"))
                        table.row(
                                group.path("name").asText(),
                                grant.path("environment").asText() + "/"
                                        + grant.path("application").asText() + "/"
                                        + grant.path("file").asText() + ":" + CliJson.words(grant.path("verbs")));
                    for (JsonNode grant : group.path("keys"))
                        table.row(
                                group.path("name").asText(),
                                "keys " + grant.path("prefix").asText()
                                        + (grant.path("write").asBoolean() ? ":write" : ":read"));
                }
                return context.show(table);
            });
            return 0;
        }
    }

    @Command(mixinStandardHelpOptions = true, description = "Remove a group.")
    static final class Remove implements Callable<Integer> {
        private final CommandContext context;

        @Parameters(index = "0", paramLabel = "GROUP", description = "The name of the group.")
        String name = "";

        Remove(CommandContext context) {
            this.context = context;
        }

        @Override
        public Integer call() {
            JsonNode done = context.client().call(ApiRequest.of("DELETE", BASE + "/" + ApiRequest.encode(name)));
            context.answer(done, () -> "removed group " + name);
            return 0;
        }
    }
}
