package dev.attune.cli.command.access;

import dev.attune.api.access.LoginProvider;
import dev.attune.api.access.LoginRequest;
import dev.attune.api.access.LoginResponse;
import dev.attune.api.access.LoginStart;
import dev.attune.api.access.PasswordLoginRequest;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.api.Connection;
import dev.attune.cli.api.ConnectionSettings;
import dev.attune.cli.api.LoginRedirectListener;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.command.support.TimeFormatter;
import dev.attune.cli.output.ApiResponse;
import dev.attune.cli.output.CliJson;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.os.PrivatePaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code login} and {@code logout} commands. Later commands use the saved token automatically. */
public final class LoginCommands {
    private static final ApiPath BASE = ApiPath.of("login");

    private LoginCommands() {}

    private static Path file(CommandContext context) {
        return new ConnectionSettings(context.environment(), context.workingDirectory())
                .loginFile(context.connection().endpoints());
    }

    private static ApiClient client(CommandContext context, @Nullable String token) {
        Connection given = context.connection();
        return new ApiClient(new Connection(given.endpoints(), token, "", given.authority(), given.timeout()));
    }

    /** The {@code login} command. */
    @Command(
            description = {
                "Log in with a password or at your company's identity provider.",
                "With NAME, asks for the password, or reads it from standard input. Without NAME, prints a link to the"
                        + " OpenID Connect provider. You stay logged in to this cluster for 12 hours."
            })
    public static final class Login extends BaseCommand {
        @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", description = "Your local or LDAP user name.")
        @Nullable String name;

        @Option(
                names = "--port",
                paramLabel = "PORT",
                description = "The local port for the browser's redirect (default: 7419). Over ssh, forward it.")
        int port = 7419;

        @Override
        public Integer call() throws IOException {
            // Omit the token of an earlier login, which would be refused if it has expired.
            ApiClient client = client(context, null);
            ApiResponse<LoginResponse> response = logIn(client);
            LoginResponse login = response.body();
            String token = login.token();
            save(token);
            Connection later = context.connection();
            if (!token.equals(later.token()))
                context.terminal()
                        .say("Commands use the token in " + later.tokenOrigin() + " for as long as that is given.");
            context.answer(
                    response.without("token"),
                    () -> "logged in as " + login.name() + " until " + TimeFormatter.show(login.expires()));
            return 0;
        }

        private ApiResponse<LoginResponse> logIn(ApiClient client) throws IOException {
            PasswordPrompt prompt = new PasswordPrompt(context.terminal());
            if (name != null) return logInWithPassword(client, name, prompt);
            LoginProvider offered = client.get(BASE, LoginProvider.class).body();
            if (offered.provider() != null || !offered.passwords()) return logInAtProvider(client);
            if (!prompt.isInteractive())
                throw new IllegalArgumentException("NAME: missing (expected: attune login NAME)");
            return logInWithPassword(client, prompt.readName(), prompt);
        }

        private static ApiResponse<LoginResponse> logInWithPassword(
                ApiClient client, String user, PasswordPrompt prompt) throws IOException {
            var body = new PasswordLoginRequest(user, prompt.read("Password"));
            try {
                // A large directory can take longer than the usual timeout; the server limits the wait.
                return client.call(
                        ApiRequest.json("POST", BASE.resolve("password"), body).stream(), LoginResponse.class);
            } catch (AttuneException e) {
                // For a refusal by the server, the client's own message would ask for a token.
                if (e.code() != ErrorCode.UNAUTHENTICATED || !(e.getCause() instanceof AttuneException)) throw e;
                throw new AttuneException(
                        ErrorCode.UNAUTHENTICATED,
                        "Wrong name or password. An administrator can reset that of a local user:"
                                + " attune user reset-password NAME");
            }
        }

        private ApiResponse<LoginResponse> logInAtProvider(ApiClient client) throws IOException {
            try (LoginRedirectListener redirect = new LoginRedirectListener(port)) {
                LoginStart begun = client.get(
                                BASE.resolve("begin").query("redirectUri", redirect.address()), LoginStart.class)
                        .body();
                redirect.expect(begun.state());
                context.terminal().say("Open this link in your browser:");
                context.terminal().say(begun.url());
                var body = new LoginRequest(redirect.address(), redirect.code(), begun.verifier());
                return client.call(ApiRequest.json("POST", BASE, body), LoginResponse.class);
            }
        }

        private void save(String token) throws IOException {
            Path file = file(context);
            Path part = PrivatePaths.createTempFile(
                    Files.createDirectories(Objects.requireNonNull(file.getParent())), "login", ".part");
            Files.move(Files.writeString(part, token + "\n"), file, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    /** The {@code logout} command. */
    @Command(description = "Log out.")
    public static final class Logout extends BaseCommand {
        @Override
        public Integer call() throws IOException {
            Path file = file(context);
            boolean loggedIn = Files.exists(file);
            if (loggedIn) {
                try {
                    client(context, Files.readString(file).strip()).call(ApiRequest.of("DELETE", BASE));
                } catch (AttuneException e) {
                    // An expired token only needs to be deleted locally.
                    if (e.code() != ErrorCode.UNAUTHENTICATED) throw e;
                }
                Files.delete(file);
            }
            context.answer(
                    CliJson.object().put("loggedOut", loggedIn), () -> loggedIn ? "logged out" : "not logged in");
            return 0;
        }
    }
}
