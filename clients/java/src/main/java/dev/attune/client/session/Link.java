package dev.attune.client.session;

import dev.attune.model.AttuneException;
import dev.attune.model.session.ClientFrame;
import dev.attune.model.session.ClientFrameCodec;
import dev.attune.model.session.FrameBatch;
import dev.attune.model.session.ServerFrame;
import dev.attune.model.session.ServerFrameCodec;
import dev.attune.model.session.SessionProtocol;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One connection to one node. Frames that are queued while a message is being sent are batched into the next message.
 * Nothing is sent while responses are being dispatched, so that the requests that they trigger are batched too.
 */
final class Link implements Connector.Receiver {
    // Heartbeats use the id 0.
    private static final long LAST_PING_ID = 1;

    private final URI endpoint;
    private final Owner owner;
    private final LongSupplier nanoClock;
    private final ConcurrentLinkedQueue<byte[]> queue = new ConcurrentLinkedQueue<>();
    private final AtomicLong queuedBytes = new AtomicLong();
    private final AtomicBoolean sending = new AtomicBoolean();
    private final AtomicBoolean closed = new AtomicBoolean();
    private final Queue<CompletableFuture<Void>> drains = new ConcurrentLinkedQueue<>();
    private volatile boolean collecting;
    private volatile boolean handingOut;
    private volatile Connector.@Nullable Connection connection;
    private volatile boolean ready;
    private volatile List<String> predecessors = List.of();
    private volatile String nodeId = "";
    private volatile OptionalLong staleSinceNanos = OptionalLong.empty();
    volatile long heardNanos;
    private volatile long pingedNanos;
    volatile long lastSuccessNanos;

    /** Receives the events of a link, on the link's thread. A sender's thread can report a lost connection. */
    interface Owner {
        /** Returns whether the link may be used for calls. Called once, before any other frame. */
        boolean ready(Link link, ServerFrame.Hello hello);

        void frame(Link link, ServerFrame frame);

        /** Returns whether a call is waiting for its response. */
        boolean awaitsAnswers();

        void lost(Link link, String reason);

        /** Reports that a node has refused the token. */
        void refused(AttuneException reason);
    }

    Link(URI endpoint, Owner owner, LongSupplier nanoClock) {
        this.endpoint = endpoint;
        this.owner = owner;
        this.nanoClock = nanoClock;
        this.heardNanos = nanoClock.getAsLong();
        this.pingedNanos = heardNanos;
        this.lastSuccessNanos = heardNanos;
    }

    URI endpoint() {
        return endpoint;
    }

    /** Records that the connection attempt failed. */
    void failed(Throwable failure) {
        String member = endpoint.getAuthority();
        AttuneException refusal = ConnectFailureMessages.of(failure, member);
        if (refusal != null) owner.refused(refusal);
        close(
                refusal != null
                        ? String.valueOf(refusal.getMessage())
                        : member + ": " + ConnectFailureMessages.reason(failure));
    }

    /** Returns the clusters whose clients may switch to this node's cluster. */
    List<String> predecessors() {
        return predecessors;
    }

    /** Returns the id of the node; empty before its hello. */
    String nodeId() {
        return nodeId;
    }

    /** Returns the age of the data of a node that is cut off from the leader, or else 0. */
    long dataAgeNanos() {
        OptionalLong since = staleSinceNanos;
        return since.isEmpty() ? 0 : nanoClock.getAsLong() - since.getAsLong();
    }

    /** Sends a ping after a third of the timeout, and closes the link if the node has sent nothing for all of it. */
    void checkHeartbeat(long now, long timeoutMillis) {
        long silent = now - heardNanos;
        long limit = TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        if (silent < limit / 3 || now - pingedNanos < limit / 3) return;
        if (silent >= limit && pingedNanos - heardNanos > 0) {
            close("silent for " + TimeUnit.NANOSECONDS.toMillis(silent) + " ms");
            return;
        }
        pingedNanos = now;
        send(new ClientFrame.Ping(0));
    }

    /** Returns when the data of this link was last known to be current. */
    long currentAtNanos() {
        return staleSinceNanos.orElse(heardNanos);
    }

    boolean isClosed() {
        return closed.get();
    }

    boolean isReady() {
        return ready && !closed.get();
    }

    /** Returns whether the link was ever ready, even if it is closed now. */
    boolean wasReady() {
        return ready;
    }

    long queuedBytes() {
        return queuedBytes.get();
    }

    void connected(Connector.Connection open) {
        connection = open;
        if (closed.get()) open.close();
        else flush();
    }

    boolean send(ClientFrame frame) {
        return send(ClientFrameCodec.encode(frame));
    }

    /** Queues a frame. Returns false if the link is closed, in which case the frame may not have been sent. */
    boolean send(byte[] frame) {
        if (closed.get()) return false;
        queuedBytes.addAndGet(frame.length);
        queue.add(frame);
        flush();
        return !closed.get();
    }

    private void flush() {
        Connector.Connection open = connection;
        if (open == null) return;
        while (!handingOut && !collecting && !queue.isEmpty() && sending.compareAndSet(false, true)) {
            ByteBuffer message = gather();
            CompletableFuture<?> sent;
            try {
                sent = open.send(message);
            } catch (RuntimeException e) {
                close(String.valueOf(e));
                return;
            }
            if (!sent.isDone() || sent.isCompletedExceptionally()) {
                sent.whenComplete((done, error) -> {
                    sending.set(false);
                    if (error == null) flush();
                    else close(String.valueOf(error));
                });
                return;
            }
            sending.set(false);
        }
    }

    /** Dequeues the frames that fit into one message, at least one. The caller must have set {@link #sending}. */
    private ByteBuffer gather() {
        byte[] frame = queue.poll();
        Encoder message = new Encoder(frame == null ? 16 : frame.length + 512);
        int taken = 0;
        while (frame != null) {
            FrameBatch.append(message, frame);
            taken += frame.length;
            byte[] next = queue.peek();
            if (next == null || message.size() + next.length > SessionProtocol.BATCH_BYTES_TARGET) break;
            frame = queue.poll();
        }
        queuedBytes.addAndGet(-taken);
        return ByteBuffer.wrap(message.toArray());
    }

    /** Stages that the application chains to a call run on the reading thread. Listeners run on another thread. */
    @Override
    public boolean mayBlock() {
        return owner.awaitsAnswers();
    }

    /** A large message on a slow network can outlast the heartbeat timeout, so every byte counts as a heartbeat. */
    @Override
    public void bytesArrived() {
        heardNanos = nanoClock.getAsLong();
    }

    @Override
    public void message(byte[] bytes, int offset, int length) {
        heardNanos = nanoClock.getAsLong();
        handingOut = true;
        try {
            FrameBatch.read(bytes, offset, length, this::handle);
        } catch (RuntimeException e) {
            close("unreadable message: " + e.getMessage());
        } finally {
            handingOut = false;
        }
        flush();
    }

    private void handle(Decoder in) {
        ServerFrame frame = ServerFrameCodec.decode(in);
        if (frame instanceof ServerFrame.Hello hello) {
            nodeId = hello.memberId();
            ready = owner.ready(this, hello);
        } else if (frame instanceof ServerFrame.Failure notice && notice.id() == SessionProtocol.DATA_AGE_ID) {
            long ageNanos = TimeUnit.MILLISECONDS.toNanos(notice.retryAfterMillis());
            staleSinceNanos = ageNanos == 0 ? OptionalLong.empty() : OptionalLong.of(heardNanos - ageNanos);
        } else if (frame instanceof ServerFrame.Failure notice && notice.id() == SessionProtocol.PREDECESSORS_ID) {
            predecessors = List.of(notice.message().split(",", -1));
        } else if (frame instanceof ServerFrame.Pong pong) {
            if (pong.id() == LAST_PING_ID)
                Optional.ofNullable(drains.poll()).ifPresent(drained -> drained.complete(null));
        } else {
            owner.frame(this, frame);
        }
    }

    @Override
    public void closed(String reason) {
        close(reason);
    }

    /** Completes when the node has handled every frame that was sent so far, or the link has closed. Call it once, before closing. */
    CompletableFuture<Void> drain() {
        CompletableFuture<Void> drained = new CompletableFuture<>();
        drains.add(drained);
        send(new ClientFrame.Ping(LAST_PING_ID));
        if (closed.get()) drained.complete(null);
        return drained;
    }

    void close(String reason) {
        if (!closed.compareAndSet(false, true)) return;
        drains.forEach(drained -> drained.complete(null));
        Connector.Connection open = connection;
        if (open != null) open.close();
        owner.lost(this, reason);
    }

    /** Runs work on the ticking thread, and sends the frames that it adds to a link, if there is one, in one message. */
    static void sendTogether(@Nullable Link link, Runnable work) {
        if (link == null) {
            work.run();
            return;
        }
        link.collecting = true;
        try {
            work.run();
        } finally {
            link.collecting = false;
            link.flush();
        }
    }
}
