package dev.attune.facades.nacos;

import dev.attune.facades.nacos.wire.Payload;
import dev.attune.http.Json;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Creates the push message for a changed configuration, once for all clients that are notified. Thread-safe. */
final class PushMessages {
    private final AtomicLong ids = new AtomicLong();
    private volatile @Nullable PushMessage last;

    /** @param id the id by which a client confirms the push; never shared by two configurations or revisions */
    record PushMessage(ConfigKey key, long revision, String id, Payload message) {}

    PushMessage of(ConfigKey key, long revision) {
        PushMessage known = last;
        if (known != null && known.revision == revision && known.key.equals(key)) return known;
        PushMessage made = fresh(key, revision);
        last = made;
        return made;
    }

    /** Returns the same notification with a new id, for a client that has not confirmed it. */
    PushMessage again(PushMessage earlier) {
        return fresh(earlier.key, earlier.revision);
    }

    private PushMessage fresh(ConfigKey key, long revision) {
        String id = Long.toString(ids.incrementAndGet());
        Payload message = NacosMessage.write(
                "ConfigChangeNotifyRequest",
                Json.object()
                        .put("requestId", id)
                        .put("dataId", key.dataId())
                        .put("group", key.group())
                        .put("tenant", key.tenant())
                        .put("module", "config"));
        return new PushMessage(key, revision, id, message);
    }
}
