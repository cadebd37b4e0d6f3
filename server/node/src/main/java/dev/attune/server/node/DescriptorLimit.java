package dev.attune.server.node;

import com.sun.management.UnixOperatingSystemMXBean;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.vertx.core.impl.transports.NioTransport;
import io.vertx.core.net.TcpConfig;
import io.vertx.core.transport.Transport;
import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the client connections of all ports together, so that file descriptors remain for the log, the state and the peers. A
 * connection above the limit is closed by the thread that accepted it, before the next one is accepted. Thread-safe.
 */
@ChannelHandler.Sharable
final class DescriptorLimit extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(DescriptorLimit.class);
    // For log segments, snapshots, peers, scrapes and webhooks, in addition to what is open at startup.
    private static final int RESERVED = 256;
    private static final int CONNECTIONS_MIN = 16;

    private final long connectionsMax;
    private final AtomicLong open = new AtomicLong();
    private final AtomicLong refused = new AtomicLong();
    private volatile Consumer<Channel> initializer = connection -> {};
    private volatile boolean stopping;

    DescriptorLimit(long connectionsMax) {
        this.connectionsMax = connectionsMax;
    }

    /** Derives the limit from that of this process, and warns if it is below the {@code wanted} number of connections. */
    static DescriptorLimit ofProcess(int wanted) {
        if (!(ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix))
            return new DescriptorLimit(Integer.MAX_VALUE);
        long descriptors = unix.getMaxFileDescriptorCount();
        long max = descriptors < 0
                ? Integer.MAX_VALUE
                : Math.max(CONNECTIONS_MIN, descriptors - unix.getOpenFileDescriptorCount() - RESERVED);
        if (max < wanted)
            LOG.warn(
                    "event=few-file-descriptors limit={} connections={} advice=\"Raise 'ulimit -n' to accept {} connections.\"",
                    descriptors,
                    max,
                    wanted);
        return new DescriptorLimit(max);
    }

    /** Sets a step that prepares each accepted connection. */
    void setInitializer(Consumer<Channel> initializer) {
        this.initializer = initializer;
    }

    /** Closes all further connections. While a port drains, the HTTP library would log a stack trace for each. */
    void stopAccepting() {
        stopping = true;
    }

    long open() {
        return open.get();
    }

    long max() {
        return connectionsMax;
    }

    long refused() {
        return refused.get();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        Channel connection = (Channel) accepted;
        boolean full = open.get() >= connectionsMax;
        if (full) refused.incrementAndGet();
        if (full || stopping) {
            connection.unsafe().closeForcibly();
            return;
        }
        open.incrementAndGet();
        connection.closeFuture().addListener(closed -> open.decrementAndGet());
        initializer.accept(connection);
        context.fireChannelRead(connection);
    }

    /** Returns the NIO transport with this limit on every port that it opens. */
    Transport transport() {
        NioTransport limited = new NioTransport() {
            @Override
            public void configure(TcpConfig config, boolean domainSocket, ServerBootstrap bootstrap) {
                super.configure(config, domainSocket, bootstrap);
                bootstrap.handler(DescriptorLimit.this);
            }
        };
        return new Transport() {
            @Override
            public String name() {
                return "nio";
            }

            @Override
            public boolean available() {
                return true;
            }

            @Override
            public @Nullable Throwable unavailabilityCause() {
                return null;
            }

            @Override
            public NioTransport implementation() {
                return limited;
            }
        };
    }
}
