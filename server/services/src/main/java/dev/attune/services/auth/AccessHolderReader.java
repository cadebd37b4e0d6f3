package dev.attune.services.auth;

import dev.attune.access.FilePermissions;
import dev.attune.access.Grant;
import dev.attune.access.Role;
import dev.attune.api.access.AccessReview;
import dev.attune.api.access.TokenActivity;
import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.base.keyspace.StoreView;
import java.time.LocalDate;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads every {@link AccessHolder} for one review, one at a time, because their grants can be large. Checks no permissions. Blocks. */
public final class AccessHolderReader {
    private final StoreView view;
    private final TokenService tokens;
    private final TokenActivityLog.LastUses uses;
    private final Map<String, Bytes> groups = new TreeMap<>();
    private final Consumer<AccessHolder> visitor;

    public AccessHolderReader(StoreView view, TokenService tokens, Consumer<AccessHolder> visitor) {
        this.view = view;
        this.tokens = tokens;
        this.visitor = visitor;
        uses = tokens.activity().read();
        view.range(Scope.allGroups()).forEach(each -> groups.put(Scope.groupOf(each.key()), each.value()));
    }

    /** Returns the day since which the use of tokens is recorded. */
    public LocalDate usesRecordedSince() {
        return uses.recordedSince();
    }

    /**
     * Visits all holders.
     *
     * @param externalRoles the role of each group of LDAP or OpenID Connect
     * @param files the files whose names are tried in the placeholders of trust rules
     */
    public void visitAll(
            Map<LoginSource, Map<String, Role>> externalRoles, Collection<Coordinate> files, long nowMillis) {
        for (KeyValue each : view.range(UserRecord.all())) {
            UserRecord user = UserRecord.decode(each.value());
            visit("user", user.name(), "", user.role(), user.scope(), null);
        }
        for (KeyValue each : view.range(KeyRange.prefix(TokenRecord.folder()))) {
            TokenRecord token = TokenRecord.of(each.key(), each.value());
            if (token.isExpired(nowMillis) || token.source() == LoginSource.LOCAL) continue;
            if (token.isOfLogin())
                visit("login", token.name(), token.source().word(), token.role(), token.scope(), null);
            else visit("token", token.name(), token.id(), token.role(), token.scope(), uses.describe(token));
        }
        groups.forEach((name, stored) -> visit("group", name, "", Role.SCOPED, Scope.decode(stored), null));
        externalRoles.forEach((source, roles) ->
                roles.forEach((group, role) -> visit("external-group", group, source.word(), role, Scope.NONE, null)));
        for (KeyValue each : view.range(TrustService.allRules()))
            new TrustRuleExpander(Records.read(each.value(), TrustRule.class), groups.keySet())
                    .expand(files)
                    .forEach((claims, scope) ->
                            visit("trust-rule", TrustService.nameOf(each.key()), claims, Role.SCOPED, scope, null));
    }

    private void visit(
            String kind, String name, String detail, Role role, Scope scope, @Nullable TokenActivity activity) {
        FilePermissions all = tokens.resolve(role, scope);
        Map<AccessReview.Source, FilePermissions> parts = new LinkedHashMap<>();
        parts.put(new AccessReview.Source(role.word(), null, null), FilePermissions.of(role));
        for (Grant each : scope.grants())
            parts.put(new AccessReview.Source(null, null, each.describe()), new FilePermissions(List.of(each)));
        for (String group : scope.groups()) {
            Bytes stored = groups.get(group);
            if (stored == null) continue;
            for (Grant each : Scope.decode(stored).grants())
                parts.put(new AccessReview.Source(null, group, each.describe()), new FilePermissions(List.of(each)));
        }
        visitor.accept(new AccessHolder(kind, name, detail, all, parts, activity));
    }
}
