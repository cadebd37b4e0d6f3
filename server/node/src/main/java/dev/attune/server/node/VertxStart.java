package dev.attune.server.node;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;

/** Makes the event loops of a node's listener. */
final class VertxStart {
    private VertxStart() {}

    static Vertx vertx(DescriptorLimit connections) {
        int loops = Math.max(2, Runtime.getRuntime().availableProcessors());
        return Vertx.builder()
                .withTransport(connections.transport())
                .with(new VertxOptions()
                        .setEventLoopPoolSize(loops)
                        .setWorkerPoolSize(1)
                        // Runs TLS handshakes.
                        .setInternalBlockingPoolSize(loops)
                        // Nothing is served from files or the class path, so no cache directory is made for them.
                        .setFileSystemOptions(new FileSystemOptions()
                                .setFileCachingEnabled(false)
                                .setClassPathResolvingEnabled(false)))
                .build();
    }
}
