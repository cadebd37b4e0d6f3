package dev.attune.cli.command.access;

import static dev.attune.api.ApiValues.orEmpty;

import dev.attune.api.access.AccessRequest;
import dev.attune.api.access.PasswordChangeRequest;
import dev.attune.api.access.PasswordResetRequest;
import dev.attune.api.access.RevokedAccess;
import dev.attune.api.access.TokenInfo;
import dev.attune.api.access.UserInfo;
import dev.attune.api.access.UserList;
import dev.attune.api.access.UserPassword;
import dev.attune.api.access.UserRequest;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.CommandGroup;
import dev.attune.cli.command.support.TimeFormatter;
import dev.attune.cli.output.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The {@code user} commands. */
public final class UserCommands {
    private static final ApiPath BASE = ApiPath.of("users");

    private UserCommands() {}

    public static CommandLine create() {
        return CommandGroup.create("user", "Manage the people who log in.")
                .addSubcommand("create", new Create())
                .addSubcommand("list", new ListAll())
                .addSubcommand("update", new Update())
                .addSubcommand("delete", new Delete())
                .addSubcommand("revoke", new Revoke())
                .addSubcommand("reset-password", new ResetPassword())
                .addSubcommand("change-password", new ChangePassword());
    }

    /** A command that gives a user a password. */
    abstract static class PasswordCommand extends BaseCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The user's name, such as an email address.")
        String name = "";

        @Option(names = "--password-stdin", description = "Read the password from standard input instead.")
        boolean fromInput;

        /** Returns null if the server generates the password. */
        @Nullable String readPassword() throws IOException {
            return fromInput ? new PasswordPrompt(context.terminal()).readNew() : null;
        }

        /** Prints a generated password alone on standard output, so that a script can capture it. */
        void send(ApiRequest request, String outcome) {
            var response = context.client().call(request, UserPassword.class);
            String generated = response.body().password();
            if (generated != null && !context.json())
                context.terminal().say(outcome + "; this password is shown only once:");
            context.answer(response, body -> generated == null ? outcome : generated);
        }
    }

    @Command(description = "Create a user, and print the generated password.")
    static final class Create extends PasswordCommand {
        @Mixin
        AccessOptions options = new AccessOptions();

        @Override
        public Integer call() throws IOException {
            AccessRequest access = options.toRequest();
            var body = new UserRequest(
                    name, access.role(), access.grants(), access.keys(), access.groups(), readPassword());
            send(ApiRequest.json("POST", BASE, body), "created user " + name);
            return 0;
        }
    }

    @Command(description = "Generate a new password, and end the user's logins.")
    static final class ResetPassword extends PasswordCommand {
        @Override
        public Integer call() throws IOException {
            var body = new PasswordResetRequest(readPassword());
            send(ApiRequest.json("PUT", BASE.resolve(name, "password"), body), "reset the password of " + name);
            return 0;
        }
    }

    @Command(
            description = {
                "Change your own password, and end your other logins.",
                "Without a terminal, reads the current and the new password as two lines of standard input."
            })
    static final class ChangePassword extends BaseCommand {
        @Override
        public Integer call() throws IOException {
            PasswordPrompt prompt = new PasswordPrompt(context.terminal());
            var body = new PasswordChangeRequest(prompt.read("Current password"), prompt.readNew());
            JsonNode done = context.client().call(ApiRequest.json("PUT", ApiPath.of("login", "password"), body));
            context.answer(done, () -> "changed your password");
            return 0;
        }
    }

    @Command(name = "list", description = "List the local users, and who is logged in through LDAP or OpenID Connect.")
    static final class ListAll extends BaseCommand {
        @Override
        public Integer call() {
            context.answer(context.client().get(BASE, UserList.class), list -> {
                Table table = Table.of("NAME", "ROLE", "SOURCE", "LAST LOGIN", "GROUPS AND GRANTS");
                for (UserInfo user : list.users())
                    table.row(
                            user.name(),
                            user.role(),
                            Objects.requireNonNullElse(user.source(), "local"),
                            user.lastLogin() == null ? "never" : TimeFormatter.show(user.lastLogin()),
                            GroupCommands.describe(user.groups(), user.grants(), orEmpty(user.keys())));
                return context.show(table);
            });
            return 0;
        }
    }

    @Command(description = "Replace a user's role, grants and groups, effective immediately.")
    static final class Update extends BaseCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The user's name.")
        String name = "";

        @Mixin
        AccessOptions options = new AccessOptions();

        @Override
        public Integer call() {
            JsonNode done = context.client().call(ApiRequest.json("PUT", BASE.resolve(name), options.toRequest()));
            context.answer(done, () -> name + " has " + options.describe());
            return 0;
        }
    }

    @Command(
            description =
                    "Delete a local user, and end the user's logins. To end the person's tokens too, use user revoke.")
    static final class Delete extends BaseCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The user's name.")
        String name = "";

        @Override
        public Integer call() {
            JsonNode done = context.client().call(ApiRequest.of("DELETE", BASE.resolve(name)));
            context.answer(done, () -> "deleted user " + name);
            return 0;
        }
    }

    @Command(
            description = {
                "End all access of a person who leaves: the local user, and every login and token with this name.",
                "Then lists the other tokens that the person created, and exits with code 1 until each is kept or revoked."
            })
    static final class Revoke extends BaseCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The person's name.")
        String name = "";

        @Option(names = "--revoke-tokens", description = "Revoke those tokens too, except the one that you are using.")
        boolean revokesTokens;

        @Override
        public Integer call() {
            ApiPath path = BASE.resolve(name, "access");
            var response = context.client()
                    .call(
                            ApiRequest.of("DELETE", revokesTokens ? path.query("revokeTokens", "true") : path),
                            RevokedAccess.class);
            context.answer(response, this::describe);
            return orEmpty(response.body().undecided()).isEmpty() ? 0 : 1;
        }

        private String describe(RevokedAccess revoked) {
            List<String> lines = new ArrayList<>();
            if (revoked.localUser()) lines.add("deleted user " + name);
            for (TokenInfo each : revoked.tokens())
                lines.add("revoked " + (each.login() == null ? "token" : each.login() + " login") + " " + each.id()
                        + " " + each.name() + " (" + each.role() + ")");
            if (revoked.tokens().stream()
                    .anyMatch(each -> each.login() != null && !each.login().equals("local")))
                lines.add(name + " can log in again until the directory or provider refuses it.");
            if (lines.isEmpty()) lines.add(name + " has no user, login or token.");
            Table undecided = Table.of("ID", "NAME", "ROLE", "GROUPS AND GRANTS");
            for (TokenInfo each : orEmpty(revoked.undecided()))
                undecided.row(
                        each.id(),
                        each.name(),
                        each.role(),
                        GroupCommands.describe(orEmpty(each.groups()), orEmpty(each.grants()), orEmpty(each.keys())));
            if (!orEmpty(revoked.undecided()).isEmpty())
                lines.add(
                        "These tokens are still valid, and " + name + " may have them:\n" + context.show(undecided)
                                + "For each, run attune token keep ID or attune token revoke ID. To revoke them all, add --revoke-tokens.");
            return String.join("\n", lines);
        }
    }
}
