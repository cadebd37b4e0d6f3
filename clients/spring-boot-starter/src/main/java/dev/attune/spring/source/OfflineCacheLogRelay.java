package dev.attune.spring.source;

import java.util.List;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;

/**
 * Copies the SDK's warnings about the offline cache to a deferred log, until it is closed. The SDK opens the cache during the import,
 * and Spring Boot discards whatever else is logged that early.
 */
final class OfflineCacheLogRelay extends Handler implements AutoCloseable {
    private final List<Logger> sources = Stream.of("SnapshotStore", "StartHistory")
            .map(name -> Logger.getLogger("dev.attune.client.config." + name))
            .toList();
    private final Log target;

    private OfflineCacheLogRelay(Log target) {
        this.target = target;
    }

    static OfflineCacheLogRelay open(Log target) {
        OfflineCacheLogRelay relay = new OfflineCacheLogRelay(target);
        relay.sources.forEach(each -> each.addHandler(relay));
        return relay;
    }

    @Override
    public void publish(LogRecord record) {
        if (record.getLevel().intValue() >= Level.WARNING.intValue())
            target.warn(record.getMessage(), record.getThrown());
    }

    @Override
    public void flush() {
        // Nothing is buffered here.
    }

    @Override
    public void close() {
        sources.forEach(each -> each.removeHandler(this));
    }
}
