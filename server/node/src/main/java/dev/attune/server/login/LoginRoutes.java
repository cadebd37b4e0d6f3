package dev.attune.server.login;

import static dev.attune.api.ApiValues.orEmpty;
import static dev.attune.api.ApiValues.time;

import dev.attune.access.Permission;
import dev.attune.api.access.LoginProvider;
import dev.attune.api.access.LoginRequest;
import dev.attune.api.access.LoginResponse;
import dev.attune.api.access.LoginStart;
import dev.attune.api.access.PasswordChangeRequest;
import dev.attune.api.access.PasswordLoginRequest;
import dev.attune.http.ApiHeader;
import dev.attune.http.Json;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.RequestWarnings;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.auth.LoginService;
import dev.attune.services.auth.PasswordRules;
import dev.attune.services.auth.TokenRecord;
import dev.attune.services.auth.TokenService;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import java.util.function.Supplier;

/** The routes by which the console and the command line log people in and out. */
public final class LoginRoutes implements Routes {
    private static final String PATH = "/api/v1/login";
    private static final int BODY_BYTES_MAX = 16 << 10;

    private final LoginService logins;
    private final PasswordLogins passwords;
    private final Supplier<Optional<IdentityProvider>> provider;

    public LoginRoutes(LoginService logins, PasswordLogins passwords, Supplier<Optional<IdentityProvider>> provider) {
        this.logins = logins;
        this.passwords = passwords;
        this.provider = provider;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.get(PATH, Permission.PUBLIC, "loginProvider", this::show)
                .returns(200, LoginProvider.class)
                .summary("Returns the ways in which people can log in."));
        table.add(Route.get(PATH + "/begin", Permission.PUBLIC, "loginBegin", this::begin)
                .query("redirectUri", "where the provider sends the person afterwards")
                .returns(200, LoginStart.class)
                .summary("Where to send a person, and the state and verifier to keep meanwhile"));
        table.add(Route.post(PATH, Permission.PUBLIC, "logIn", this::logIn)
                .body(BODY_BYTES_MAX)
                .accepts(LoginRequest.class)
                .returns(201, LoginResponse.class)
                .summary("Exchanges the provider's code for a token that is valid for 12 hours."));
        table.add(Route.post(PATH + "/password", Permission.PUBLIC, "logInWithPassword", this::logInWithPassword)
                .body(BODY_BYTES_MAX)
                .accepts(PasswordLoginRequest.class)
                .returns(201, LoginResponse.class)
                .summary("Exchanges the password of a local or LDAP user for a token that is valid for 12 hours."));
        table.add(Route.put(PATH + "/password", Permission.KNOWN, "changePassword", this::changePassword)
                .body(BODY_BYTES_MAX)
                .accepts(PasswordChangeRequest.class)
                .returns(204)
                .headers(ApiHeader.WARNING)
                .summary("Changes the password of the local user who calls, and ends the user's other logins."));
        table.add(Route.delete(PATH, Permission.KNOWN, "logOut", this::logOut)
                .returns(204)
                .summary("Ends the login whose token is sent"));
    }

    private Reply show(Request request) {
        String name = provider.get().map(IdentityProvider::name).orElse(null);
        return Reply.json(200, new LoginProvider(name, passwords.isAvailable()));
    }

    private Reply begin(Request request) {
        return Reply.json(
                200, provider().begin(address(request.query("redirectUri").orElse(""))));
    }

    private Reply logIn(Request request) {
        LoginRequest body = Json.readLeniently(Json.tree(request.body()), LoginRequest.class);
        LoginService.Person person =
                provider().finish(address(orEmpty(body.redirectUri())), orEmpty(body.code()), orEmpty(body.verifier()));
        return toReply(logins.logIn(person));
    }

    private Reply logInWithPassword(Request request) {
        PasswordLoginRequest body = Json.readLeniently(Json.tree(request.body()), PasswordLoginRequest.class);
        if (body.name() == null || body.password() == null)
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "name, password: missing (expected: both)");
        return toReply(passwords.logIn(body.name(), body.password(), request.address()));
    }

    private Reply changePassword(Request request) {
        PasswordChangeRequest body = Json.readLeniently(Json.tree(request.body()), PasswordChangeRequest.class);
        String password = orEmpty(body.password());
        passwords.changePassword(request.principal(), orEmpty(body.current()), password, request.address());
        PasswordRules.findWeakness(request.principal().name(), password).ifPresent(RequestWarnings::addNote);
        return Reply.empty(204);
    }

    private static Reply toReply(TokenService.Created login) {
        TokenRecord record = login.record();
        return Reply.json(
                201,
                new LoginResponse(record.name(), record.role().word(), time(record.expiresMillis()), login.token()));
    }

    private Reply logOut(Request request) {
        logins.logOut(request.principal());
        return Reply.empty(204);
    }

    private IdentityProvider provider() {
        return provider.get()
                .orElseThrow(
                        () -> new AttuneException(
                                ErrorCode.FAILED_PRECONDITION,
                                "This node has no identity provider. Log in with a password (attune login NAME), use a token, or start the nodes with --oidc-issuer."));
    }

    private static URI address(String text) {
        try {
            URI address = new URI(text);
            if (ProviderOptions.isProtected(address)
                    && address.getRawQuery() == null
                    && address.getRawFragment() == null) return address;
        } catch (URISyntaxException e) {
            // Reported below.
        }
        throw new AttuneException(
                ErrorCode.INVALID_ARGUMENT,
                "redirectUri: not usable (expected: https://…, or http:// on localhost; without a query)");
    }
}
