package dev.attune.services.auth;

import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Deletes tokens and logins some time after they have expired. The leader runs this. Blocks. */
public final class ExpiredTokens {
    /** Until then, the token's holder is told that it has expired, and administrators still see it. */
    public static final Duration RETENTION = Duration.ofDays(30);

    private final KeyspaceClient store;
    private final Audit audit;

    public ExpiredTokens(KeyspaceClient store, Audit audit) {
        this.store = store;
        this.audit = audit;
    }

    /** Deletes those whose retention is over, with their sessions and signing keys. */
    public void delete() {
        long beforeMillis = audit.millis() - RETENTION.toMillis();
        List<TokenRecord> due = new ArrayList<>();
        store.each(KeyRange.prefix(TokenRecord.folder()), Integer.MAX_VALUE, ReadLevel.LINEARIZABLE, stored -> {
            TokenRecord token = TokenRecord.of(stored.key(), stored.value());
            if (token.isExpired(beforeMillis)) due.add(token);
        });
        for (TokenRecord each : due) {
            List<Operation> writes = new ArrayList<>(TokenService.planDeletion(each));
            writes.add(audit.record("retention", "token.remove", each.id() + " " + each.name(), "expired"));
            store.run(new Operation.Txn(List.of(), writes, List.of()));
        }
    }
}
