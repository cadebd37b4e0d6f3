package dev.attune.services.auth;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Issues the logins of every {@link LoginSource}. A login is a token that expires after twelve hours, so it is listed, revoked and
 * audited like any other. Thread-safe; blocks.
 */
public final class LoginService {
    private static final Duration VALID = Duration.ofHours(12);
    private static final int PER_PERSON_MAX = 20;
    // A transaction is limited to 128 operations, and deleting a token takes three.
    private static final int REMOVED_AT_ONCE_MAX = 30;

    private final KeyspaceClient reads;
    private final Audit audit;
    private final Clock clock;
    private final SecureRandom random = new SecureRandom();

    public LoginService(KeyspaceClient reads, Audit audit, Clock clock) {
        this.reads = reads;
        this.audit = audit;
        this.clock = clock;
    }

    /**
     * A person whom an identity provider or a directory has authenticated.
     *
     * @param role {@link Role#SCOPED} for a person who has only the permissions of the groups
     * @param groups the external groups; those that also exist in Attune count
     */
    public record Person(String name, Role role, Set<String> groups, LoginSource source) {
        private static final Pattern NAME = Pattern.compile("[^\\p{C}]{1,128}");

        public Person {
            groups = Set.copyOf(groups);
        }

        /** Returns whether a name from an external source can be stored and shown. */
        public static boolean isUsableName(String name) {
            return NAME.matcher(name).matches();
        }
    }

    /** A login that becomes valid when its writes are committed. */
    record Planned(TokenService.Created token, List<Operation> writes) {}

    /** Issues a login, and gives the person's earlier logins the same permissions. Refuses a person without any. */
    public TokenService.Created logIn(Person person) {
        List<String> groups = findGroups(person);
        update(person, groups);
        if (person.role() == Role.SCOPED && groups.isEmpty())
            throw new AttuneException(
                    ErrorCode.PERMISSION_DENIED,
                    person.name() + " is in no group that has rights here (the provider names: "
                            + new TreeSet<>(person.groups())
                            + "). An administrator gives them: attune group put NAME --grant …");
        if (groups.size() > Scope.GROUPS_MAX)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE,
                    person.name() + " is in " + groups.size() + " groups that have rights here (expected: <= "
                            + Scope.GROUPS_MAX + ")");
        Planned login = plan(person.name(), person.role(), new Scope(List.of(), groups), person.source());
        // An administrator must be able to log in to revoke tokens.
        reads.runWithoutListLimit(new Operation.Txn(List.of(), login.writes(), List.of()));
        return login.token();
    }

    /** Returns the names of Attune's groups. */
    public List<String> listGroups() {
        Operation.Range names = Operation.Range.of(Scope.allGroups()).withView(Operation.View.KEYS_ONLY);
        return reads.found(names, ReadLevel.LINEARIZABLE).keyValues().stream()
                .map(each -> Scope.groupOf(each.key()))
                .toList();
    }

    private List<String> findGroups(Person person) {
        return listGroups().stream().filter(person.groups()::contains).toList();
    }

    /** Returns the names that have an active login from a source. */
    public Set<String> listNames(LoginSource source) {
        return logins("").stream()
                .filter(each -> each.source() == source && !each.isExpired(clock.millis()))
                .map(TokenRecord::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Gives a person's active logins the permissions that their source reports now. Without any, the logins end. */
    public void update(Person person) {
        update(person, findGroups(person));
    }

    private void update(Person person, List<String> groups) {
        boolean ends = (person.role() == Role.SCOPED && groups.isEmpty()) || groups.size() > Scope.GROUPS_MAX;
        String author = "login:" + person.source().word();
        for (TokenRecord login : listActive(person.name(), person.source())) {
            List<Operation> writes = new ArrayList<>();
            String target = login.id() + " " + login.name();
            if (ends) {
                writes.addAll(end(login));
                writes.add(audit.record(author, "token.revoke", target, "no longer has access"));
            } else {
                TokenRecord updated = login.withAccess(person.role(), new Scope(List.of(), groups));
                if (updated.equals(login)) continue;
                writes.add(Operation.Put.of(login.key(), updated.value()));
                writes.add(audit.record(
                        author,
                        "token.update",
                        target,
                        AccessDetails.appendBefore(
                                person.role().word() + " " + groups,
                                login.role().word() + " " + login.scope().groups())));
            }
            reads.runWithoutListLimit(new Operation.Txn(List.of(Compare.exists(login.key())), writes, List.of()));
        }
    }

    Planned plan(String name, Role role, Scope scope, LoginSource source) {
        long now = clock.millis();
        String token = TokenService.generate(random);
        TokenRecord created =
                new TokenRecord(TokenRecord.hashOf(token), name, role, now, now + VALID.toMillis(), scope, source);
        List<Operation> writes = new ArrayList<>();
        findSurplus(logins(""), name, now).forEach(each -> writes.addAll(end(each)));
        writes.add(Operation.Put.of(created.key(), created.value()));
        writes.add(audit.record(name, "login", created.id(), role.word() + " " + scope.groups() + " " + source.word()));
        return new Planned(new TokenService.Created(token, created), writes);
    }

    List<TokenRecord> listActive(String name, LoginSource source) {
        return logins("").stream()
                .filter(each -> each.source() == source && each.name().equals(name) && !each.isExpired(clock.millis()))
                .toList();
    }

    /** Returns the login that the caller uses, directly or through a browser session. */
    Optional<TokenRecord> find(Principal caller) {
        String id = BrowserSessions.tokenIdOf(caller);
        return logins(id).stream().filter(each -> each.id().equals(id)).findFirst();
    }

    /** Returns how the caller has logged in. */
    public LoginSource findSource(Principal caller) {
        caller.require(Permission.KNOWN);
        return find(caller).map(TokenRecord::source).orElse(LoginSource.NONE);
    }

    /** Returns the logins to delete: this person's oldest ones beyond the limit, and everybody's expired ones. */
    private static List<TokenRecord> findSurplus(List<TokenRecord> logins, String name, long now) {
        Stream<TokenRecord> oldest = logins.stream()
                .filter(each -> each.name().equals(name) && !each.isExpired(now))
                .sorted(Comparator.comparingLong(TokenRecord::createdMillis).reversed())
                .skip(PER_PERSON_MAX - 1);
        return Stream.concat(oldest, logins.stream().filter(each -> each.isExpired(now)))
                .limit(REMOVED_AT_ONCE_MAX)
                .toList();
    }

    /** Ends the login whose token the caller holds. */
    public void logOut(Principal caller) {
        caller.require(Permission.KNOWN);
        List<TokenRecord> found = logins(caller.tokenId());
        TokenRecord own = found.stream()
                .filter(each -> each.id().equals(caller.tokenId()))
                .findFirst()
                .orElseThrow(() -> new AttuneException(ErrorCode.NOT_FOUND, "This token is not that of a login."));
        List<Operation> writes = new ArrayList<>(end(own));
        writes.add(audit.record(caller.name(), "logout", own.id(), ""));
        reads.run(new Operation.Txn(List.of(), writes, List.of()));
    }

    private List<TokenRecord> logins(String idPrefix) {
        return reads.range(KeyRange.prefix(TokenRecord.keyOfHash(idPrefix)), ReadLevel.LINEARIZABLE).stream()
                .map(each -> TokenRecord.of(each.key(), each.value()))
                .filter(TokenRecord::isOfLogin)
                .toList();
    }

    static List<Operation> end(TokenRecord login) {
        List<Operation> writes = new ArrayList<>(BrowserSessions.endOf(login.id()));
        writes.add(Operation.Delete.of(login.key()));
        return writes;
    }
}
