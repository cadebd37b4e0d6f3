package dev.attune.transport;

import dev.attune.consensus.MemberId;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.transport.wire.Failure;
import dev.attune.transport.wire.Frame;
import dev.attune.transport.wire.Request;
import dev.attune.transport.wire.Response;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The outgoing connection to one peer.
 *
 * <p>Callers only enqueue frames. Everything else runs on one event loop, so frames are sent in queue order, and all
 * waiting frames are flushed together. The connection is opened when there is something to send. After a failed
 * attempt, frames are refused until a jittered backoff has passed. They wait for a second at most, because the peer may be frozen; a
 * slow handshake goes on without them.
 */
final class OutboundLink {
    private static final long BACKOFF_MILLIS_MIN = 50;
    private static final long BACKOFF_MILLIS_MAX = 1000;
    private static final long WAIT_MILLIS_MAX = 1000;
    // No member serves service 0, so every member responds at once with an error.
    private static final Frame PING_FRAME =
            Frame.newBuilder().setRequest(Request.newBuilder().setService(0)).build();

    private final NettyPeerTransport transport;
    private final PeerOptions options;
    private final Handshake handshake;
    private final MemberId to;
    private final EventLoop loop;
    private final Queue<OutboundCall> queue = new ConcurrentLinkedQueue<>();
    private final SendQueueMeter queued;
    private final AtomicBoolean drainPending = new AtomicBoolean();

    // Only the event loop accesses the fields below.
    private final Map<Long, OutboundCall> awaited = new HashMap<>();
    private final Queue<OutboundCall> held = new ArrayDeque<>();
    private boolean lookingUp;
    // Whether the current attempt has reached a node of another cluster.
    private boolean foreign;
    private @Nullable Channel connecting;
    // Whether the current attempt has outlasted the time that frames wait for it.
    private boolean slow;
    private @Nullable Channel channel;
    private IdleLinkDetector idleDetector = new IdleLinkDetector(System.nanoTime());
    private long retryAtNanos = System.nanoTime();
    private long backoffMillis = BACKOFF_MILLIS_MIN;
    private boolean closed;

    OutboundLink(NettyPeerTransport transport, PeerOptions options, Handshake handshake, MemberId to, EventLoop loop) {
        this.transport = transport;
        this.options = options;
        this.handshake = handshake;
        this.to = to;
        this.loop = loop;
        this.queued = transport.createQueueMeter();
    }

    /** Queues a frame. Returns false if the send queue is full. */
    boolean offer(OutboundCall call) {
        if (!queued.tryAdd(call.bytes)) return false;
        queue.add(call);
        if (drainPending.compareAndSet(false, true)) schedule(this::drain);
        return true;
    }

    private void schedule(Runnable work) {
        try {
            loop.execute(work);
        } catch (java.util.concurrent.RejectedExecutionException e) {
            failQueued("the transport is closed");
        }
    }

    private void drain() {
        drainPending.set(false);
        Channel open = channel;
        if (open != null) {
            boolean wrote = false;
            for (OutboundCall call = queue.poll(); call != null; call = queue.poll()) wrote |= write(open, call);
            if (wrote) open.flush();
            return;
        }
        if (closed) failQueued("the transport is closed");
        else if (slow) failQueued("member " + to + " cannot be reached");
        else if (lookingUp || connecting != null) holdQueued();
        else if (System.nanoTime() - retryAtNanos < 0) failQueued("member " + to + " cannot be reached");
        else {
            holdQueued();
            connect();
        }
    }

    private void holdQueued() {
        for (OutboundCall call = queue.poll(); call != null; call = queue.poll()) {
            held.add(call);
            if (call.answer != null) awaited.put(call.id, call);
        }
    }

    private void failQueued(String reason) {
        for (OutboundCall call = queue.poll(); call != null; call = queue.poll()) {
            queued.remove(call.bytes);
            call.fail(reason);
        }
    }

    private boolean write(Channel open, OutboundCall call) {
        Frame frame = call.takeFrame();
        if (frame == null) {
            queued.remove(call.bytes);
            return false;
        }
        if (call.answer != null) awaited.put(call.id, call);
        idleDetector.onSent(call.bytes);
        open.write(FrameEncoder.encode(open.alloc(), frame)).addListener(done -> queued.remove(call.bytes));
        return true;
    }

    private void connect() {
        Optional<InetSocketAddress> address = transport.addressOf(to);
        if (address.isEmpty()) {
            broken("member " + to + " has no known address");
            return;
        }
        lookingUp = true;
        transport
                .names()
                .resolve(address.get())
                .whenComplete((found, failure) -> schedule(() -> lookedUp(found, failure)));
    }

    private void lookedUp(@Nullable InetSocketAddress found, @Nullable Throwable failure) {
        lookingUp = false;
        if (closed) broken("the transport is closed");
        else if (found == null) broken("the address of member " + to + " cannot be looked up: " + failure);
        else connect(found);
    }

    @SuppressWarnings("ReferenceEquality")
    private void connect(InetSocketAddress address) {
        FrameDecoder decoder = new FrameDecoder(false);
        ChannelFuture attempt = transport.connect(loop, address, new Listener(), decoder, new Reader(decoder));
        connecting = attempt.channel();
        var wait = loop.schedule(
                () -> {
                    if (connecting == attempt.channel()) stopWaiting(attempt);
                },
                WAIT_MILLIS_MAX,
                TimeUnit.MILLISECONDS);
        var deadline = loop.schedule(
                () -> {
                    if (connecting == attempt.channel()) attempt.channel().close();
                },
                Handshake.MILLIS_MAX,
                TimeUnit.MILLISECONDS);
        attempt.channel().closeFuture().addListener(done -> {
            wait.cancel(false);
            deadline.cancel(false);
            disconnected(attempt.channel());
        });
    }

    private void stopWaiting(ChannelFuture attempt) {
        if (attempt.isSuccess()) {
            slow = true;
            failAll("the connection to member " + to + " could not be made");
        } else {
            // A new attempt ends an outage sooner than TCP's growing retransmission intervals.
            attempt.channel().close();
        }
    }

    private void established(Channel open) {
        slow = false;
        connecting = null;
        channel = open;
        transport.foreignNodes().recordAttempt(to, false);
        backoffMillis = BACKOFF_MILLIS_MIN;
        idleDetector = new IdleLinkDetector(System.nanoTime());
        for (OutboundCall call = held.poll(); call != null; call = held.poll()) write(open, call);
        open.flush();
        drain();
    }

    @SuppressWarnings("ReferenceEquality")
    private void disconnected(Channel gone) {
        boolean wasOpen = channel == gone;
        if (connecting == gone) connecting = null;
        if (wasOpen) channel = null;
        broken("the connection to member " + to + (wasOpen ? " broke" : " could not be made"));
        if (wasOpen) transport.lost(to);
    }

    private void broken(String reason) {
        transport.foreignNodes().recordAttempt(to, foreign);
        foreign = false;
        slow = false;
        long wait = backoffMillis / 2 + ThreadLocalRandom.current().nextLong(backoffMillis / 2 + 1);
        retryAtNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(wait);
        backoffMillis = Math.min(BACKOFF_MILLIS_MAX, backoffMillis * 2);
        failAll(reason);
    }

    private void failAll(String reason) {
        for (OutboundCall call = held.poll(); call != null; call = held.poll()) {
            queued.remove(call.bytes);
            call.fail(reason);
        }
        var lost = new java.util.ArrayList<>(awaited.values());
        awaited.clear();
        for (OutboundCall call : lost) call.fail(reason);
        failQueued(reason);
    }

    /** Fails the calls that have timed out, and pings or closes an unresponsive connection. */
    void expire() {
        long now = System.nanoTime();
        if (channel != null) checkIdle(channel, now);
        if (awaited.isEmpty()) return;
        awaited.values().removeIf(call -> {
            if (now - call.deadlineNanos < 0) return false;
            call.fail("no answer from member " + to + " in time");
            return true;
        });
    }

    private void checkIdle(Channel open, long now) {
        switch (idleDetector.check(now)) {
            case NOTHING -> {}
            case PING -> open.writeAndFlush(FrameEncoder.encode(open.alloc(), PING_FRAME));
            case CLOSE -> open.close();
        }
    }

    /** Resets the backoff, because the peer has just connected to this member. Must run on the event loop. */
    void peerIsUp() {
        retryAtNanos = System.nanoTime();
        backoffMillis = BACKOFF_MILLIS_MIN;
    }

    EventLoop loop() {
        return loop;
    }

    /** Must run on the event loop. */
    void close() {
        closed = true;
        if (connecting != null) connecting.close();
        if (channel != null) channel.close();
        if (lookingUp) broken("the transport is closed");
        failQueued("the transport is closed");
    }

    private void received(Response response) {
        OutboundCall call = awaited.remove(response.getId());
        if (call == null || call.answer == null) return;
        switch (response.getOutcomeCase()) {
            case PAYLOAD -> call.answer.complete(response.getPayload().toByteArray());
            case FAILURE -> {
                Failure failure = response.getFailure();
                call.answer.completeExceptionally(
                        new AttuneException(ErrorCode.of(failure.getCode()), failure.getMessage()));
            }
            default ->
                call.answer.completeExceptionally(
                        new AttuneException(ErrorCode.OUTCOME_UNKNOWN, "an answer without an outcome"));
        }
    }

    /** Reports all incoming bytes to the idle detector, because a large frame can take long to complete. */
    private final class Listener extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            idleDetector.onReceived(System.nanoTime());
            context.fireChannelRead(bytes);
        }
    }

    /** Reads the peer's hello, then its responses. */
    private final class Reader extends SimpleChannelInboundHandler<Frame> {
        private final FrameDecoder decoder;
        private boolean known;

        Reader(FrameDecoder decoder) {
            this.decoder = decoder;
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            context.write(FrameEncoder.preface());
            context.writeAndFlush(FrameEncoder.encode(context.alloc(), handshake.hello(to)));
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, Frame frame) {
            if (!known) {
                MemberId member = handshake.verify(context.channel(), frame);
                if (!member.equals(to)) throw new Handshake.RefusedException("member " + member + " instead of " + to);
                known = true;
                decoder.admit(options.frameBytesMax());
                established(context.channel());
            } else if (frame.getBodyCase() == Frame.BodyCase.RESPONSE) {
                received(frame.getResponse());
            } else {
                throw new Handshake.RefusedException("unexpected frame: " + frame.getBodyCase());
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            if (cause instanceof Handshake.ForeignClusterException) foreign = true;
            context.close();
        }
    }
}
