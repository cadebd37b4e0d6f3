package dev.attune.services.auth;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts this node's refusals of expired and revoked tokens. Thread-safe; never blocks. */
public final class RefusedTokens {
    private static final Logger LOG = LoggerFactory.getLogger(RefusedTokens.class);
    private static final int TOKENS_MAX = 1_000;
    private static final long QUIET_MILLIS_MIN = 30_000;
    // Apollo's clients back off for up to two minutes.
    private static final long QUIET_MILLIS_MAX = 150_000;

    private final Map<String, Attempts> byToken = new ConcurrentHashMap<>();
    private volatile Map<String, String> watchedNames = Map.of();

    /**
     * The recent refusals of one token.
     *
     * @param expiredMillis when the token expired; 0 if it was revoked
     * @param pauseMillis the longest time between two of them
     */
    record Attempts(
            String tokenId, String tokenName, long expiredMillis, long count, long lastMillis, long pauseMillis) {}

    void recordExpired(TokenRecord token, long nowMillis) {
        record(token.id(), token.name(), token.expiresMillis(), nowMillis);
    }

    /** Anybody can send unknown tokens, so only those count that instances have used. */
    void recordUnknown(String id, long nowMillis) {
        String name = watchedNames.get(id);
        if (name != null) record(id, name, 0, nowMillis);
    }

    void watch(Map<String, String> namesById) {
        watchedNames = namesById;
    }

    private void record(String id, String name, long expiredMillis, long nowMillis) {
        if (byToken.size() >= TOKENS_MAX && !byToken.containsKey(id)) return;
        Attempts all = byToken.merge(
                id,
                new Attempts(id, name, expiredMillis, 1, nowMillis, 0),
                (before, first) -> new Attempts(
                        id,
                        name,
                        expiredMillis,
                        before.count + 1,
                        nowMillis,
                        Math.max(before.pauseMillis, nowMillis - before.lastMillis)));
        if (all != null && all.count == 1)
            LOG.warn(
                    "event=client-refused token={} id={} reason={}",
                    name,
                    id,
                    expiredMillis > 0 ? "expired" : "revoked");
    }

    /** Returns the tokens whose clients are still trying. */
    List<Attempts> listCurrent(long nowMillis) {
        byToken.values().removeIf(each -> nowMillis - each.lastMillis > QUIET_MILLIS_MAX);
        return byToken.values().stream()
                .filter(each -> nowMillis - each.lastMillis <= Math.max(QUIET_MILLIS_MIN, 2 * each.pauseMillis))
                .toList();
    }
}
