package dev.attune.server;

import java.security.Security;
import java.util.Map;

/** Sets defaults for the JVM and libraries in a node's process, before they start. */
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
            // Vert.x resolves only the listen address, and its own resolver is slow to start.
            "vertx.disableDnsResolver",
            "true");

    private ProcessDefaults() {}

    /** Applies the defaults, without overriding system properties that are already set. */
    static void apply() {
        LIBRARIES.forEach(System.getProperties()::putIfAbsent);
        // A member may come back at another address, as every pod does, and Java would try the old one for half a
        // minute.
        Security.setProperty("networkaddress.cache.ttl", "1");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
    }
}
