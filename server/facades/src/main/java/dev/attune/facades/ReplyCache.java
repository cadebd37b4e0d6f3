package dev.attune.facades;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.attune.http.Reply;
import dev.attune.model.config.ConfigUpdate;
import java.lang.ref.WeakReference;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;

/**
 * Builds one response for all clients that have read the same data. Every request still reads and checks permissions, so no response is
 * stale. The garbage collector drops the responses before memory runs out. Thread-safe.
 */
public final class ReplyCache {
    private static final int ENTRY_BYTES = 1 << 10;
    // A larger response counts as this much, so that the cache can hold a few of any size.
    private static final int BODY_WEIGHT_MAX = 128 << 10;
    private static final int WEIGHT_MAX = 2 << 20;

    // Guava evicts the least recently used entry. Caffeine would keep the popular responses of earlier releases.
    private final Cache<Key, Reply> replies = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(WEIGHT_MAX)
            .weigher(ReplyCache::weigh)
            .softValues()
            .build();

    private record Key(List<String> parameters, List<Source> sources) {}

    /** Subscribers with the same view and permissions get the same instance of an update, so its identity stands for its content. */
    private static final class Source extends WeakReference<ConfigUpdate> {
        private final int hash;

        Source(ConfigUpdate update) {
            super(update);
            hash = System.identityHashCode(update);
        }

        @Override
        public boolean equals(Object other) {
            ConfigUpdate update = get();
            return this == other || (update != null && other instanceof Source source && source.refersTo(update));
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    /**
     * Returns the response that was built from these updates before, or builds it.
     *
     * @param parameters everything else that the response depends on
     */
    public Reply get(List<String> parameters, Collection<ConfigUpdate> updates, Supplier<Reply> build) {
        Key key = new Key(parameters, updates.stream().map(Source::new).toList());
        Reply reply = replies.getIfPresent(key);
        if (reply == null) {
            reply = build.get();
            replies.put(key, reply);
        }
        return reply;
    }

    private static int weigh(Key key, Reply reply) {
        return ENTRY_BYTES
                + key.parameters.stream().mapToInt(String::length).sum()
                + Math.min(BODY_WEIGHT_MAX, reply.body().size());
    }
}
