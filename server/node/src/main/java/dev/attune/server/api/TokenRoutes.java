package dev.attune.server.api;

import static dev.attune.api.ApiValues.orEmpty;
import static dev.attune.api.ApiValues.time;
import static dev.attune.api.ApiValues.timeOrNull;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.api.ApiValues;
import dev.attune.api.access.AccessRequest;
import dev.attune.api.access.CallerInfo;
import dev.attune.api.access.CreatedToken;
import dev.attune.api.access.GroupList;
import dev.attune.api.access.GroupRequest;
import dev.attune.api.access.TokenActivity;
import dev.attune.api.access.TokenInfo;
import dev.attune.api.access.TokenList;
import dev.attune.api.access.TokenRequest;
import dev.attune.http.ApiHeader;
import dev.attune.http.Preconditions;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.http.memory.MappedList;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Names;
import dev.attune.services.auth.AccessKeys;
import dev.attune.services.auth.LoginSource;
import dev.attune.services.auth.Scope;
import dev.attune.services.auth.TokenRecord;
import dev.attune.services.auth.TokenService;
import dev.attune.services.base.keyspace.EditedValue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Tokens: create, list, update, revoke. The text of a token appears once, in the response that creates it. */
public final class TokenRoutes implements Routes {
    private final TokenService tokens;
    private final AccessKeys keys;

    public TokenRoutes(TokenService tokens, AccessKeys keys) {
        this.tokens = tokens;
        this.keys = keys;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.post("/api/v1/tokens", Permission.ISSUE_TOKENS, "tokenCreate", this::create)
                .accepts(TokenRequest.class)
                .returns(201, CreatedToken.class)
                .summary("Creates a token. With only the verb issue-token, it must be a delegated one."));
        table.add(Route.get("/api/v1/tokens", Permission.ISSUE_TOKENS, "tokenList", this::list)
                .returns(200, TokenList.class)
                .summary("Lists the tokens that the caller may revoke, without their secrets."));
        table.add(
                Preconditions.declareOn(Route.put("/api/v1/tokens/{id}", Permission.ADMIN, "tokenUpdate", this::update))
                        .accepts(AccessRequest.class)
                        .returns(204)
                        .summary("Replaces the role and the grants of a token, and closes its streams."));
        table.add(Preconditions.declareOn(
                        Route.delete("/api/v1/tokens/{id}", Permission.ISSUE_TOKENS, "tokenRevoke", this::revoke))
                .returns(204)
                .summary("Revokes a token and closes its streams"));
        table.add(Route.get("/api/v1/groups", Permission.ADMIN, "groupList", this::groups)
                .returns(200, GroupList.class)
                .summary("Lists the groups with their grants and members."));
        table.add(Preconditions.declareOn(
                        Route.put("/api/v1/groups/{group}", Permission.ADMIN, "groupPut", this::putGroup))
                .accepts(GroupRequest.class)
                .returns(204)
                .headers(ApiHeader.REVISION)
                .summary("Replaces the grants of a group."));
        table.add(Preconditions.declareOn(
                        Route.delete("/api/v1/groups/{group}", Permission.ADMIN, "groupRemove", this::removeGroup))
                .returns(204)
                .headers(ApiHeader.REVISION, ApiHeader.WARNING)
                .summary("Removes a group and ends its memberships."));
        table.add(Route.get("/api/v1/whoami", Permission.KNOWN, "whoami", this::whoami)
                .returns(200, CallerInfo.class)
                .summary("Who this token belongs to, until when it is accepted, and what it may do to files"));
    }

    private Reply create(Request request) {
        TokenRequest wanted = request.json(TokenRequest.class);
        String name = wanted.name();
        String role = wanted.role();
        if (name == null || role == null)
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "name, role: missing (expected: both)");
        Optional<Duration> validFor = Optional.ofNullable(wanted.validSeconds()).map(Duration::ofSeconds);
        Scope scope = ScopeJson.toScope(wanted.grants(), wanted.keys(), wanted.groups());
        Supplier<TokenService.Created> create =
                () -> tokens.create(request.principal(), name, Role.parse(role), validFor, scope);
        String signing = wanted.apolloKey();
        TokenService.Created created =
                signing == null ? create.get() : createAccessKey(request.principal(), signing, create);
        return Reply.json(201, new CreatedToken(toInfo(created.record()), created.token()));
    }

    private TokenService.Created createAccessKey(
            Principal caller, String address, Supplier<TokenService.Created> create) {
        String[] parts =
                (address.contains("/") ? address : TokenRequest.APOLLO_ENVIRONMENT + "/" + address).split("/", 2);
        return keys.keep(caller, name("apolloKey", parts[0]), name("apolloKey", parts[1]), create);
    }

    private Reply groups(Request request) {
        List<Map.Entry<String, Scope>> all = tokens.groups().list(request.principal());
        Map<String, List<String>> members = tokens.groups().listMembers(request.principal());
        List<GroupList.Entry> groups = MappedList.of(
                all,
                each -> new GroupList.Entry(
                        each.getKey(),
                        ScopeJson.toKeyGrantInfos(each.getValue().keys()),
                        ScopeJson.toGrantInfos(each.getValue().grants()),
                        members.getOrDefault(each.getKey(), List.of()),
                        EditedValue.tagOf(each.getValue())));
        return Reply.json(200, new GroupList(groups));
    }

    private Reply putGroup(Request request) {
        GroupRequest body = request.json(GroupRequest.class);
        Scope scope = ScopeJson.toScope(body.grants(), body.keys(), List.of());
        long revision = tokens.groups().put(request.principal(), group(request), scope.grants(), scope.keys());
        return Reply.empty(204).revision(revision);
    }

    private Reply removeGroup(Request request) {
        long revision = tokens.groups().remove(request.principal(), group(request));
        return Reply.empty(204).revision(revision);
    }

    private static String group(Request request) {
        return name("group", request.path("group"));
    }

    static String name(String what, String name) {
        try {
            return Names.require(what, name);
        } catch (IllegalArgumentException e) {
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, String.valueOf(e.getMessage()), e);
        }
    }

    private Reply list(Request request) {

        return Reply.json(200, new TokenList(tokens.listWithActivity(request.principal(), TokenRoutes::toInfo)));
    }

    private Reply update(Request request) {
        AccessRequest body = request.json(AccessRequest.class);
        Scope scope = ScopeJson.toScope(body.grants(), body.keys(), body.groups());
        tokens.update(request.principal(), request.path("id"), Role.parse(orEmpty(body.role())), scope);
        return Reply.empty(204);
    }

    private Reply revoke(Request request) {
        tokens.revoke(request.principal(), request.path("id"));
        return Reply.empty(204);
    }

    private Reply whoami(Request request) {
        Principal caller = request.principal();
        var info = new CallerInfo(
                caller.name(),
                caller.tokenId(),
                caller.role().map(Role::word).orElse(null),
                timeOrNull(caller.expiresMillis()),
                ScopeJson.toKeyGrantInfos(caller.keyGrants()),
                ScopeJson.toGrantInfos(caller.grants()));
        return Reply.json(200, info);
    }

    static TokenInfo toInfo(TokenRecord token) {
        return toInfo(token, null);
    }

    private static TokenInfo toInfo(TokenRecord token, @Nullable TokenActivity activity) {
        Scope scope = token.scope();
        boolean scoped = !scope.equals(Scope.NONE);
        return new TokenInfo(
                token.id(),
                token.name(),
                token.role().word(),
                time(token.createdMillis()),
                timeOrNull(token.expiresMillis()),
                ScopeJson.toKeyGrantInfos(scope.keys()),
                scoped ? ScopeJson.toGrantInfos(scope.grants()) : null,
                scoped ? scope.groups() : null,
                toWord(token.source()),
                ApiValues.emptyToNull(token.issuer()),
                activity,
                scope.tagWith(token.role()));
    }

    /** Returns the API's word for the source of a login, or null for a token. */
    static @Nullable String toWord(LoginSource source) {
        return source == LoginSource.NONE ? null : source.word();
    }
}
