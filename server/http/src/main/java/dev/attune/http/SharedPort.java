package dev.attune.http;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.EventExecutor;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.ServerSSLOptions;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.BindException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A port whose connections are distributed over all event loops. Vert.x needs one server per loop for that. */
final class SharedPort {

    private static final long RENEWAL_SECONDS_MAX = 10;
    // Servers that request a random port with the same id share that port.
    private static final AtomicInteger FREE_PORTS = new AtomicInteger();

    // Vert.x would distribute the connections of one address between two listeners, instead of refusing the second.
    private static final Map<Binding, SharedPort> OPEN = new ConcurrentHashMap<>();

    private final List<Share> shares = new ArrayList<>();
    private final VertxInternal loops;
    private final SocketAddress address;
    private final @Nullable ServerSSLOptions tls;

    private record Binding(Vertx vertx, SocketAddress address) {}

    private record Share(Context loop, HttpServer server) {
        Future<Integer> listen(SocketAddress address) {
            Promise<Void> onLoop = Promise.promise();
            Future<HttpServer> listening = onLoop.future().compose(there -> server.listen(address));
            loop.runOnContext(onLoop::complete);
            return listening.map(HttpServer::actualPort);
        }
    }

    /** @param prepare gives each server its handlers */
    SharedPort(Vertx vertx, HttpServerOptions options, Consumer<HttpServer> prepare) {
        this.tls = options.isSsl() ? options.getSslOptions() : null;
        this.address = options.getPort() == 0
                ? SocketAddress.sharedRandomPort(FREE_PORTS.incrementAndGet(), options.getHost())
                : SocketAddress.inetSocketAddress(options.getPort(), options.getHost());
        this.loops = (VertxInternal) vertx;
        for (EventExecutor loop : loops.nettyEventLoopGroup()) {
            HttpServer server = vertx.createHttpServer(options);
            prepare.accept(server);
            shares.add(new Share(
                    loops.contextBuilder()
                            .withThreadingModel(ThreadingModel.EVENT_LOOP)
                            .withEventLoop((EventLoop) loop)
                            .withClassLoader(Thread.currentThread().getContextClassLoader())
                            .build(),
                    server));
        }
    }

    /** Completes with the port's number. */
    CompletableFuture<Integer> open() {
        if (OPEN.putIfAbsent(new Binding(loops, address), this) != null)
            return CompletableFuture.failedFuture(new BindException("this node listens there for something else"));
        Future<Integer> opened = Future.succeededFuture(0);
        for (Share each : shares) opened = opened.compose(before -> each.listen(address));
        return opened.onFailure(failure -> OPEN.values().remove(this))
                .toCompletionStage()
                .toCompletableFuture();
    }

    /** Uses another certificate for new connections, and waits until that is done. */
    void renewTls(KeyCertOptions keys) throws IOException {
        if (tls == null) return;
        try {
            // All servers share the certificate of the first.
            shares.get(0)
                    .server
                    .updateSSLOptions(tls.copy().setKeyCertOptions(keys), true)
                    .toCompletionStage()
                    .toCompletableFuture()
                    .get(RENEWAL_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while certificates were read");
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("the new certificate was not taken: " + e.getMessage(), e);
        }
    }

    CompletableFuture<Void> shutdown(Duration drain) {
        OPEN.values().remove(this);
        return CompletableFuture.allOf(shares.stream()
                .map(each -> each.server
                        .shutdown(drain.toMillis(), TimeUnit.MILLISECONDS)
                        .toCompletionStage()
                        .toCompletableFuture())
                .toArray(CompletableFuture[]::new));
    }
}
