package dev.attune.services.auth;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.http.Preconditions;
import dev.attune.http.memory.MappedList;
import dev.attune.model.AttuneException;
import dev.attune.model.CallerNames;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Manages local users, whose passwords Attune stores. A change of a user reaches the user's logins in the same transaction. Each login
 * rewrites the user's record, so such a change cannot miss a concurrent login. Thread-safe; blocks.
 */
public final class UserService {

    private final KeyspaceClient reads;
    private final Transactions transactions;
    private final LoginService logins;
    private final PasswordHasher hasher;
    private final Audit audit;

    public UserService(KeyspaceClient reads, LoginService logins, PasswordHasher hasher, Audit audit) {
        this.reads = reads;
        this.transactions = new Transactions(reads);
        this.logins = logins;
        this.hasher = hasher;
        this.audit = audit;
    }

    /**
     * A person who logs in, without the password.
     *
     * @param lastLoginMillis 0 before the first login
     */
    public record User(
            String name, Role role, Scope scope, long createdMillis, long lastLoginMillis, LoginSource source) {}

    /** Returns all users, ordered by name. */
    public List<User> list(Principal caller) {
        caller.require(Permission.ADMIN);
        return MappedList.of(reads.range(UserRecord.all(), ReadLevel.LINEARIZABLE), stored -> {
            UserRecord user = UserRecord.decode(stored.value());
            return new User(
                    user.name(),
                    user.role(),
                    user.scope(),
                    user.createdMillis(),
                    user.lastLoginMillis(),
                    LoginSource.LOCAL);
        });
    }

    /**
     * Creates a user and returns the password.
     *
     * @param chosen empty to generate a password
     */
    public String create(Principal caller, String name, Role role, Scope scope, Optional<String> chosen) {
        caller.require(Permission.ADMIN);
        scope.checkGrants(reads, caller);
        // The name becomes a segment of a URL path, where . and .. have a meaning.
        if (CallerNames.require(name).codePoints().noneMatch(Character::isLetterOrDigit))
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "name: only signs (expected: a letter or digit)");
        requireValidAccess(role, scope);
        String password = chosen.orElseGet(hasher::generate);
        UserRecord user = new UserRecord(name, role, scope, hashNew(name, password), audit.millis(), 0);
        List<Operation> writes =
                List.of(user.toPut(), audit.record(caller.name(), "user.create", name, AccessDetails.describe(user)));
        if (!reads.run(new Operation.Txn(List.of(Compare.absent(UserRecord.key(name))), writes, List.of()))
                .succeeded())
            throw new AttuneException(ErrorCode.ALREADY_EXISTS, "The user " + name + " already exists.");
        return password;
    }

    /** Replaces the role and the grants of a user, also in the user's current logins. */
    public void update(Principal caller, String name, Role role, Scope scope) {
        caller.require(Permission.ADMIN);
        scope.checkGrants(reads, caller);
        requireValidAccess(role, scope);
        change(name, (user, active) -> {
            List<Operation> writes = new ArrayList<>();
            writes.add(user.withAccess(role, scope).toPut());
            for (TokenRecord login : active)
                writes.add(Operation.Put.of(
                        login.key(), login.withAccess(role, scope).value()));
            writes.add(audit.record(
                    caller.name(),
                    "user.update",
                    user.name(),
                    AccessDetails.appendBefore(AccessDetails.describe(role, scope), AccessDetails.describe(user))));
            return writes;
        });
    }

    /** Deletes a user and ends the user's logins. */
    public void delete(Principal caller, String name) {
        caller.require(Permission.ADMIN);
        change(name, (user, active) -> {
            List<Operation> writes = endLogins(active, "");
            writes.add(Operation.Delete.of(UserRecord.key(name)));
            writes.add(audit.record(
                    caller.name(),
                    "user.delete",
                    user.name(),
                    AccessDetails.appendBefore(AccessDetails.NONE, AccessDetails.describe(user))));
            return writes;
        });
    }

    /**
     * Replaces the password of a user, ends the user's logins, and returns the new password.
     *
     * @param chosen empty to generate a password
     */
    public String resetPassword(Principal caller, String name, Optional<String> chosen) {
        caller.require(Permission.ADMIN);
        require(name);
        String password = chosen.orElseGet(hasher::generate);
        PasswordHasher.Hash hash = hashNew(name, password);
        change(name, (user, active) -> {
            List<Operation> writes = endLogins(active, "");
            writes.add(user.withPassword(hash).toPut());
            writes.add(audit.record(caller.name(), "user.reset-password", user.name(), ""));
            return writes;
        });
        return password;
    }

    /** Changes the caller's own password and ends the caller's other logins. Returns false if {@code current} is wrong. */
    public boolean changePassword(Principal caller, String current, String password) {
        caller.require(Permission.KNOWN);
        TokenRecord own = logins.find(caller)
                .filter(login -> login.source() == LoginSource.LOCAL)
                .orElseThrow(() -> new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        "Only a local user has a password in Attune. Log in as one: attune login NAME"));
        PasswordHasher.Hash checked =
                UserRecord.decode(require(own.name()).value()).password();
        if (!hasher.matches(current, checked)) return false;
        PasswordHasher.Hash hash = hashNew(own.name(), password);
        change(own.name(), (user, active) -> {
            requireUnchanged(user, checked);
            List<Operation> writes = endLogins(active, own.id());
            writes.add(user.withPassword(hash).toPut());
            writes.add(audit.record(caller.name(), "user.change-password", user.name(), ""));
            return writes;
        });
        return true;
    }

    /** Returns whether this node knows any user. */
    public boolean hasUsers() {
        Operation.Range first = Operation.Range.of(UserRecord.all()).withLimit(1);
        return !reads.found(first, ReadLevel.STALE).keyValues().isEmpty();
    }

    /** Returns whether a local user has this name. */
    public boolean exists(String name) {
        return find(name).isPresent();
    }

    /** Logs a user in. Returns nothing if the name or the password is wrong. */
    public Optional<TokenService.Created> logIn(String name, String password) {
        Optional<PasswordHasher.Hash> hash =
                find(name).map(stored -> UserRecord.decode(stored.value()).password());
        if (hash.isEmpty()) hasher.simulateCheck(password);
        if (hash.isEmpty() || !hasher.matches(password, hash.get())) return Optional.empty();
        return transactions.run(view -> {
            KeyValue stored = require(name);
            UserRecord user = UserRecord.decode(stored.value());
            requireUnchanged(user, hash.get());
            LoginService.Planned login = logins.plan(user.name(), user.role(), user.scope(), LoginSource.LOCAL);
            List<Operation> writes = new ArrayList<>(login.writes());
            writes.add(user.withLastLogin(audit.millis()).toPut());
            commit(view, List.of(Compare.modRevisionIs(stored.key(), stored.modRevision())), writes);
            return Optional.of(login.token());
        });
    }

    /** Commits the writes that {@code plan} returns for a user and the user's active logins. */
    private void change(String name, BiFunction<UserRecord, List<TokenRecord>, List<Operation>> plan) {
        transactions.run(view -> {
            KeyValue stored = require(name);
            UserRecord user = UserRecord.decode(stored.value());
            Preconditions.require(user.scope().tagWith(user.role()));
            List<TokenRecord> active = logins.listActive(user.name(), LoginSource.LOCAL);
            List<Compare> unchanged = new ArrayList<>();
            unchanged.add(Compare.modRevisionIs(stored.key(), stored.modRevision()));
            active.forEach(login -> unchanged.add(Compare.exists(login.key())));
            return commit(view, unchanged, plan.apply(user, active));
        });
    }

    /** Skips the list limit, because a full list must not keep an administrator from logging in or taking a permission away. */
    private long commit(StoreView view, List<Compare> conditions, List<Operation> writes) {
        KeyspaceClient.Done done = reads.runWithoutListLimit(new Operation.Txn(conditions, writes, List.of()));
        if (!done.succeeded()) throw view.outdated();
        return done.revision();
    }

    private PasswordHasher.Hash hashNew(String name, String password) {
        Optional<String> weakness = PasswordRules.findWeakness(name, password);
        if (weakness.isPresent()) throw new AttuneException(ErrorCode.INVALID_ARGUMENT, weakness.get());
        return hasher.hash(password);
    }

    private static List<Operation> endLogins(List<TokenRecord> active, String exceptId) {
        List<Operation> writes = new ArrayList<>();
        for (TokenRecord login : active) if (!login.id().equals(exceptId)) writes.addAll(LoginService.end(login));
        return writes;
    }

    private void requireValidAccess(Role role, Scope scope) {
        if (role == Role.MONITOR)
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT, "role: monitor (expected: reader, publisher, admin or scoped)");
        if (role == Role.SCOPED && scope.equals(Scope.NONE))
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT, "grants, groups: missing (expected: with the role scoped)");
        for (String group : scope.groups())
            if (reads.one(Scope.groupKey(group), ReadLevel.LINEARIZABLE).isEmpty())
                throw new AttuneException(
                        ErrorCode.NOT_FOUND, "There is no group " + group + ". List them: attune group list");
    }

    private Optional<KeyValue> find(String name) {
        return reads.one(UserRecord.key(name), ReadLevel.LINEARIZABLE);
    }

    private KeyValue require(String name) {
        Optional<KeyValue> found = find(name);
        if (found.isEmpty()) Preconditions.require(null);
        return found.orElseThrow(() -> new AttuneException(
                ErrorCode.NOT_FOUND, "There is no local user of this name. List them: attune user list"));
    }

    private static void requireUnchanged(UserRecord user, PasswordHasher.Hash checked) {
        if (!user.password().equals(checked))
            throw new AttuneException(ErrorCode.CONFLICT, "The user was modified concurrently.");
    }
}
