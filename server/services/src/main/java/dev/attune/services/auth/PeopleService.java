package dev.attune.services.auth;

import dev.attune.access.Principal;
import dev.attune.model.CallerNames;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Treats a name as one person, whether it belongs to a local user, to logins from elsewhere or to tokens. Thread-safe; blocks. */
public final class PeopleService {
    private final UserService users;
    private final TokenService tokens;
    private final Clock clock;

    public PeopleService(UserService users, TokenService tokens, Clock clock) {
        this.users = users;
        this.tokens = tokens;
        this.clock = clock;
    }

    /** What {@link #revoke} ended. */
    public record Revoked(boolean localUser, List<TokenRecord> tokens) {}

    /** Returns the local users, and the people who are logged in through LDAP or OpenID Connect, ordered by name. */
    public List<UserService.User> list(Principal caller) {
        List<UserService.User> people = new ArrayList<>(users.list(caller));
        Set<String> seen = new HashSet<>();
        listValid(caller)
                .filter(each -> each.isOfLogin() && each.source() != LoginSource.LOCAL)
                .sorted(Comparator.comparingLong(TokenRecord::createdMillis).reversed())
                .filter(each -> seen.add(each.source() + " " + each.name()))
                .forEach(each -> people.add(new UserService.User(
                        each.name(),
                        each.role(),
                        each.scope(),
                        each.createdMillis(),
                        each.createdMillis(),
                        each.source())));
        people.sort(Comparator.comparing(each -> CallerNames.fold(each.name())));
        return people;
    }

    /** Returns the valid tokens and logins with a name. */
    public List<TokenRecord> listHeld(Principal caller, String name) {
        return listValid(caller)
                .filter(each -> CallerNames.isSame(each.name(), name))
                .toList();
    }

    /** Deletes the local user and revokes every login and token with a name. After a failure, a second call ends the rest. */
    public Revoked revoke(Principal caller, String name) {
        List<TokenRecord> held = listHeld(caller, name);
        boolean local = users.exists(name);
        if (held.stream().anyMatch(TokenRecord::isAdministratorToken)
                && listValid(caller).filter(TokenRecord::isAdministratorToken).allMatch(held::contains))
            throw TokenService.lastAdministrator();
        if (local) users.delete(caller, name);
        for (TokenRecord each : listHeld(caller, name)) tokens.revoke(caller, each.id());
        return new Revoked(local, held);
    }

    /** Returns all valid tokens and logins. */
    public Stream<TokenRecord> listValid(Principal caller) {
        return tokens.list(caller).stream().filter(each -> !each.isExpired(clock.millis()));
    }
}
