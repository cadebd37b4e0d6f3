package dev.attune.services.auth.departures;

import dev.attune.access.Principal;
import dev.attune.api.warnings.WarningCode;
import dev.attune.config.audit.AuditLink;
import dev.attune.config.audit.AuditRecord;
import dev.attune.http.RequestWarnings;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.CallerNames;
import dev.attune.model.ErrorCode;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.auth.BrowserSessions;
import dev.attune.services.auth.PeopleService;
import dev.attune.services.auth.TokenRecord;
import dev.attune.services.auth.TokenService;
import dev.attune.services.auth.TrustService;
import dev.attune.services.auth.UserService;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.audit.AuditTrail;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Removes a person. The tokens that they own may run services, so those stay valid, and are <em>undecided</em> until an administrator keeps
 * or revokes each. A token's owner is its creator, or whoever has kept it. Thread-safe; blocks.
 */
public final class DepartureService {
    private static final int AUDIT_PAGE = 500;

    private final KeyspaceClient store;
    private final PeopleService people;
    private final UserService users;
    private final TokenService tokens;
    private final Audit audit;

    public DepartureService(
            KeyspaceClient store, PeopleService people, UserService users, TokenService tokens, Audit audit) {
        this.store = store;
        this.people = people;
        this.users = users;
        this.tokens = tokens;
        this.audit = audit;
    }

    /** The access that has ended, and the tokens that wait for a decision. */
    public record Departure(boolean localUser, List<TokenRecord> revoked, List<TokenRecord> undecided) {}

    /** Returns the key that each removal of a person writes. */
    static Bytes key(String name) {
        return SystemKeys.of("departure/" + CallerNames.fold(name));
    }

    /**
     * Ends a person's own access, and then marks their tokens as undecided; idempotent. Fails with {@code NOT_FOUND} for an unknown name.
     *
     * @param revokesTokens whether to revoke those tokens, except the caller's own
     */
    public Departure revoke(Principal caller, String name, boolean revokesTokens) {
        return record(caller, name, people.revoke(caller, name), revokesTokens);
    }

    /** Records that a local user was deleted and holds nothing else. Returns the undecided tokens. */
    public List<TokenRecord> recordDeletion(Principal caller, String name) {
        return record(caller, name, new PeopleService.Revoked(true, List.of()), false)
                .undecided();
    }

    private Departure record(Principal caller, String name, PeopleService.Revoked own, boolean revokesTokens) {
        List<AuditRecord> creations = readCreations(caller, name);
        boolean hadAccess = own.localUser() || !own.tokens().isEmpty();
        markUndecided(caller, name, Set.of(CallerNames.fold(name)), creations);
        if (!hadAccess
                && creations.stream().noneMatch(each -> CallerNames.isSame(each.who(), name))
                && listUndecided(name).isEmpty()
                && store.one(key(name), ReadLevel.LINEARIZABLE).isEmpty())
            throw new AttuneException(
                    ErrorCode.NOT_FOUND, "No user, login or token has this name. List them: attune user list");
        write(Operation.Put.of(key(name), Bytes.EMPTY), audit.record(caller.name(), "user.revoke", name, ""));

        List<TokenRecord> revoked = new ArrayList<>(own.tokens());
        for (TokenRecord each : revokesTokens ? listUndecided(name) : List.<TokenRecord>of()) {
            if (each.id().equals(BrowserSessions.tokenIdOf(caller))) continue;
            tokens.revoke(caller, each.id());
            revoked.add(each);
        }
        Set<String> names = listAliases(caller, name, creations);
        markUndecided(caller, name, names, creations);
        warnOfOtherCreations(name, names, creations);
        return new Departure(own.localUser(), revoked, listUndecided(name));
    }

    /** Makes the caller the owner of a token, which decides an undecided one. Fails with {@code NOT_FOUND}. */
    public void keep(Principal caller, String id) {
        TokenRecord token = tokens.list(caller).stream()
                .filter(each -> each.id().equals(id) && !each.isOfLogin())
                .findFirst()
                .orElseThrow(() -> new AttuneException(ErrorCode.NOT_FOUND, "No token has this id."));
        write(
                Operation.Put.of(token.ownerKey(), Bytes.utf8(caller.name())),
                Operation.Delete.of(token.undecidedKey()),
                audit.record(caller.name(), "token.keep", id + " " + token.name(), ""));
    }

    /** Returns the audit records that create access, and the person's logins, oldest first. */
    private List<AuditRecord> readCreations(Principal caller, String name) {
        AuditTrail trail = new AuditTrail(store, audit);
        var criteria = new AuditTrail.Criteria(
                "", "token.create,user.create,trust.put,login", "", List.of(), 0, Long.MAX_VALUE);
        List<AuditRecord> found = new ArrayList<>();
        long before = 0;
        do {
            AuditTrail.Page page = trail.list(caller, criteria, before, AUDIT_PAGE);
            page.links().stream()
                    .map(AuditLink::record)
                    .filter(each -> !each.action().equals("login") || CallerNames.isSame(each.who(), name))
                    .forEach(found::add);
            before = page.before();
        } while (before > 0);
        return found.reversed();
    }

    /** Returns the person's folded name, and those of the tokens that they created and that nobody holds any more. */
    private Set<String> listAliases(Principal caller, String name, List<AuditRecord> creations) {
        Set<String> held = people.listValid(caller)
                .map(each -> CallerNames.fold(each.name()))
                .collect(Collectors.toSet());
        Set<String> names = new HashSet<>(Set.of(CallerNames.fold(name)));
        for (AuditRecord each : creations) {
            if (!each.action().equals("token.create") || !names.contains(CallerNames.fold(each.who()))) continue;
            String created =
                    CallerNames.fold(each.target().substring(each.target().indexOf(' ') + 1));
            if (!held.contains(created) && !users.exists(created)) names.add(created);
        }
        return names;
    }

    /** Earlier versions stored no owner, so the audit log tells who created their tokens. */
    private void markUndecided(Principal caller, String name, Set<String> owners, List<AuditRecord> creations) {
        Map<String, String> creators = new HashMap<>();
        for (AuditRecord each : creations)
            if (each.action().equals("token.create")) creators.put(each.target().split(" ", 2)[0], each.who());
        for (TokenRecord token : people.listValid(caller).toList()) {
            Optional<KeyValue> stored = store.one(token.ownerKey(), ReadLevel.STALE);
            String owner =
                    stored.map(each -> each.value().toUtf8()).orElse(creators.getOrDefault(token.id(), token.issuer()));
            if (token.isOfLogin() || !owners.contains(CallerNames.fold(owner))) continue;
            // A token that is kept or revoked meanwhile is decided.
            store.runWithoutListLimit(new Operation.Txn(
                    List.of(
                            Compare.exists(token.key()),
                            Compare.modRevisionIs(
                                    token.ownerKey(),
                                    stored.map(KeyValue::modRevision).orElse(0L))),
                    List.of(Operation.Put.of(token.undecidedKey(), Bytes.utf8(name))),
                    List.of()));
        }
    }

    /** Administrator tokens come last, because the only one left cannot be revoked. */
    private List<TokenRecord> listUndecided(String name) {
        return new UndecidedTokens(store)
                .list(ReadLevel.LINEARIZABLE, audit.millis()).stream()
                        .filter(each -> CallerNames.isSame(each.leaver(), name))
                        .map(UndecidedTokens.Entry::token)
                        .sorted(Comparator.comparing(TokenRecord::isAdministratorToken))
                        .toList();
    }

    /** A user belongs to somebody else, and a trust rule has no secret, so neither needs a decision. */
    private void warnOfOtherCreations(String name, Set<String> names, List<AuditRecord> creations) {
        for (AuditRecord each : creations) {
            if (!names.contains(CallerNames.fold(each.who()))) continue;
            String target = each.target();
            if (each.action().equals("user.create") && users.exists(target))
                RequestWarnings.add(
                        WarningCode.ACCESS_REMAINS,
                        name + " created the user " + target
                                + ", and may know its password. To replace it: attune user reset-password " + target);
            if (each.action().equals("trust.put")
                    && store.one(TrustService.ruleKey(target), ReadLevel.STALE).isPresent())
                RequestWarnings.add(
                        WarningCode.ACCESS_REMAINS,
                        name + " wrote the trust rule " + target + ". Check whom it admits: attune trust list");
        }
    }

    private void write(Operation... writes) {
        store.runWithoutListLimit(new Operation.Txn(List.of(), List.of(writes), List.of()));
    }
}
