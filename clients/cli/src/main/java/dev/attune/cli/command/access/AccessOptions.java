package dev.attune.cli.command.access;

import static dev.attune.api.ApiValues.emptyToNull;

import dev.attune.api.access.AccessRequest;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that set the permissions of a user or a token. */
final class AccessOptions {
    enum Role {
        reader,
        publisher,
        admin,
        scoped,
        monitor
    }

    @Option(
            names = "--role",
            paramLabel = "ROLE",
            description = "reader: may read everything but secret values. publisher: may also change configuration."
                    + " admin: may do everything. scoped: only what the grants and groups allow (the default with"
                    + " those). monitor: only /metrics, for tokens.")
    @Nullable Role role;

    @Option(
            names = "--grant",
            paramLabel = "ENV/APP/FILE:VERBS",
            description =
                    "Permissions on files, as in 'prod/orders/*:read,read-secret'. Repeatable. " + GroupCommands.VERBS)
    List<String> grants = new ArrayList<>();

    @Option(names = "--key-grant", paramLabel = "PREFIX:ACCESS", description = GroupCommands.KEY_GRANT)
    List<String> keyGrants = new ArrayList<>();

    @Option(names = "--group", paramLabel = "NAME", description = "The permissions of this group. Repeatable.")
    List<String> groups = new ArrayList<>();

    AccessRequest toRequest() {
        if (role == null && grants.isEmpty() && keyGrants.isEmpty() && groups.isEmpty())
            throw new IllegalArgumentException(
                    "--role: missing (expected: reader, publisher or admin; or else --grant or --group)");
        return new AccessRequest(
                (role == null ? Role.scoped : role).name(),
                emptyToNull(GroupCommands.grants(grants)),
                emptyToNull(GroupCommands.keyGrants(keyGrants)),
                emptyToNull(groups));
    }

    /** Returns the permissions in words, as in "the role reader and team-orders". */
    String describe() {
        List<String> added = new ArrayList<>(groups);
        added.addAll(grants);
        added.addAll(keyGrants);
        return "the role " + toRequest().role()
                + (added.isEmpty() ? " and no grants" : " and " + String.join(" ", added));
    }
}
