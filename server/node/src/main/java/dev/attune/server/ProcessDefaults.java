package dev.attune.server;

import java.security.Security;
import java.util.Map;

/** What a node's own process tells Java and its libraries before they start. */
final class ProcessDefaults {

    private static final Map<String, String> LIBRARIES = Map.of(
            // Cheaper for each request than the defaults. Pools grow by 512 KiB, so that an idle node stays small.
            "io.netty.leakDetection.level",
            "disabled",
            "io.netty.allocator.type",
            "pooled",
            "io.netty.allocator.maxOrder",
            "6",
            // By default, the writes of a busy stream can keep an event loop from its sockets for a second.
            "io.netty.eventLoop.maxTaskProcessingQuantumMs",
            "100",
            // Raft would retain up to 256 message buffers of up to 4 MiB on each thread.
            "jraft.max_collector_size_per_thread",
            "0",
            // Only the address to listen at is ever looked up there, and a resolver of its own takes long to start.
            "vertx.disableDnsResolver",
            "true");

    private ProcessDefaults() {}

    /** Leaves system properties that are set. */
    static void apply() {
        LIBRARIES.forEach(System.getProperties()::putIfAbsent);
        // A member may come back at another address, as every pod does, and Java would try the old one for half a
        // minute.
        Security.setProperty("networkaddress.cache.ttl", "1");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
    }
}
