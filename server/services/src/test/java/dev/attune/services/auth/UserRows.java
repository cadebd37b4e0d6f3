package dev.attune.services.auth;

import dev.attune.access.Permission;
import dev.attune.access.Role;
import dev.attune.services.auth.departures.DepartureService;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The rows of {@link ServicesTest} for users and logins. */
final class UserRows {
    private UserRows() {}

    static void add(ServiceMatrix matrix, KeyspaceClient reads, TokenService tokens, Audit audit) {
        LoginService logins = new LoginService(reads, audit, Clock.systemUTC());
        matrix.row("LoginService.logOut/1", Permission.KNOWN, ServiceMatrix.run(logins::logOut));
        matrix.row("LoginService.findSource/1", Permission.KNOWN, logins::findSource);
        UserService users = new UserService(reads, logins, new PasswordHasher(1), audit);
        Permission admin = Permission.ADMIN;
        PeopleService people = new PeopleService(users, tokens, Clock.systemUTC());
        DepartureService departures = new DepartureService(reads, people, users, tokens, audit);
        matrix.row("DepartureService.revoke/3", admin, by -> departures.revoke(by, "nobody", false));
        matrix.row("DepartureService.recordDeletion/2", admin, by -> departures.recordDeletion(by, "nobody"));
        matrix.row("DepartureService.keep/2", admin, ServiceMatrix.run(by -> departures.keep(by, "0")));
        matrix.row("GroupService.listMembers/1", admin, tokens.groups()::listMembers);
        matrix.row("PeopleService.listValid/1", admin, people::listValid);
        matrix.row("PeopleService.list/1", admin, people::list);
        matrix.row("PeopleService.listHeld/2", admin, by -> people.listHeld(by, "ann"));
        matrix.row("PeopleService.revoke/2", admin, by -> people.revoke(by, "nobody"));
        matrix.row(
                "TokenService.listWithActivity/2",
                Permission.ISSUE_TOKENS,
                by -> tokens.listWithActivity(by, (token, use) -> token));
        TrustService trust = new TrustService(reads, audit, issuer -> new TrustRule.IssuerKeys("ci", "{}"));
        TrustRule rule = new TrustRule(
                new TrustRule.Issuer("ci", "", ""),
                "attune",
                Map.of("sub", "job"),
                List.of(),
                List.of(),
                List.of("team"));
        matrix.row("TrustService.list/1", admin, trust::list);
        matrix.row("TrustService.put/3", admin, ServiceMatrix.run(by -> trust.put(by, "ci", rule)));
        matrix.row("TrustService.remove/2", admin, ServiceMatrix.run(by -> trust.remove(by, "ci")));
        matrix.row("UserService.list/1", admin, users::list);
        matrix.row(
                "UserService.create/5",
                admin,
                by -> users.create(by, "ann", Role.READER, Scope.NONE, Optional.empty()));
        matrix.row(
                "UserService.update/4",
                admin,
                ServiceMatrix.run(by -> users.update(by, "ann", Role.READER, Scope.NONE)));
        matrix.row("UserService.delete/2", admin, ServiceMatrix.run(by -> users.delete(by, "ann")));
        matrix.row("UserService.resetPassword/3", admin, by -> users.resetPassword(by, "ann", Optional.empty()));
        matrix.row("UserService.changePassword/3", Permission.KNOWN, by -> users.changePassword(by, "old", "new"));
    }
}
