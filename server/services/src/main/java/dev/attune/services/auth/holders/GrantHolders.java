package dev.attune.services.auth.holders;

import dev.attune.access.Grant;
import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.auth.Scope;
import dev.attune.services.auth.TokenRecord;
import dev.attune.services.auth.TrustRule;
import dev.attune.services.auth.TrustService;
import dev.attune.services.auth.UserRecord;
import dev.attune.services.base.keyspace.StoreView;
import java.util.function.BiConsumer;

/** Reads the grants of all tokens, users, groups and trust rules. Checks no permissions. Blocks. */
public final class GrantHolders {
    private GrantHolders() {}

    /** Passes each grant with its holder, such as {@code token deploy}. A login only repeats the grants of its user. */
    public static void forEach(StoreView view, long nowMillis, BiConsumer<String, Grant> visitor) {
        for (KeyValue each : view.range(KeyRange.prefix(TokenRecord.folder()))) {
            TokenRecord token = TokenRecord.of(each.key(), each.value());
            if (!token.isOfLogin() && !token.isExpired(nowMillis))
                token.scope().grants().forEach(grant -> visitor.accept("token " + token.name(), grant));
        }
        for (KeyValue each : view.range(UserRecord.all())) {
            UserRecord user = UserRecord.decode(each.value());
            user.scope().grants().forEach(grant -> visitor.accept("user " + user.name(), grant));
        }
        for (KeyValue each : view.range(Scope.allGroups()))
            Scope.decode(each.value())
                    .grants()
                    .forEach(grant -> visitor.accept("group " + Scope.groupOf(each.key()), grant));
        Bytes rules = SystemKeys.of(TrustService.RULES);
        for (KeyValue each : view.range(KeyRange.prefix(rules)))
            Records.read(each.value(), TrustRule.class)
                    .grants()
                    .forEach(grant ->
                            visitor.accept("trust rule " + each.key().toUtf8().substring(rules.size()), grant));
    }
}
