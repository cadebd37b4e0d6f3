package dev.attune.server.node;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.internal.VertxInternal;
import java.util.concurrent.Executor;

/** Makes the event loops of a node's listener. */
final class VertxStart {
    private static final int HANDSHAKES_PER_THREAD = 4;

    private VertxStart() {}

    static Vertx vertx(DescriptorLimit connections) {
        int loops = Math.max(2, Runtime.getRuntime().availableProcessors());
        Vertx vertx = Vertx.builder()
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
        Executor workers = ((VertxInternal) vertx).internalWorkerPool().executor();
        connections.setInitializer(new HandshakeLimit(HANDSHAKES_PER_THREAD * loops, workers)::install);
        return vertx;
    }
}
