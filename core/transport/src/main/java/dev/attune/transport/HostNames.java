package dev.attune.transport;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Resolves host names on dedicated threads. The system resolver can block for many seconds, and must delay only the
 * link that needs the name.
 */
final class HostNames implements AutoCloseable {
    private final Resolver resolver;
    private final ExecutorService threads;

    /** The system's resolver, or a test's. */
    @FunctionalInterface
    interface Resolver {
        InetAddress lookUp(String host) throws UnknownHostException;
    }

    HostNames(String owner, Resolver resolver) {
        this.resolver = resolver;
        // At most one thread per link, and only during a lookup.
        this.threads = Executors.newCachedThreadPool(work -> {
            Thread thread = new Thread(work, "attune-peer-names-" + owner);
            thread.setDaemon(true);
            return thread;
        });
    }

    /** Resolves the address. A host name is looked up on every call, because a member's IP address can change. */
    CompletableFuture<InetSocketAddress> resolve(InetSocketAddress address) {
        if (!address.isUnresolved()) return CompletableFuture.completedFuture(address);
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return new InetSocketAddress(resolver.lookUp(address.getHostString()), address.getPort());
                    } catch (UnknownHostException e) {
                        throw new CompletionException(e);
                    }
                },
                threads);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
