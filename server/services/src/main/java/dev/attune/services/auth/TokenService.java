package dev.attune.services.auth;

import dev.attune.access.FilePermissions;
import dev.attune.access.Grant;
import dev.attune.access.KeyGrant;
import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.api.access.TokenActivity;
import dev.attune.http.Authorizer;
import dev.attune.http.Preconditions;
import dev.attune.http.memory.MappedList;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.CallerNames;
import dev.attune.model.ErrorCode;
import dev.attune.model.TokenForms;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.Event;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.concurrent.Futures;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.store.WatchEvents;
import dev.attune.store.WatchMessage;
import dev.attune.store.WatchSpec;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Bearer tokens: 256 random bits, of which the store keeps only the SHA-256. Random tokens need no slow hash, because
 * there is nothing to guess.
 */
public final class TokenService implements Authorizer {
    private static final String PREFIX = "attune_";
    private static final int SECRET_CHARACTERS = 43;
    private static final Pattern ID = Pattern.compile("[0-9a-f]{16}");

    private static final Duration VALID_MIN = Duration.ofSeconds(1);
    private static final Duration VALID_MAX = Duration.ofDays(3650);

    private final Keyspace keyspace;
    private final KeyspaceClient reads;
    private final Clock clock;
    private final SecureRandom random = new SecureRandom();
    private final Audit audit;
    private final GroupService groups;
    private final GrantInterner<Grant> fileGrants = new GrantInterner<>();
    private final GrantInterner<KeyGrant> keyGrants = new GrantInterner<>();
    private final TokenRateLimiter limiter;
    private final RefusedTokens refused;
    private final TokenActivityLog activity;
    private volatile Function<String, CompletableFuture<Principal>> identityTokens = token -> unknown();

    /** Creates a service without a rate limit. */
    public TokenService(Keyspace keyspace, Clock clock) {
        this(keyspace, clock, new TokenRateLimiter(System::nanoTime), new RefusedTokens());
    }

    /** @param limiter counts each successful authentication as one request */
    public TokenService(Keyspace keyspace, Clock clock, TokenRateLimiter limiter, RefusedTokens refused) {
        this.refused = refused;
        this.limiter = limiter;
        this.keyspace = keyspace;
        this.clock = clock;
        this.audit = new Audit(clock);
        this.reads = new KeyspaceClient(keyspace);
        this.groups = new GroupService(reads, audit);
        this.activity = new TokenActivityLog(reads, clock);
    }

    public GroupService groups() {
        return groups;
    }

    public TokenActivityLog activity() {
        return activity;
    }

    /** Generates a random token, without storing it. */
    public static String generate(SecureRandom random) {
        byte[] bits = new byte[32];
        random.nextBytes(bits);
        return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(bits);
    }

    /** Whether the text has a token's form, so that a short or guessable secret is never accepted as one. */
    public static boolean isToken(String text) {
        if (!text.startsWith(PREFIX) || text.length() != PREFIX.length() + SECRET_CHARACTERS) return false;
        for (int i = PREFIX.length(); i < text.length(); i++) {
            char c = text.charAt(i);
            if (c > 'z' || !(Character.isLetterOrDigit(c) || c == '_' || c == '-')) return false;
        }
        return true;
    }

    public static boolean isId(String text) {
        return ID.matcher(text).matches();
    }

    /** Creates the record of a token that was generated elsewhere, to bootstrap a cluster. */
    public static TokenRecord record(String token, String name, Role role, long createdMillis, long expiresMillis) {
        if (!isToken(token))
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT, "token: not of the form " + PREFIX + "…43 characters");
        return new TokenRecord(
                TokenRecord.hashOf(token), name, role, createdMillis, expiresMillis, Scope.NONE, LoginSource.NONE);
    }

    @Override
    public CompletableFuture<Principal> authenticate(Optional<String> bearerToken) {
        if (bearerToken.isEmpty()) return CompletableFuture.completedFuture(Principal.ANONYMOUS);
        if (TokenForms.isJwt(bearerToken.get())) return identityTokens.apply(bearerToken.get());
        if (!isToken(bearerToken.get())) return unknown();
        return holder(KeyRange.key(TokenRecord.keyOfHash(TokenRecord.hashOf(bearerToken.get()))));
    }

    /** Returns whether a token is an administrator's and valid, without counting a use or a refusal. Blocks. */
    public boolean isAdministrator(String token) {
        Bytes key = TokenRecord.keyOfHash(TokenRecord.hashOf(token));
        return reads.one(key, ReadLevel.STALE)
                .or(() -> reads.one(key, ReadLevel.LINEARIZABLE))
                .map(each -> TokenRecord.of(each.key(), each.value()))
                .filter(each -> each.role() == Role.ADMIN && !each.isExpired(clock.millis()))
                .isPresent();
    }

    /** Sets the authenticator for bearer tokens that are JSON Web Tokens. */
    public void acceptIdentityTokens(Function<String, CompletableFuture<Principal>> authenticator) {
        identityTokens = authenticator;
    }

    /**
     * Completes with a workload's permissions, which are those of all rules that match it. Its streams end when its token expires.
     *
     * @param revision the store's revision at which the rules were read
     */
    public CompletableFuture<Principal> admit(
            VerifiedWorkload workload, Map<String, TrustRule> rulesOfIssuer, long revision) {
        Map<String, Scope> scopes = workload.match(rulesOfIssuer);
        limiter.admit(workload.id());
        List<String> sources = new ArrayList<>();
        scopes.forEach((rule, scope) -> {
            sources.add(TrustService.toGroup(rule));
            sources.addAll(scope.groups());
        });
        return groups.resolve(scopes.values())
                .thenApply(rights -> new Principal(
                        workload.name(),
                        Optional.of(Role.SCOPED),
                        workload.id(),
                        workload.expiresMillis(),
                        toPermissions(Role.SCOPED, rights),
                        sources,
                        revision,
                        keyGrants.intern(rights.keys()),
                        false));
    }

    /** Completes with the principal of the token with this id. Fails like {@link #authenticate}. */
    CompletableFuture<Principal> holder(String id) {
        return holder(KeyRange.prefix(TokenRecord.keyOfHash(id)));
    }

    private CompletableFuture<Principal> holder(KeyRange token) {
        // This node may lag behind the token's creation: only a linearizable read may say that it does not exist.
        return find(token, ReadLevel.STALE)
                .thenCompose(here -> here.isPresent()
                        ? CompletableFuture.completedFuture(here)
                        : find(token, ReadLevel.LINEARIZABLE))
                .thenCompose(found -> found.map(each -> principal(each.record(), each.revision()))
                        .orElseGet(() -> {
                            refused.recordUnknown(TokenRecord.idOfKey(token.start()), clock.millis());
                            return unknown();
                        }));
    }

    /**
     * Creates a token. Its secret is returned and never stored. Only an administrator is not bound by {@link TokenDelegation}.
     *
     * @param validFor empty for a token that does not expire
     * @param scope the permissions of a scoped token; {@link Scope#NONE} for other roles
     */
    public Created create(Principal caller, String name, Role role, Optional<Duration> validFor, Scope scope) {
        caller.require(Permission.ISSUE_TOKENS);
        requireScopeForRole(role, scope);
        boolean delegated = TokenDelegation.applies(caller, name);
        long now = clock.millis();
        long expiresMillis = validFor.map(
                        time -> now + requireValidLifetime(time).toMillis())
                .orElse(0L);
        String token = generate(random);
        TokenRecord created = new TokenRecord(
                TokenRecord.hashOf(token),
                name,
                role,
                now,
                expiresMillis,
                scope,
                LoginSource.NONE,
                delegated ? caller.name() : "");
        if (delegated) TokenDelegation.requireIssuable(reads, caller, created);
        else CallerNames.require(name);
        scope.checkGrants(reads, caller);
        List<Operation> writes = List.of(
                Operation.Put.of(created.key(), created.value()),
                Operation.Put.of(created.ownerKey(), Bytes.utf8(caller.name())),
                audit.record(
                        caller.name(), "token.create", created.id() + " " + name, AccessDetails.describe(created)));
        reads.run(new Operation.Txn(List.of(), writes, List.of()));
        return new Created(token, created);
    }

    private static void requireScopeForRole(Role role, Scope scope) {
        if ((role == Role.SCOPED) == scope.equals(Scope.NONE))
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    "grants, groups: " + (role == Role.SCOPED ? "missing" : "given")
                            + " (expected: with the role scoped, and only with it)");
    }

    private static Duration requireValidLifetime(Duration time) {
        if (time.compareTo(VALID_MIN) < 0 || time.compareTo(VALID_MAX) > 0)
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    "validSeconds: " + time.toSeconds() + " (expected: " + VALID_MIN.toSeconds() + ".."
                            + VALID_MAX.toSeconds() + ")");
        return time;
    }

    /** Returns the records of all tokens. */
    public List<TokenRecord> list(Principal caller) {
        caller.require(Permission.ADMIN);
        return listManaged(caller);
    }

    /** Returns the tokens that the caller may revoke. */
    private List<TokenRecord> listManaged(Principal caller) {
        List<KeyValue> all = reads.range(KeyRange.prefix(TokenRecord.folder()), ReadLevel.LINEARIZABLE);
        if (!caller.may(Permission.ADMIN))
            all = all.stream()
                    .filter(kv -> TokenDelegation.mayManage(caller, TokenRecord.of(kv.key(), kv.value())))
                    .toList();
        return MappedList.of(all, kv -> TokenRecord.of(kv.key(), kv.value()));
    }

    /** Returns the tokens that the caller may revoke, each with its last use, which is null for a login. */
    public <T> List<T> listWithActivity(
            Principal caller, BiFunction<TokenRecord, @Nullable TokenActivity, T> describe) {
        caller.require(Permission.ISSUE_TOKENS);
        TokenActivityLog.LastUses uses = activity.read();
        return MappedList.of(listManaged(caller), each -> describe.apply(each, uses.describe(each)));
    }

    /** Returns the permissions on files of each valid token, by its name and ID. */
    public Map<String, FilePermissions> listPermissions(Principal caller) {
        Map<String, FilePermissions> all = new TreeMap<>();
        for (TokenRecord each : list(caller))
            if (!each.isExpired(clock.millis()) && !each.isOfLogin())
                all.put(
                        each.name() + " (" + each.id() + ")",
                        Futures.await(groups.resolve(each.scope()))
                                .files()
                                .with(FilePermissions.of(each.role()).grants()));
        return all;
    }

    /** Replaces the role and the grants of a token, and closes its streams. The last administrator token keeps its role. */
    public void update(Principal caller, String id, Role role, Scope scope) {
        caller.require(Permission.ADMIN);
        scope.checkGrants(reads, caller);
        requireScopeForRole(role, scope);
        new Transactions(reads).run(view -> {
            Target target = findTarget(caller, id, role != Role.ADMIN);
            if (target.token().isOfLogin())
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        "A login has the permissions of its user. Change those: attune user update NAME --role ROLE");
            TokenRecord updated = target.token().withAccess(role, scope);
            if (updated.isDelegated()) TokenDelegation.requireValid(updated);
            String detail =
                    AccessDetails.appendBefore(AccessDetails.describe(updated), AccessDetails.describe(target.token()));
            List<Operation> writes = List.of(
                    Operation.Put.of(updated.key(), updated.value()),
                    audit.record(caller.name(), "token.update", id + " " + updated.name(), detail));
            return view.commit(target.unchanged(), writes);
        });
    }

    /** Revokes a token. The last administrator token is refused. */
    public void revoke(Principal caller, String id) {
        caller.require(Permission.ISSUE_TOKENS);
        new Transactions(reads).run(view -> {
            Target target = findTarget(caller, id, true);
            TokenRecord revoked = target.token();
            List<Operation> writes = new ArrayList<>(planDeletion(revoked));
            if (revoked.isFromFile()) writes.add(Operation.Put.of(revoked.revocationKey(), Bytes.EMPTY));
            writes.add(audit.record(caller.name(), "token.revoke", id, revoked.name()));
            if (reads.runWithoutListLimit(new Operation.Txn(target.unchanged(), writes, List.of()))
                    .succeeded()) return revoked;
            throw view.outdated();
        });
    }

    /** Returns the writes that delete a token and everything that depends on it. */
    static List<Operation> planDeletion(TokenRecord token) {
        List<Operation> writes = new ArrayList<>(LoginService.end(token));
        writes.add(Operation.Delete.of(SigningKey.key(token.id())));
        writes.add(Operation.Delete.of(TokenActivityLog.key(token.id())));
        writes.add(Operation.Delete.of(token.ownerKey()));
        writes.add(Operation.Delete.of(token.undecidedKey()));
        return writes;
    }

    /** A token that is about to change, and the conditions under which it may. */
    private record Target(TokenRecord token, List<Compare> unchanged) {}

    /** @param losesAdmin whether the token is no administrator token afterwards, so that another one must remain */
    private Target findTarget(Principal caller, String id, boolean losesAdmin) {
        if (!isId(id))
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "id: not a token id (expected: 16 of 0-9 and a-f)");
        Optional<KeyValue> found =
                reads.range(KeyRange.prefix(TokenRecord.keyOfHash(id)), ReadLevel.LINEARIZABLE).stream()
                        .findFirst()
                        .filter(each -> TokenDelegation.mayManage(caller, TokenRecord.of(each.key(), each.value())));
        if (found.isEmpty()) Preconditions.require(null);
        KeyValue stored = found.orElseThrow(() -> new AttuneException(ErrorCode.NOT_FOUND, "No token has this id."));
        TokenRecord token = TokenRecord.of(stored.key(), stored.value());
        Preconditions.require(token.scope().tagWith(token.role()));
        List<KeyValue> conditions = losesAdmin && token.isAdministratorToken()
                ? List.of(stored, findOtherAdministrator(id))
                : List.of(stored);
        return new Target(
                token,
                conditions.stream()
                        .map(each -> Compare.modRevisionIs(each.key(), each.modRevision()))
                        .toList());
    }

    private KeyValue findOtherAdministrator(String id) {
        List<KeyValue> others = new ArrayList<>();
        reads.each(KeyRange.prefix(TokenRecord.folder()), Integer.MAX_VALUE, ReadLevel.LINEARIZABLE, stored -> {
            TokenRecord token = TokenRecord.of(stored.key(), stored.value());
            if (token.isAdministratorToken() && !token.id().equals(id) && !token.isExpired(clock.millis()))
                others.add(stored);
        });
        if (others.isEmpty()) throw lastAdministrator();
        return others.get(0);
    }

    static AttuneException lastAdministrator() {
        return new AttuneException(
                ErrorCode.FAILED_PRECONDITION,
                "This is the last administrator's token; make another administrator first.");
    }

    /** Is notified when permissions are revoked or changed. Runs on a server thread and must not block. */
    public interface RightsListener {
        /** Called when a token is revoked or gets other permissions, or when a session ends. */
        void tokenRevoked(String tokenId, long revision);

        /** Called when the grants of a group change, or the group is deleted. */
        void groupChanged(String group, long revision);

        /** Called when events were missed, so any permission may have been revoked. */
        void unknown();
    }

    /** Registers a listener for all future permission changes. */
    public void onChanged(RightsListener listener) {
        watch(KeyRange.prefix(TokenRecord.folder()), true, listener, each -> {
            if (each.isDelete() || (each.previous() != null && !isSame(each)))
                listener.tokenRevoked(
                        TokenRecord.idOfKey(each.keyValue().key()),
                        each.keyValue().modRevision());
        });
        watch(
                BrowserSessions.all(),
                false,
                listener,
                each -> listener.tokenRevoked(
                        BrowserSessions.idOfKey(each.keyValue().key()),
                        each.keyValue().modRevision()));
        watch(TrustService.allRules(), true, listener, each -> {
            if (each.isDelete() || !isSame(each))
                listener.groupChanged(
                        TrustService.toGroup(TrustService.nameOf(each.keyValue().key())),
                        each.keyValue().modRevision());
        });
        watch(Scope.allGroups(), true, listener, each -> {
            if (each.isDelete() || !isSame(each))
                listener.groupChanged(
                        Scope.groupOf(each.keyValue().key()), each.keyValue().modRevision());
        });
    }

    private void watch(KeyRange range, boolean puts, RightsListener listener, Consumer<Event> then) {
        keyspace.watch(new WatchSpec(range, 0, puts, puts, true, false, 0), message -> {
            if (message instanceof WatchEvents events) events.events().forEach(then);
            if (message instanceof WatchMessage.Cancelled) {
                // Events may have been missed, so the listener must distrust all permissions.
                watch(range, puts, listener, then);
                listener.unknown();
            }
            return true;
        });
    }

    private static boolean isSame(Event put) {
        KeyValue before = put.previous();
        return before != null && before.value().equals(put.keyValue().value());
    }

    /** A token as of a revision. */
    private record Found(TokenRecord record, long revision) {}

    private CompletableFuture<Optional<Found>> find(KeyRange token, ReadLevel level) {
        return reads.async().found(Operation.Range.of(token), level).thenApply(read -> {
            if (read.keyValues().isEmpty()) return Optional.empty();
            KeyValue stored = read.keyValues().get(0);
            return Optional.of(new Found(TokenRecord.of(stored.key(), stored.value()), read.revision()));
        });
    }

    private CompletableFuture<Principal> principal(TokenRecord record, long revision) {
        if (record.isOfLogin() && record.isExpired(clock.millis()))
            return CompletableFuture.failedFuture(
                    new AttuneException(ErrorCode.UNAUTHENTICATED, "Your login has ended. Log in again: attune login"));
        if (record.isExpired(clock.millis())) {
            refused.recordExpired(record, clock.millis());
            return CompletableFuture.failedFuture(new AttuneException(
                    ErrorCode.UNAUTHENTICATED,
                    "This token expired at " + Instant.ofEpochMilli(record.expiresMillis())
                            + ". An administrator can create one that does not expire: attune token create NAME --role ROLE --to FILE."
                            + " If no administrator token is valid, restart a node, which then writes one to its data directory,"
                            + " or run this on the host of a node: attune token recover --data-dir DIR"));
        }
        String id = record.id();
        limiter.admit(id);
        if (!record.isOfLogin()) activity.mark(id);
        if (record.scope().equals(Scope.NONE) && !record.isOfLogin())
            return CompletableFuture.completedFuture(
                    new Principal(record.name(), Optional.of(record.role()), id, record.expiresMillis(), revision));
        return groups.resolve(record.scope())
                .thenApply(rights -> new Principal(
                        record.name(),
                        Optional.of(record.role()),
                        id,
                        record.expiresMillis(),
                        toPermissions(record.role(), rights),
                        record.scope().groups(),
                        revision,
                        keyGrants.intern(rights.keys()),
                        record.isOfLogin()));
    }

    /** Returns the permissions that a request with this role and scope would have. Blocks. */
    FilePermissions resolve(Role role, Scope scope) {
        return toPermissions(role, Futures.await(groups.resolve(scope)));
    }

    private FilePermissions toPermissions(Role role, GroupService.Resolved scope) {
        FilePermissions granted = scope.files().with(FilePermissions.of(role).grants());
        return new FilePermissions(fileGrants.intern(granted.grants()));
    }

    private static CompletableFuture<Principal> unknown() {
        return CompletableFuture.failedFuture(
                new AttuneException(ErrorCode.UNAUTHENTICATED, "This token is unknown or was revoked."));
    }

    /** A new token, including its secret. */
    public record Created(String token, TokenRecord record) {}
}
