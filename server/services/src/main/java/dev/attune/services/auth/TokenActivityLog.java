package dev.attune.services.auth;

import dev.attune.api.access.TokenActivity;
import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Records the day on which each token was last used. A request only marks its token in memory, and {@link #flush} stores each token at most
 * once a day. Thread-safe; only {@link #mark} does not block.
 */
public final class TokenActivityLog {
    /** The time between two calls of {@link #flush}. */
    public static final Duration FLUSH_INTERVAL = Duration.ofMinutes(5);

    private static final Bytes FOLDER = SystemKeys.of("token-used/");
    private static final Bytes PERIOD_KEY = SystemKeys.of("token-use-period");
    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();
    private static final int TOKENS_PER_WRITE = 25;

    private final KeyspaceClient store;
    private final Clock clock;
    private final Map<String, Long> markedDays = new ConcurrentHashMap<>();

    /** The epoch days on which uses were recorded. A gap, as after the restore of a backup, ends the period. */
    record Period(long firstDay, long lastDay) {}

    TokenActivityLog(KeyspaceClient store, Clock clock) {
        this.store = store;
        this.clock = clock;
    }

    static Bytes key(String tokenId) {
        return FOLDER.concat(Bytes.utf8(tokenId));
    }

    void mark(String tokenId) {
        long today = today();
        Long marked = markedDays.get(tokenId);
        if (marked == null || marked < today) markedDays.put(tokenId, today);
    }

    /**
     * Stores the uses on this node. After a failure, the next call stores the rest.
     *
     * @param connected the ids of the callers with an open stream, which may have authenticated months ago
     */
    public void flush(Collection<String> connected) {
        connected.stream().filter(TokenService::isId).forEach(this::mark);
        Map<String, Long> marked = Map.copyOf(markedDays);
        List<Operation> writes = new ArrayList<>();
        marked.forEach((id, day) -> planWrite(id, day).ifPresent(writes::add));
        Period period = extendPeriod();
        if (!readPeriod().equals(Optional.of(period))) writes.add(Operation.Put.of(PERIOD_KEY, Records.write(period)));
        for (int i = 0; i < writes.size(); i += TOKENS_PER_WRITE)
            store.run(new Operation.Txn(
                    List.of(), writes.subList(i, Math.min(writes.size(), i + TOKENS_PER_WRITE)), List.of()));
        marked.forEach(markedDays::remove);
    }

    private Optional<Operation> planWrite(String id, long day) {
        // A node that was cut off must not replace a later day, so it confirms what it has read.
        if (isStored(id, day, ReadLevel.STALE) || isStored(id, day, ReadLevel.LINEARIZABLE)) return Optional.empty();
        Operation put = Operation.Put.of(key(id), Bytes.utf8(Long.toString(day)));
        return store.range(KeyRange.prefix(TokenRecord.keyOfHash(id)), ReadLevel.STALE).stream()
                .filter(each -> !TokenRecord.of(each.key(), each.value()).isOfLogin())
                .findFirst()
                .map(token -> new Operation.Txn(List.of(Compare.exists(token.key())), List.of(put), List.of()));
    }

    private boolean isStored(String id, long day, ReadLevel level) {
        return store.one(key(id), level).filter(each -> decodeDay(each) >= day).isPresent();
    }

    private static long decodeDay(KeyValue stored) {
        return Long.parseLong(stored.value().toUtf8());
    }

    /** Returns the period up to today. */
    private Period extendPeriod() {
        long today = today();
        return readPeriod()
                .filter(each -> each.lastDay >= today - 1)
                .map(each -> new Period(each.firstDay, Math.max(each.lastDay, today)))
                .orElse(new Period(today, today));
    }

    private Optional<Period> readPeriod() {
        return store.one(PERIOD_KEY, ReadLevel.STALE).map(each -> Records.read(each.value(), Period.class));
    }

    /** Returns the stored uses together with this node's latest ones. */
    LastUses read() {
        Map<String, Long> days = new HashMap<>(markedDays);
        store.each(
                KeyRange.prefix(FOLDER),
                Integer.MAX_VALUE,
                ReadLevel.LINEARIZABLE,
                each -> days.merge(each.key().toUtf8().substring(FOLDER.size()), decodeDay(each), Math::max));
        return new LastUses(days, LocalDate.ofEpochDay(extendPeriod().firstDay));
    }

    private long today() {
        return clock.millis() / DAY_MILLIS;
    }

    /** The epoch day of each token's last use. */
    public record LastUses(Map<String, Long> days, LocalDate recordedSince) {
        /** Returns null for a login, whose use is not recorded. */
        public @Nullable TokenActivity describe(TokenRecord token) {
            if (token.isOfLogin()) return null;
            Long day = days.get(token.id());
            if (day != null) return new TokenActivity(LocalDate.ofEpochDay(day).toString(), null);
            LocalDate created = LocalDate.ofEpochDay(token.createdMillis() / DAY_MILLIS);
            return new TokenActivity(null, (recordedSince.isAfter(created) ? recordedSince : created).toString());
        }
    }
}
