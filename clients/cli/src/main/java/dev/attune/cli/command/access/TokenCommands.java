package dev.attune.cli.command.access;

import static dev.attune.api.ApiValues.orEmpty;

import dev.attune.api.access.AccessRequest;
import dev.attune.api.access.CreatedToken;
import dev.attune.api.access.TokenActivity;
import dev.attune.api.access.TokenInfo;
import dev.attune.api.access.TokenList;
import dev.attune.api.access.TokenRequest;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.CommandGroup;
import dev.attune.cli.command.support.TimeFormatter;
import dev.attune.cli.output.ApiResponse;
import dev.attune.cli.output.Table;
import dev.attune.model.AttuneException;
import dev.attune.model.os.PrivatePaths;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The {@code token} commands. */
public final class TokenCommands {
    private static final ApiPath BASE = ApiPath.of("tokens");

    private TokenCommands() {}

    public static CommandLine create() {
        CommandLine token = CommandGroup.create("token", "Create, list and revoke access tokens.");
        token.addSubcommand("create", new Create());
        token.addSubcommand("list", new ListAll());
        token.addSubcommand("update", new Update());
        token.addSubcommand("revoke", new Revoke());
        token.addSubcommand("keep", new Keep());
        token.addSubcommand("recover", new TokenRecoverCommand());
        return token;
    }

    /** Returns an empty text for a login, and for a node that does not report the last use. */
    static String describe(@Nullable TokenActivity activity) {
        if (activity == null) return "";
        if (activity.lastUsed() != null) return activity.lastUsed();
        return activity.unusedSince() == null ? "unknown" : "not since " + activity.unusedSince();
    }

    @Command(
            description = {
                "Create a token, and print it once.",
                "With the verb issue-token instead of the role admin, name it APPLICATION/LABEL, and give --grant and --days."
            })
    static final class Create extends BaseCommand {
        @Parameters(
                index = "0",
                arity = "0..1",
                paramLabel = "NAME",
                description = "Who or what the token is for. Required unless you give --apollo-key.")
        @Nullable String name;

        @Mixin
        AccessOptions options = new AccessOptions();

        @Option(
                names = "--apollo-key",
                paramLabel = "[ENV/]APP",
                description =
                        "Create the access key for this application's Apollo clients in one environment (default: prod). Without --role, they may read its files and secrets.")
        @Nullable String apolloKey;

        @Option(names = "--days", paramLabel = "N", description = "The token expires after N days (default: never).")
        @Nullable Integer days;

        @Option(names = "--to", paramLabel = "FILE", description = "Write the token to this new, private file instead.")
        @Nullable Path file;

        @Override
        public Integer call() throws IOException {
            if (apolloKey == null && name == null)
                throw new IllegalArgumentException("NAME: missing (expected: who or what the token is for)");
            String called = name == null ? "apollo-" + String.valueOf(apolloKey).replace('/', '-') : name;
            if (apolloKey != null && options.role == null)
                options.grants.add((apolloKey.contains("/") ? "" : TokenRequest.APOLLO_ENVIRONMENT + "/") + apolloKey
                        + "/*:read,read-secret");
            AccessRequest access = options.toRequest();
            var body = new TokenRequest(
                    called,
                    access.role(),
                    days == null ? null : TimeUnit.DAYS.toSeconds(days),
                    access.grants(),
                    access.keys(),
                    access.groups(),
                    apolloKey);
            Path target = file == null ? null : context.workingDirectory().resolve(file);
            if (target != null) {
                // Create the file first, so that no token is issued if the file cannot be written.
                PrivatePaths.createFile(target);
            }
            ApiResponse<CreatedToken> answer;
            try {
                answer = context.client().call(ApiRequest.json("POST", BASE, body), CreatedToken.class);
            } catch (RuntimeException e) {
                if (target != null) Files.deleteIfExists(target);
                throw e;
            }
            String token = answer.body().token();
            if (target == null) {
                context.answer(answer, CreatedToken::token);
            } else {
                Files.writeString(target, token + "\n", StandardCharsets.UTF_8);
                context.terminal().say("wrote the token of " + called + " to " + file);
            }
            return 0;
        }
    }

    @Command(name = "list", description = "List the tokens that you manage, with their grants and last use.")
    static final class ListAll extends BaseCommand {
        @Override
        public Integer call() {
            var response = context.client().get(BASE, TokenList.class);
            context.answer(response, tokens -> {
                var table = Table.of(
                        "ID",
                        "NAME",
                        "ROLE",
                        "CREATED",
                        "EXPIRES",
                        "LOGIN",
                        "LAST USED",
                        "ISSUER",
                        "GROUPS AND GRANTS");
                for (var token : tokens.tokens()) {
                    table.row(
                            token.id(),
                            token.name(),
                            token.role(),
                            TimeFormatter.show(token.created()),
                            token.expires() != null ? TimeFormatter.show(token.expires()) : "",
                            token.login() != null ? token.login() : "",
                            describe(token.activity()),
                            orEmpty(token.issuer()),
                            GroupCommands.describe(
                                    orEmpty(token.groups()), orEmpty(token.grants()), orEmpty(token.keys())));
                }
                return context.show(table);
            });
            return 0;
        }
    }

    @Command(description = "Replace a token's role, grants and groups, effective immediately.")
    static final class Update extends BaseCommand {
        @Parameters(index = "0", paramLabel = "ID", description = "The ID that 'attune token list' shows.")
        String id = "";

        @Mixin
        AccessOptions options = new AccessOptions();

        @Override
        public Integer call() {
            JsonNode done = context.client().call(ApiRequest.json("PUT", BASE.resolve(id), options.toRequest()));
            context.answer(done, () -> id + " has " + options.describe());
            return 0;
        }
    }

    @Command(description = "Keep a token that a removed person created. You become its owner.")
    static final class Keep extends BaseCommand {
        @Parameters(index = "0", paramLabel = "ID", description = "The ID that 'attune user revoke' shows.")
        String id = "";

        @Override
        public Integer call() {
            context.answer(context.client().call(ApiRequest.of("POST", BASE.resolve(id, "keep"))), () -> "kept " + id);
            return 0;
        }
    }

    @Command(description = "Revoke a token, effective immediately.")
    static final class Revoke extends BaseCommand {
        @Parameters(index = "0", paramLabel = "ID", description = "The ID that 'attune token list' shows.")
        String id = "";

        @Override
        public Integer call() {
            List<TokenInfo> issued = listIssued();
            JsonNode answer = context.client().call(ApiRequest.of("DELETE", BASE.resolve(id)));
            context.answer(answer, () -> "revoked " + id);
            for (TokenInfo each : issued)
                context.terminal()
                        .say("note: " + each.issuer() + " issued the token " + each.name()
                                + ", which is still valid. To revoke it: attune token revoke " + each.id());
            return 0;
        }

        /** Returns the valid tokens that were issued under this token's name. A list that is too large must not prevent the revocation. */
        private List<TokenInfo> listIssued() {
            List<TokenInfo> all;
            try {
                all = context.client().get(BASE, TokenList.class).body().tokens();
            } catch (AttuneException e) {
                return List.of();
            }
            String name = all.stream()
                    .filter(each -> each.id().equals(id))
                    .map(TokenInfo::name)
                    .findFirst()
                    .orElse("");
            return all.stream()
                    .filter(each -> name.equals(each.issuer()) && !each.id().equals(id))
                    .filter(each -> each.expires() == null
                            || Instant.parse(each.expires()).isAfter(Instant.now()))
                    .toList();
        }
    }
}
