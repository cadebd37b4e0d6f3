package dev.attune.services.auth.holders;

import dev.attune.access.Grant;
import dev.attune.model.kv.KeyRange;
import dev.attune.services.auth.Scope;
import dev.attune.services.auth.TokenRecord;
import dev.attune.services.base.keyspace.StoreView;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds the valid tokens that have a certain grant, directly or through a group. Logins do not count. Checks no permissions. Blocks. */
public final class CoveringTokens {
    private CoveringTokens() {}

    /** Returns those that were created up to a revision. */
    public static List<TokenRecord> list(StoreView view, Predicate<Grant> selects, long revision, long nowMillis) {
        Set<String> groups = view.range(Scope.allGroups()).stream()
                .filter(each -> Scope.decode(each.value()).grants().stream().anyMatch(selects))
                .map(each -> Scope.groupOf(each.key()))
                .collect(Collectors.toSet());
        return view.range(KeyRange.prefix(TokenRecord.folder())).stream()
                .filter(each -> each.createRevision() <= revision)
                .map(each -> TokenRecord.of(each.key(), each.value()))
                .filter(token -> !token.isOfLogin() && !token.isExpired(nowMillis))
                .filter(token -> token.scope().grants().stream().anyMatch(selects)
                        || token.scope().groups().stream().anyMatch(groups::contains))
                .toList();
    }
}
