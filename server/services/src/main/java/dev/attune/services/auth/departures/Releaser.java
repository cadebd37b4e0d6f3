package dev.attune.services.auth.departures;

import dev.attune.access.FilePermissions;
import dev.attune.access.Grant;
import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.config.record.Records;
import dev.attune.model.CallerNames;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.auth.BrowserSessions;
import dev.attune.services.auth.ExpiredTokens;
import dev.attune.services.auth.LoginSource;
import dev.attune.services.auth.Scope;
import dev.attune.services.auth.TokenRecord;
import dev.attune.services.auth.TokenService;
import dev.attune.services.auth.TrustRule;
import dev.attune.services.auth.TrustRuleExpander;
import dev.attune.services.auth.TrustService;
import dev.attune.services.auth.UserRecord;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The caller on whose permission a change is released later. It stays valid if its token only expires or is rotated, or if a person logs
 * out. Its methods block.
 *
 * @param tokenId empty for a workload
 * @param scope the permissions of the token at the request
 * @param rules the trust rules that admitted a workload
 * @param revision the store's revision at the request; a later removal of the name ends it, whoever gets that name afterwards
 */
public record Releaser(
        String name,
        String tokenId,
        LoginSource source,
        Role role,
        Scope scope,
        List<String> rules,
        long expiresMillis,
        long requestMillis,
        long revision) {
    /** Returns null for a caller whose permissions are not stored. */
    public static @Nullable Releaser of(KeyspaceClient store, Principal caller, long nowMillis) {
        String id = BrowserSessions.tokenIdOf(caller);
        List<String> rules = caller.groups().stream()
                .filter(each -> each.startsWith(TrustService.RULES))
                .toList();
        if (rules.isEmpty() && !TokenService.isId(id)) return null;
        long revision = store.readRevision(ReadLevel.LINEARIZABLE);
        Optional<TokenRecord> token = TokenRecord.find(store, id, ReadLevel.STALE);
        return new Releaser(
                caller.name(),
                rules.isEmpty() ? id : "",
                token.map(TokenRecord::source).orElse(LoginSource.NONE),
                caller.role().orElseThrow(),
                token.map(TokenRecord::scope).orElse(Scope.NONE),
                rules,
                token.map(TokenRecord::expiresMillis).orElse(0L),
                nowMillis,
                revision);
    }

    /** Returns the permissions that this caller has now. Those of a workload are complete only for the given files. */
    public FilePermissions readPermissions(KeyspaceClient store, List<Coordinate> files, long nowMillis) {
        if (store.one(DepartureService.key(name), ReadLevel.LINEARIZABLE)
                .filter(each -> each.modRevision() > revision)
                .isPresent()) return FilePermissions.NONE;
        Map<String, Scope> stored = new HashMap<>();
        for (KeyValue each : store.range(Scope.allGroups(), ReadLevel.STALE))
            stored.put(Scope.groupOf(each.key()), Scope.decode(each.value()));
        List<Grant> grants = new ArrayList<>();
        visitAccess(store, files, stored.keySet(), nowMillis, (current, access) -> {
            grants.addAll(FilePermissions.of(current).grants());
            grants.addAll(access.grants());
            access.groups()
                    .forEach(each ->
                            grants.addAll(stored.getOrDefault(each, Scope.NONE).grants()));
        });
        return new FilePermissions(grants);
    }

    private void visitAccess(
            KeyspaceClient store,
            List<Coordinate> files,
            Set<String> allGroups,
            long nowMillis,
            BiConsumer<Role, Scope> visitor) {
        if (tokenId.isEmpty()) {
            for (KeyValue each : store.range(TrustService.allRules(), ReadLevel.STALE))
                if (rules.contains(TrustService.RULES + TrustService.nameOf(each.key())))
                    new TrustRuleExpander(Records.read(each.value(), TrustRule.class), allGroups)
                            .expand(files)
                            .values()
                            .forEach(access -> visitor.accept(Role.SCOPED, access));
        } else if (source == LoginSource.LOCAL) {
            store.one(UserRecord.key(name), ReadLevel.STALE)
                    .map(each -> UserRecord.decode(each.value()))
                    .ifPresent(user -> visitor.accept(user.role(), user.scope()));
        } else {
            List<TokenRecord> held = listTokens(store);
            held.forEach(each -> visitor.accept(each.role(), each.scope()));
            // Nothing remains of a login that has ended, or of a token long after its expiry.
            boolean lapsed = source != LoginSource.NONE
                    || (expiresMillis > 0 && nowMillis > expiresMillis + ExpiredTokens.RETENTION.toMillis());
            if (held.isEmpty() && lapsed) visitor.accept(role, scope);
        }
    }

    /** Returns the caller's token, or else those of the same name, one of which has replaced it. */
    private List<TokenRecord> listTokens(KeyspaceClient store) {
        Optional<TokenRecord> own = TokenRecord.find(store, tokenId, ReadLevel.STALE);
        if (own.isPresent()) return List.of(own.get());
        return store.range(KeyRange.prefix(TokenRecord.folder()), ReadLevel.STALE).stream()
                .map(each -> TokenRecord.of(each.key(), each.value()))
                .filter(each -> each.source() == source && CallerNames.isSame(each.name(), name))
                .filter(each -> !each.isExpired(requestMillis))
                .toList();
    }
}
