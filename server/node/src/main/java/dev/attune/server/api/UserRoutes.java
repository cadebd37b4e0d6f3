package dev.attune.server.api;

import static dev.attune.api.ApiValues.orEmpty;
import static dev.attune.api.ApiValues.time;
import static dev.attune.api.ApiValues.timeOrNull;

import dev.attune.access.Permission;
import dev.attune.access.Role;
import dev.attune.api.access.AccessRequest;
import dev.attune.api.access.PasswordResetRequest;
import dev.attune.api.access.RevokedAccess;
import dev.attune.api.access.UserInfo;
import dev.attune.api.access.UserList;
import dev.attune.api.access.UserPassword;
import dev.attune.api.access.UserRequest;
import dev.attune.api.warnings.WarningCode;
import dev.attune.http.ApiHeader;
import dev.attune.http.Preconditions;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.RequestWarnings;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.http.memory.MappedList;
import dev.attune.services.auth.PasswordRules;
import dev.attune.services.auth.PeopleService;
import dev.attune.services.auth.Scope;
import dev.attune.services.auth.TokenRecord;
import dev.attune.services.auth.UserService;
import dev.attune.services.auth.departures.DepartureService;
import java.util.List;
import java.util.Optional;

/** The routes by which administrators manage people. A generated password appears in one response only. */
public final class UserRoutes implements Routes {
    private static final String PATH = "/api/v1/users";

    private final UserService users;
    private final PeopleService people;
    private final DepartureService departures;

    public UserRoutes(UserService users, PeopleService people, DepartureService departures) {
        this.departures = departures;
        this.people = people;
        this.users = users;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.get(PATH, Permission.ADMIN, "userList", this::list)
                .returns(200, UserList.class)
                .summary("Lists the local users, and the other people who are logged in."));
        table.add(Route.post(PATH, Permission.ADMIN, "userCreate", this::create)
                .accepts(UserRequest.class)
                .returns(201, UserPassword.class)
                .headers(ApiHeader.WARNING)
                .summary("Creates a local user."));
        table.add(Preconditions.declareOn(Route.put(PATH + "/{user}", Permission.ADMIN, "userUpdate", this::update))
                .accepts(AccessRequest.class)
                .returns(204)
                .summary("Replaces the role and the grants of a user, also in current logins."));
        table.add(Preconditions.declareOn(Route.delete(PATH + "/{user}", Permission.ADMIN, "userDelete", this::delete))
                .returns(204)
                .headers(ApiHeader.WARNING)
                .summary("Deletes a user and ends the user's logins."));
        table.add(
                Route.delete(PATH + "/{user}/access", Permission.ADMIN, "userRevoke", this::revoke)
                        .query(
                                "revokeTokens",
                                "true to also revoke the tokens that the person created, except the caller's")
                        .returns(200, RevokedAccess.class)
                        .headers(ApiHeader.WARNING)
                        .summary(
                                "Deletes the local user, revokes every login and token with this name, and lists the tokens that it created."));
        table.add(Route.post("/api/v1/tokens/{id}/keep", Permission.ADMIN, "tokenKeep", this::keep)
                .returns(204)
                .summary("Keeps a token of a removed person. The caller becomes its owner."));
        table.add(Route.put(PATH + "/{user}/password", Permission.ADMIN, "userResetPassword", this::resetPassword)
                .accepts(PasswordResetRequest.class)
                .returns(200, UserPassword.class)
                .headers(ApiHeader.WARNING)
                .summary("Replaces the password of a user and ends the user's logins."));
    }

    private Reply list(Request request) {
        return Reply.json(200, new UserList(MappedList.of(people.list(request.principal()), UserRoutes::toInfo)));
    }

    private Reply create(Request request) {
        UserRequest body = request.json(UserRequest.class);
        String name = orEmpty(body.name());
        Scope scope = ScopeJson.toScope(body.grants(), body.keys(), body.groups());
        Optional<String> chosen = Optional.ofNullable(body.password());
        String password = users.create(request.principal(), name, Role.parse(orEmpty(body.role())), scope, chosen);
        return toReply(201, name, chosen, password);
    }

    private Reply update(Request request) {
        AccessRequest body = request.json(AccessRequest.class);
        Scope scope = ScopeJson.toScope(body.grants(), body.keys(), body.groups());
        Role role = Role.parse(orEmpty(body.role()));
        // Afterwards, a failure to list them would hide that the update has succeeded.
        List<TokenRecord> held = people.listHeld(request.principal(), request.path("user"));
        users.update(request.principal(), request.path("user"), role, scope);
        for (TokenRecord each : held)
            if (!each.isOfLogin()
                    && role != Role.ADMIN
                    && (each.role() != role || !each.scope().equals(scope)))
                RequestWarnings.add(
                        WarningCode.ACCESS_REMAINS,
                        "The token " + each.name() + " keeps its own permissions. To change them: attune token update "
                                + each.id());
        return Reply.empty(204);
    }

    private Reply delete(Request request) {
        String name = request.path("user");
        users.delete(request.principal(), name);
        int left = people.listHeld(request.principal(), name).size();
        if (left > 0)
            RequestWarnings.addNote(
                    "tokens with this name that are still valid: " + left + ". Revoke them: attune user revoke NAME");
        else if (!departures.recordDeletion(request.principal(), name).isEmpty())
            RequestWarnings.add(
                    WarningCode.ACCESS_REMAINS,
                    "Tokens that " + name + " created are still valid. Keep or revoke them: attune user revoke "
                            + name);
        return Reply.empty(204);
    }

    private Reply revoke(Request request) {
        DepartureService.Departure done =
                departures.revoke(request.principal(), request.path("user"), request.queryFlag("revokeTokens"));
        return Reply.json(
                200,
                new RevokedAccess(
                        done.localUser(),
                        MappedList.of(done.revoked(), TokenRoutes::toInfo),
                        MappedList.of(done.undecided(), TokenRoutes::toInfo)));
    }

    private Reply keep(Request request) {
        departures.keep(request.principal(), request.path("id"));
        return Reply.empty(204);
    }

    private Reply resetPassword(Request request) {
        String name = request.path("user");
        Optional<String> chosen =
                Optional.ofNullable(request.json(PasswordResetRequest.class).password());
        String password = users.resetPassword(request.principal(), name, chosen);
        return toReply(200, name, chosen, password);
    }

    private static Reply toReply(int status, String name, Optional<String> chosen, String password) {
        chosen.flatMap(each -> PasswordRules.findWeakness(name, each)).ifPresent(RequestWarnings::addNote);
        return Reply.json(status, new UserPassword(name, chosen.isPresent() ? null : password));
    }

    private static UserInfo toInfo(UserService.User user) {
        return new UserInfo(
                user.name(),
                user.role().word(),
                time(user.createdMillis()),
                timeOrNull(user.lastLoginMillis()),
                ScopeJson.toKeyGrantInfos(user.scope().keys()),
                ScopeJson.toGrantInfos(user.scope().grants()),
                user.scope().groups(),
                user.source().word(),
                user.scope().tagWith(user.role()));
    }
}
