package dev.attune.services.auth.departures;

import dev.attune.api.health.Finding;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.auth.TokenRecord;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.problems.OpenProblem;
import dev.attune.services.base.problems.ProblemScope;
import dev.attune.services.base.problems.ProblemSource;
import java.util.ArrayList;
import java.util.List;

/** Finds the valid tokens of removed people that nobody has kept or revoked. Thread-safe; blocks. */
public record UndecidedTokens(KeyspaceClient store) implements ProblemSource {
    record Entry(TokenRecord token, String leaver) {}

    List<Entry> list(ReadLevel level, long nowMillis) {
        List<Entry> found = new ArrayList<>();
        for (KeyValue mark : store.range(KeyRange.prefix(TokenRecord.UNDECIDED), level))
            TokenRecord.find(store, mark.key().toUtf8().substring(TokenRecord.UNDECIDED.size()), ReadLevel.STALE)
                    .filter(token -> !token.isExpired(nowMillis))
                    .ifPresent(token -> found.add(new Entry(token, mark.value().toUtf8())));
        return found;
    }

    @Override
    public List<OpenProblem> find(long nowMillis) {
        return list(ReadLevel.STALE, nowMillis).stream()
                .map(each -> new OpenProblem(
                        ProblemScope.ADMINISTRATORS,
                        Finding.problem(
                                "token-undecided",
                                each.token.id(),
                                "The token " + each.token.name() + " is still valid, and " + each.leaver
                                        + ", who was removed, may have it.",
                                "Run attune token keep " + each.token.id() + ", or attune token revoke "
                                        + each.token.id() + ".")))
                .toList();
    }
}
