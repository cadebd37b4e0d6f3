package dev.attune.transport;

import com.google.protobuf.UnsafeByteOperations;
import dev.attune.consensus.MemberId;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.transport.wire.Frame;
import dev.attune.transport.wire.Message;
import dev.attune.transport.wire.Request;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import javax.net.ssl.KeyManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * The peer transport over TCP. Each ordered pair of members has one connection, opened on first use. It carries the
 * connecting side's requests and the other side's responses as length-prefixed protobuf frames.
 *
 * <p>A connection is used only after both sides have sent the same cluster id and protocol version, and the expected
 * member ids. With TLS, each certificate must also name its member. Any mismatch closes the connection at once. A node of
 * another cluster is told so first; see {@link ForeignNodes}.
 */
public final class NettyPeerTransport implements PeerTransport {
    // With few cores, a second thread only adds wake-ups.
    private static final int THREADS = Runtime.getRuntime().availableProcessors() > 2 ? 2 : 1;
    private static final long EXPIRY_MILLIS = 50;
    private static final int ENVELOPE_BYTES_MAX = 64;

    private final PeerOptions options;
    private final AtomicLong queuedBytes = new AtomicLong();
    private final AtomicLong refusedFrames = new AtomicLong();
    private final ForeignNodes foreignNodes = new ForeignNodes(System::nanoTime);
    private final AddressBook addresses;
    private final HostNames names;
    private final Handshake handshake;
    private volatile @Nullable SslContext clientTls;
    private volatile @Nullable SslContext serverTls;
    private final EventLoopGroup loops;
    private final Set<EventLoop> loopsWithLinks = ConcurrentHashMap.newKeySet();
    private final Channel server;
    private final Map<Integer, Handler> handlers = new ConcurrentHashMap<>();
    private final Map<MemberId, OutboundLink> links = new ConcurrentHashMap<>();
    private final Map<Channel, MemberId> accepted = new ConcurrentHashMap<>();
    private final CopyOnWriteArrayList<Consumer<MemberId>> disconnectListeners = new CopyOnWriteArrayList<>();
    private final AtomicLong callIds = new AtomicLong();
    private final AtomicBoolean closed = new AtomicBoolean();

    private NettyPeerTransport(PeerOptions options, AddressBook addresses, HostNames.Resolver resolver)
            throws IOException {
        this.options = options;
        this.addresses = addresses;
        this.names = new HostNames(options.self().value(), resolver);
        this.handshake = new Handshake(options);
        renewTls();
        this.loops = new MultiThreadIoEventLoopGroup(
                THREADS, new DefaultThreadFactory("attune-peer-" + options.self(), true), NioIoHandler.newFactory());
        ChannelFuture bound = new ServerBootstrap()
                .group(loops)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                // The connecting side replaces a dead connection. This side only has to notice it eventually.
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, new WriteBufferWaterMark(1 << 20, 4 << 20))
                .childHandler(new Acceptor())
                .bind(options.listen())
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
            throw new IOException("cannot listen for peers on " + options.listen(), bound.cause());
        }
        this.server = bound.channel();
    }

    /** Starts listening. Connections to peers are opened on first use. */
    public static NettyPeerTransport start(PeerOptions options, AddressBook addresses) throws IOException {
        return start(options, addresses, InetAddress::getByName);
    }

    /** Starts listening, with a custom host name resolver. */
    static NettyPeerTransport start(PeerOptions options, AddressBook addresses, HostNames.Resolver resolver)
            throws IOException {
        return new NettyPeerTransport(options, addresses, resolver);
    }

    /**
     * Reloads the certificate files for new connections. Open connections are not affected. A failure changes nothing.
     */
    public void renewTls() throws IOException {
        if (options.tls().isEmpty()) return;
        PeerTls tls = options.tls().get();
        KeyManagerFactory keys =
                CertificateFiles.readIdentity(tls.certificate(), tls.key()).createKeyManagers();
        SslContext client = clientContext(tls, keys);
        serverTls = serverContext(tls, keys);
        clientTls = client;
    }

    /** Returns the listening address, with the port that was actually bound. */
    public InetSocketAddress listening() {
        return (InetSocketAddress) server.localAddress();
    }

    @Override
    public CompletableFuture<byte[]> call(MemberId to, int service, byte[] request, Duration timeout) {
        if (request.length > options.frameBytesMax() - ENVELOPE_BYTES_MAX)
            return failed(ErrorCode.TOO_LARGE, "request: " + request.length + " bytes");
        if (closed.get()) return failed(ErrorCode.UNAVAILABLE, "the transport is closed");
        long id = callIds.incrementAndGet();
        Frame frame = Frame.newBuilder()
                .setRequest(Request.newBuilder()
                        .setId(id)
                        .setService(service)
                        .setPayload(UnsafeByteOperations.unsafeWrap(request)))
                .build();
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        if (!link(to).offer(new OutboundCall(frame, id, System.nanoTime() + timeout.toNanos(), answer)))
            return failed(ErrorCode.OVERLOADED, "too much is waiting for member " + to);
        return answer;
    }

    @Override
    public void send(MemberId to, int service, byte[] message) {
        if (message.length > options.frameBytesMax() - ENVELOPE_BYTES_MAX || closed.get()) return;
        Frame frame = Frame.newBuilder()
                .setMessage(
                        Message.newBuilder().setService(service).setPayload(UnsafeByteOperations.unsafeWrap(message)))
                .build();
        // Dropped if the queue is full, as PeerTransport.send allows.
        boolean unused = link(to).offer(new OutboundCall(frame, 0, 0, null));
    }

    private static CompletableFuture<byte[]> failed(ErrorCode code, String message) {
        return CompletableFuture.failedFuture(new AttuneException(code, message));
    }

    SendQueueMeter createQueueMeter() {
        return new SendQueueMeter(queuedBytes, refusedFrames, options.queueBytesMax());
    }

    @Override
    public QueueUsage measureQueues() {
        return new QueueUsage(queuedBytes.get(), refusedFrames.get());
    }

    @Override
    public ForeignNodes foreignNodes() {
        return foreignNodes;
    }

    private OutboundLink link(MemberId to) {
        return links.computeIfAbsent(to, id -> new OutboundLink(this, options, handshake, id, chooseLoop()));
    }

    /** Returns the event loop for a new link. A loop checks for timeouts only once it has a link, so a single node does not wake for them. */
    private EventLoop chooseLoop() {
        EventLoop loop = loops.next();
        try {
            if (loopsWithLinks.add(loop))
                loop.scheduleWithFixedDelay(() -> expire(loop), EXPIRY_MILLIS, EXPIRY_MILLIS, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            // The transport is closed, and the link fails its calls.
        }
        return loop;
    }

    @Override
    public void serve(int service, Handler handler) {
        if (handlers.putIfAbsent(service, handler) != null)
            throw new IllegalStateException("service " + service + " is served already");
    }

    @Override
    public void onDisconnect(Consumer<MemberId> listener) {
        disconnectListeners.add(listener);
    }

    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) return;
        server.close().awaitUninterruptibly();
        for (OutboundLink link : links.values()) link.loop().submit(link::close).awaitUninterruptibly();
        for (Channel channel : accepted.keySet()) channel.close().awaitUninterruptibly();
        loops.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly();
        names.close();
    }

    @Nullable Handler handler(int service) {
        return handlers.get(service);
    }

    Optional<InetSocketAddress> addressOf(MemberId member) {
        return addresses.addressOf(member);
    }

    HostNames names() {
        return names;
    }

    void inboundOpened(MemberId member, Channel channel) {
        accepted.put(channel, member);
        foreignNodes.forgetCaller(member);
        OutboundLink link = links.get(member);
        if (link != null) link.loop().execute(link::peerIsUp);
    }

    void inboundClosed(MemberId member, Channel channel) {
        accepted.remove(channel);
        lost(member);
    }

    void lost(MemberId member) {
        if (closed.get()) return;
        for (Consumer<MemberId> listener : disconnectListeners) listener.accept(member);
    }

    @SuppressWarnings("ReferenceEquality")
    private void expire(Object loop) {
        for (OutboundLink link : links.values()) if (link.loop() == loop) link.expire();
    }

    /**
     * Opens a connection.
     *
     * @param handlers the inbound handlers, in pipeline order
     */
    ChannelFuture connect(EventLoop loop, InetSocketAddress address, ChannelHandler... handlers) {
        return new Bootstrap()
                .group(loop)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.TCP_NODELAY, true)
                .handler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        ChannelPipeline pipeline = channel.pipeline();
                        SslContext tls = clientTls;
                        if (tls != null) pipeline.addLast(tls.newHandler(channel.alloc()));
                        pipeline.addLast(handlers);
                    }
                })
                .connect(address);
    }

    private static SslContext clientContext(PeerTls tls, KeyManagerFactory keys) throws IOException {
        return SslContextBuilder.forClient()
                .sslProvider(SslProvider.JDK)
                .keyManager(keys)
                .trustManager(tls.authority().toFile())
                // The member id is checked against the certificate instead of a host name.
                .endpointIdentificationAlgorithm(null)
                .protocols("TLSv1.3")
                .build();
    }

    private static SslContext serverContext(PeerTls tls, KeyManagerFactory keys) throws IOException {
        return SslContextBuilder.forServer(keys)
                .sslProvider(SslProvider.JDK)
                .trustManager(tls.authority().toFile())
                .clientAuth(ClientAuth.REQUIRE)
                .protocols("TLSv1.3")
                .build();
    }

    /** Prepares accepted connections. */
    private final class Acceptor extends ChannelInitializer<SocketChannel> {
        @Override
        protected void initChannel(SocketChannel channel) {
            FrameDecoder decoder = new FrameDecoder(true);
            ChannelPipeline pipeline = channel.pipeline();
            SslContext tls = serverTls;
            if (tls != null) pipeline.addLast(tls.newHandler(channel.alloc()));
            pipeline.addLast(
                    new FlushConsolidationHandler(64, true),
                    decoder,
                    new InboundLink(NettyPeerTransport.this, options, handshake, decoder));
        }
    }
}
