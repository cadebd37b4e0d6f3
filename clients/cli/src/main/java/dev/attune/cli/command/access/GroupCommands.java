package dev.attune.cli.command.access;

import static dev.attune.api.ApiValues.emptyToNull;
import static dev.attune.api.ApiValues.orEmpty;

import dev.attune.api.access.GrantInfo;
import dev.attune.api.access.GrantRequest;
import dev.attune.api.access.GroupList;
import dev.attune.api.access.GroupRequest;
import dev.attune.api.access.KeyGrantInfo;
import dev.attune.api.access.KeyGrantRequest;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.CommandGroup;
import dev.attune.cli.output.CliJson;
import dev.attune.cli.output.Table;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code group} commands. A group is a named set of grants. */
public final class GroupCommands {
    static final String VERBS =
            "OVERLAY/FILE names the files of one overlay. VERBS are read, read-secret, report, edit, release, approve, rollback, admin, emergency, observe and issue-token.";

    static final String KEY_GRANT =
            "Access to the raw keys with a prefix, as in orders/:read or orders/:write. Repeatable.";

    private static final ApiPath BASE = ApiPath.of("groups");

    private GroupCommands() {}

    public static CommandLine create() {
        CommandLine group = CommandGroup.create("group", "Manage named sets of permissions for users and tokens.");
        group.addSubcommand("put", new Put());
        group.addSubcommand("list", new ListAll());
        group.addSubcommand("members", new Members());
        group.addSubcommand("remove", new Remove());
        return group;
    }

    /** Parses grants written as {@code ENV/APP/FILE:verb,verb}. */
    static List<GrantRequest> grants(List<String> texts) {
        List<GrantRequest> grants = new ArrayList<>();
        for (String text : texts) {
            int sign = text.lastIndexOf(':');
            String[] parts = sign < 0 ? new String[0] : text.substring(0, sign).split("/", 3);
            if (parts.length != 3)
                throw new IllegalArgumentException(
                        "--grant: " + text + " (expected: as in prod/orders/*:read,edit; * stands for any)");
            var verbs = Stream.of(text.substring(sign + 1).split(",", -1))
                    .map(String::strip)
                    .toList();
            grants.add(new GrantRequest(parts[0], parts[1], parts[2], verbs));
        }
        return grants;
    }

    static String describe(GrantInfo grant) {
        return grant.environment() + "/" + grant.application() + "/" + grant.file() + ":"
                + String.join(",", grant.verbs());
    }

    static String describe(KeyGrantInfo grant) {
        return "keys " + grant.prefix() + (grant.write() ? ":write" : ":read");
    }

    static String describe(List<String> groups, List<GrantInfo> grants, List<KeyGrantInfo> keys) {
        List<String> all = new ArrayList<>(groups);
        grants.forEach(grant -> all.add(describe(grant)));
        keys.forEach(grant -> all.add(describe(grant)));
        return String.join(" ", all);
    }

    /** Parses grants on raw keys, written as {@code PREFIX:read} or {@code PREFIX:write}. */
    static List<KeyGrantRequest> keyGrants(List<String> texts) {
        List<KeyGrantRequest> grants = new ArrayList<>();
        for (String text : texts) {
            int sign = text.lastIndexOf(':');
            String access = text.substring(sign + 1).strip().toLowerCase(Locale.ROOT);
            if (sign < 0 || !access.matches("read|write|read, ?write") || text.startsWith("*:", sign - 1))
                throw new IllegalArgumentException("--key-grant: " + text
                        + " (expected: a prefix without *, as in orders/:read or orders/:write)");
            grants.add(new KeyGrantRequest(text.substring(0, sign), access.endsWith("write")));
        }
        return grants;
    }

    @Command(description = "Create a group or replace its permissions, effective immediately.")
    static final class Put extends BaseCommand {
        @Parameters(index = "0", paramLabel = "GROUP", description = "The name of the group.")
        String name = "";

        @Option(
                names = "--grant",
                paramLabel = "ENV/APP/FILE:VERBS",
                description = "What its members may do, as in 'prod/orders*/*:read,edit'. Repeatable. " + VERBS)
        List<String> grants = new ArrayList<>();

        @Option(names = "--key-grant", paramLabel = "PREFIX:ACCESS", description = KEY_GRANT)
        List<String> keyGrants = new ArrayList<>();

        @Override
        public Integer call() {
            int count = grants.size() + keyGrants.size();
            if (count == 0)
                throw new IllegalArgumentException("--grant, --key-grant: missing (expected: at least one)");
            var body = new GroupRequest(grants(grants), emptyToNull(keyGrants(keyGrants)));
            JsonNode done = context.client().call(ApiRequest.json("PUT", BASE.resolve(name), body));
            context.answer(done, () -> "group " + name + " has " + count + " grants");
            return 0;
        }
    }

    @Command(name = "list", description = "List the groups and their permissions.")
    static final class ListAll extends BaseCommand {
        @Override
        public Integer call() {
            var response = context.client().get(BASE, GroupList.class);
            context.answer(response, groups -> {
                Table table = Table.of("GROUP", "GRANT");
                for (var group : groups.groups()) {
                    for (var grant : group.grants()) table.row(group.name(), describe(grant));
                    for (var grant : orEmpty(group.keys())) table.row(group.name(), describe(grant));
                }
                return context.show(table);
            });
            return 0;
        }
    }

    @Command(description = "List the users, tokens and trust rules in a group.")
    static final class Members extends BaseCommand {
        @Parameters(index = "0", paramLabel = "GROUP", description = "The name of the group.")
        String name = "";

        @Override
        public Integer call() {
            GroupList.Entry group = context.client().get(BASE, GroupList.class).body().groups().stream()
                    .filter(each -> each.name().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new AttuneException(
                            ErrorCode.NOT_FOUND, "There is no group " + name + ". List them: attune group list"));
            ObjectNode json = CliJson.object();
            Table table = Table.of("MEMBER");
            orEmpty(group.members()).forEach(json.putArray("members")::add);
            orEmpty(group.members()).forEach(table::row);
            context.answer(json, () -> context.show(table));
            return 0;
        }
    }

    @Command(description = "Remove a group, and end its memberships.")
    static final class Remove extends BaseCommand {
        @Parameters(index = "0", paramLabel = "GROUP", description = "The name of the group.")
        String name = "";

        @Override
        public Integer call() {
            JsonNode done = context.client().call(ApiRequest.of("DELETE", BASE.resolve(name)));
            context.answer(done, () -> "removed group " + name);
            return 0;
        }
    }
}
