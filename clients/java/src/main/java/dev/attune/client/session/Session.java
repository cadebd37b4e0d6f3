package dev.attune.client.session;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.session.ClientFrame;
import dev.attune.model.session.NodeLoad;
import dev.attune.model.session.ServerFrame;
import dev.attune.model.session.SessionProtocol;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The client's side of the session protocol. A session keeps one connection to any of the nodes, and sends calls and
 * streams over it. After a reconnection, it reopens the streams and retries the calls until their deadlines.
 *
 * <p>A timer thread calls {@link #tick}, which handles deadlines, retries, pings and reconnections. Everything else
 * runs on the caller's thread or the connection's thread. Thread-safe.
 */
public final class Session implements AutoCloseable {
    private static final long NANOS_PER_MILLI = 1_000_000;

    /** The clients of a busy node ping less often, so that together they send about 1,000 pings per second. */
    private static final long SILENCE_MILLIS_PER_INSTANCE = 3;

    private static final long BUSY_SILENCE_MILLIS_MAX = 15_000;

    private final SessionOptions options;
    private final LongSupplier nanoClock;
    private final RandomGenerator random;
    private final CallTable calls;
    private final LinkHandover move = new LinkHandover();
    private final OutageLog outages = new OutageLog(System.getLogger(Session.class.getName())::log);
    private final NodeSelector nodes;
    private final AtomicLong streamIds = new AtomicLong();
    private final ConcurrentHashMap<Long, Stream> streamsById = new ConcurrentHashMap<>();
    private final Set<Stream> streams = ConcurrentHashMap.newKeySet();
    private final Dialer dialer;
    private final ClusterBinding cluster;
    private final Set<Ticking> ticking = ConcurrentHashMap.newKeySet();

    /** The link in use; written under this session's lock. */
    private volatile @Nullable Link link;

    // The link that hurry() last pinged, and the time of that ping.
    private volatile @Nullable Link doubted;
    private volatile long doubtedNanos;

    private volatile String trouble = "not connected yet";
    // The last contact over an earlier link.
    private volatile long lastHeardNanos;
    private volatile @Nullable AttuneException refusal;
    private volatile boolean closed;
    // What the attempts since the last connection have shown.
    private volatile boolean catchingUp;
    private volatile boolean timedOut;
    private volatile Runnable wake = () -> {};
    private volatile Predicate<Stream> announcesClose = voter -> true;

    public Session(SessionOptions options, Connector connector, LongSupplier nanoClock, RandomGenerator random) {
        this.options = options;
        this.nanoClock = nanoClock;
        this.random = random;
        this.nodes = new NodeSelector(options.endpoints(), random);
        this.calls = new CallTable(options.inFlightMax());
        this.cluster = new ClusterBinding(options.clusterId());
        this.lastHeardNanos = nanoClock.getAsLong();
        this.dialer = new Dialer(options, connector, nanoClock, random, new LinkEvents());
    }

    /** Sends a call. Its future completes on the connection's thread or the timer thread. */
    public <T> CompletableFuture<T> submit(Call<T> call) {
        if (closed) {
            call.failed(ErrorCode.UNAVAILABLE, "client is closed");
            return call;
        }
        Link current = link;
        if (current != null && current.queuedBytes() > options.queuedBytesMax()) {
            call.failed(
                    ErrorCode.OVERLOADED,
                    "too much is waiting to be sent: over " + options.queuedBytesMax() + " bytes");
            return call;
        }
        if (!calls.add(call, nanoClock.getAsLong())) {
            call.failed(ErrorCode.OVERLOADED, "too many calls are unanswered: " + options.inFlightMax());
            return call;
        }
        if (call.bytes.length > SessionProtocol.CLIENT_FRAME_BYTES_MAX) {
            if (calls.take(call))
                call.failed(
                        ErrorCode.TOO_LARGE,
                        "request: " + call.bytes.length + " bytes (expected: <= "
                                + SessionProtocol.CLIENT_FRAME_BYTES_MAX + ")");
            return call;
        }
        if (!move.holds(call)) send(call);
        wake.run();
        return call;
    }

    private void send(Call<?> call) {
        Link current = link;
        if (current != null && current.isReady()) sendOn(current, call);
    }

    private void sendOn(Link current, Call<?> call) {
        if (call.startAttempt(current)) current.send(call.bytes);
    }

    /** Opens a stream as soon as the session is connected. */
    public void open(Stream stream) {
        streams.add(stream);
        wake.run();
        Link current = link;
        if (current != null && current.isReady()) openOn(current, stream);
    }

    /** Closes a stream. Frames that are still in flight are dropped. */
    public void close(Stream stream) {
        boolean orderly = !stream.isVoter() || announcesClose.test(stream);
        synchronized (stream) {
            if (!streams.contains(stream)) return;
            streamsById.remove(stream.id, stream);
            Link current = stream.openOn;
            if (current != null && orderly) current.send(new ClientFrame.CloseStream(stream.id));
            // Remove it last, or another thread could close the connection before the frame is queued.
            streams.remove(stream);
            stream.openOn = null;
        }
    }

    /** Sets the test of whether the node may hear that a voter has closed its subscription. */
    void onStreamClose(Predicate<Stream> orderly) {
        announcesClose = orderly;
    }

    List<Stream> listStreams() {
        return List.copyOf(streams);
    }

    /** Reports to the node that the client has processed {@code bytes} of the stream. */
    public void credit(Stream stream, long bytes) {
        synchronized (stream) {
            Link current = stream.openOn;
            if (current != null) current.send(new ClientFrame.Credit(stream.id, bytes));
        }
    }

    /** Sends a frame for an open stream. Without a connection, drops the frame and returns false. */
    public boolean say(Stream stream, LongFunction<ClientFrame> about) {
        synchronized (stream) {
            Link current = stream.openOn;
            if (current == null || !current.isReady()) return false;
            current.send(about.apply(stream.id));
            return true;
        }
    }

    private void openOn(Link current, Stream stream) {
        synchronized (stream.delivery) {
            synchronized (stream) {
                if (stream.openOn == current || !streams.contains(stream)) return;
                streamsById.remove(stream.id, stream);
                long id = streamIds.incrementAndGet();
                stream.id = id;
                stream.openOn = current;
                stream.waitsForReopen = false;
                streamsById.put(id, stream);
                current.send(stream.open(id));
            }
        }
    }

    /** A periodic task, which runs until it is removed. */
    public interface Ticking {
        /** Runs the task on the timer thread. Must not block. */
        void tick(long nowNanos);
    }

    /** Registers a task that runs on each tick. */
    public void add(Ticking one) {
        ticking.add(one);
        wake.run();
    }

    public void remove(Ticking one) {
        ticking.remove(one);
    }

    /** Returns the time of the session's monotonic clock, in nanoseconds. */
    public long nanoTime() {
        return nanoClock.getAsLong();
    }

    /** Returns whether the session is connected to a responsive node. */
    public boolean isConnected() {
        Link current = link;
        return current != null && current.isReady();
    }

    /** Returns whether the attempts to connect have failed at every node. A first attempt that is still in progress has not. */
    public boolean isUnreachable() {
        return !isConnected() && dialer.hasTriedAll();
    }

    /** Returns whether a node has said, since the last connection, that it will accept clients once it has caught up. */
    public boolean isNodeCatchingUp() {
        return catchingUp;
    }

    /** Returns whether a node may only be slow, as opposed to all of them refusing the connection. */
    public boolean mayBeSlow() {
        return refusal == null && (timedOut || !isUnreachable());
    }

    /** Returns the time without contact with the cluster, or 0. Time on a node without a leader is included. */
    public long silentNanos() {
        Link current = link;
        if (current != null && current.isReady()) return current.dataAgeNanos();
        long heard = current != null && current.wasReady() ? current.currentAtNanos() : lastHeardNanos;
        return Math.max(1, nanoClock.getAsLong() - heard);
    }

    /** Prefers the nodes of a data center, unless an earlier call named one. */
    public void preferDataCenter(String name) {
        nodes.prefer(name);
    }

    /** Returns the id of the session's server cluster, or null before the first response. */
    public @Nullable String clusterId() {
        return cluster.id();
    }

    public ClusterBinding cluster() {
        return cluster;
    }

    /** Returns a readable description of why the session is disconnected. */
    public String trouble() {
        return trouble;
    }

    /** Returns whether only pings are scheduled. The callback of {@link #onWork} runs when that changes. */
    boolean isIdle() {
        Link current = link;
        if (current == null || !current.isReady() || !calls.isEmpty() || !ticking.isEmpty() || move.next() != null)
            return false;
        return !(current == doubted && current.heardNanos - doubtedNanos < 0)
                && streams.stream().allMatch(each -> each.openOn == current && each.allowsIdle());
    }

    /** Returns whether the connection has closed since the last tick. */
    boolean isLost() {
        Link current = link;
        return current != null && current.isClosed();
    }

    /** Returns the time until the next connection attempt is due. */
    long dialInNanos() {
        if (link == null) return dialer.restNanos(nanoClock.getAsLong());
        return isLost() ? 0 : Long.MAX_VALUE;
    }

    /** Sets the callback that runs when an idle session may have new work. */
    void onWork(Runnable listener) {
        wake = listener;
    }

    /**
     * Handles deadlines, retries, pings and reconnections. One thread must call this method at least every 50 ms,
     * unless the session is idle.
     */
    public void tick() {
        long now = nanoClock.getAsLong();
        keepLink(now);
        handOver(now);
        Link current = link;
        if (!closed) logOutage(current, now);
        Link.sendTogether(current, () -> ticking.forEach(each -> each.tick(now)));
        boolean ready = current != null && current.isReady();
        boolean waiting = !calls.isEmpty();
        for (Call<?> call : calls.most()) {
            if (now - call.deadlineNanos >= 0) expire(call);
            else if (ready && current != null && move.next() == null) repeatIfDue(current, call, now);
        }
        if (!ready || current == null) return;
        for (Stream stream : streams) {
            if (stream.openOn != current && (!stream.waitsForReopen || now - stream.reopenAtNanos >= 0))
                openOn(current, stream);
        }
        // An idle link is pinged too, because the node closes connections that carry nothing.
        current.checkHeartbeat(now, waiting ? options.silenceMillis() : heartbeatTimeoutWithoutCallsMillis());
    }

    private void logOutage(@Nullable Link current, long now) {
        AttuneException refused = refusal;
        if (current == null || !current.isReady())
            outages.recordOutage(
                    refused == null ? trouble : String.valueOf(refused.getMessage()), refused != null, now);
        else if (current.dataAgeNanos() > 0)
            outages.recordOutage("node " + current.nodeId() + " has no contact with a leader", false, now);
        else outages.recordContact(current.nodeId(), now);
    }

    private long heartbeatTimeoutWithoutCallsMillis() {
        if (streams.isEmpty()) return options.idleMillis();
        long busyMillis = Math.min(BUSY_SILENCE_MILLIS_MAX, nodes.lastLoad() * SILENCE_MILLIS_PER_INSTANCE);
        return Math.max(options.silenceMillis(), busyMillis);
    }

    private void repeatIfDue(Link current, Call<?> call, long now) {
        Link last = call.sentOn;
        if (last != null && !last.isClosed()) return;
        if (!call.waitsForRetry || now - call.retryAtNanos >= 0) sendOn(current, call);
    }

    private void expire(Call<?> call) {
        if (!calls.take(call)) return;
        ErrorCode code = call.endAttempts() ? ErrorCode.OUTCOME_UNKNOWN : ErrorCode.DEADLINE_EXCEEDED;
        if (!call.openOutcome.isEmpty()) call.failed(ErrorCode.OUTCOME_UNKNOWN, call.openOutcome);
        else call.failed(code, "no answer within the deadline; " + trouble);
    }

    private void handOver(long now) {
        move.closeRetiredIfDue(now);
        URI target = move.due(now);
        if (target != null) dialer.dialSpare(target, now);
        Link next = move.next();
        if (next == null) return;
        Link former = link;
        boolean answered = calls.all().stream().allMatch(call -> call.sentOn == null);
        if (!answered && !move.isOverdue(now)) return;
        boolean moves;
        synchronized (this) {
            moves = answered && !next.isClosed() && link == former && !closed;
            if (moves) link = next;
        }
        if (moves) {
            trouble = "connected to " + next.nodeId();
            nodes.recordMove();
        }
        move.end(this::send);
        Link spare = moves ? former : next;
        if (spare != null && moves && !streams.isEmpty()) move.retire(spare);
        else if (spare != null) spare.close("one member is enough");
    }

    private void keepLink(long now) {
        if (closed) return;
        Link current = link;
        if (current != null && current.isClosed()) {
            lastHeardNanos = current.currentAtNanos();
            dialer.lost(current.endpoint(), nodes.lastLoad(), now);
            synchronized (this) {
                if (link == current) link = null;
                current = link;
            }
        }
        if (current == null) dialer.dial(now, null);
        else if (isSilent(current, now)) dialer.dial(now, current.endpoint());
    }

    /**
     * Speeds up failover for a caller that cannot wait for the heartbeat timeout. If the current node does not respond
     * promptly, the session also tries other nodes and switches to the first that responds.
     */
    public void hurry() {
        dialer.hurry();
        Link current = link;
        if (current == null || !current.isReady()) return;
        doubtedNanos = nanoClock.getAsLong();
        doubted = current;
        wake.run();
        current.send(new ClientFrame.Ping(0));
    }

    private boolean isSilent(Link current, long now) {
        return current == doubted
                && current.heardNanos - doubtedNanos < 0
                && now - doubtedNanos >= Dialer.SILENT_MILLIS * NANOS_PER_MILLI;
    }

    /** Returns the authentication error, if the session is disconnected because the nodes refuse the token. */
    public Optional<AttuneException> refusal() {
        return isConnected() ? Optional.empty() : Optional.ofNullable(refusal);
    }

    /**
     * Closes all streams, so that a rollout can tell an orderly shutdown from a crash. Completes when the node has seen
     * that. {@link #close()} would discard the frames that are still queued.
     */
    public CompletableFuture<Void> closeStreams() {
        List.copyOf(streams).forEach(this::close);
        return drain();
    }

    /** Completes when the node has seen the frames of the streams. */
    CompletableFuture<Void> drain() {
        boolean hadStreams = streamIds.get() > 0;
        Link current = link;
        return hadStreams && current != null && current.isReady()
                ? current.drain()
                : CompletableFuture.completedFuture(null);
    }

    @Override
    public void close() {
        List.copyOf(streams).forEach(this::close);
        Link current;
        synchronized (this) {
            closed = true;
            current = link;
        }
        dialer.close();
        move.closeRetired();
        if (current != null) current.close("client is closed");
        Link next = move.next();
        if (next != null) next.close("client is closed");
        for (Call<?> call : calls.all()) {
            if (!calls.take(call)) continue;
            call.failed(call.endAttempts() ? ErrorCode.OUTCOME_UNKNOWN : ErrorCode.UNAVAILABLE, "client is closed");
        }
        streams.clear();
        streamsById.clear();
    }

    private final class LinkEvents implements Link.Owner {
        @Override
        public boolean ready(Link current, ServerFrame.Hello hello) {
            if (!cluster.accepts(current, hello.clusterId(), isConnected())) return false;
            long now = nanoClock.getAsLong();
            if (dialer.isSpare(current) && isConnected() && move.begin(current, now)) {
                dialer.found(current);
                wake.run();
                return true;
            }
            if (!use(current, now)) return false;
            if (cluster.bind(current, hello.clusterId()))
                for (Stream each : streams)
                    if (!each.survivesRestore()) cancelled(each, ClusterBinding.cancellation(each));
            refusal = null;
            catchingUp = false;
            timedOut = false;
            trouble = "connected to " + hello.memberId();
            current.lastSuccessNanos = now;
            for (Call<?> call : calls.all()) repeatIfDue(current, call, now);
            for (Stream stream : streams) openOn(current, stream);
            return true;
        }

        private boolean use(Link current, long now) {
            Link former;
            synchronized (Session.this) {
                former = link;
                boolean needed = former == null || former.isClosed() || isSilent(former, now);
                if (!needed || closed) {
                    current.close("another member answered first");
                    return false;
                }
                link = current;
            }
            dialer.found(current);
            if (former != null) former.close("silent, while another member answers");
            return true;
        }

        @Override
        public void frame(Link current, ServerFrame frame) {
            if (frame instanceof ServerFrame.Result result) {
                Call<?> call = calls.find(result.id());
                if (call == null || !calls.take(call)) return;
                current.lastSuccessNanos = current.heardNanos;
                call.answered(result);
            } else if (frame instanceof ServerFrame.Released released) {
                Call<?> call = calls.find(released.id());
                if (call == null || !calls.take(call)) return;
                current.lastSuccessNanos = current.heardNanos;
                call.released(released);
            } else if (frame instanceof ServerFrame.Failure failure) {
                failed(current, failure);
            } else {
                Stream stream = streamsById.get(frame.id());
                if (stream == null) return;
                synchronized (stream.delivery) {
                    if (stream.openOn != current) return;
                    if (frame instanceof ServerFrame.Cancelled cancelled) {
                        if (!triesAnotherNode(current, stream, cancelled)) cancelled(stream, cancelled);
                    } else {
                        stream.tried.clear();
                        if (frame instanceof ServerFrame.Directed) nodes.recordDirective();
                        stream.received(frame);
                    }
                }
            }
        }

        /** A refusal may be the fault of one node, so it reaches the application only after each node was tried once. */
        private boolean triesAnotherNode(Link current, Stream stream, ServerFrame.Cancelled refusal) {
            if (!stream.recoversFrom(refusal.code())) return false;
            stream.tried.add(current.endpoint());
            Optional<URI> next = nodes.endpoints().stream()
                    .filter(each -> !stream.tried.contains(each))
                    .findFirst();
            if (next.isEmpty()) return false;
            stream.tried.add(next.get());
            dialer.prefer(next.get());
            current.close(refusal.code() + " from " + current.endpoint().getAuthority() + ": " + refusal.message());
            return true;
        }

        private void cancelled(Stream stream, ServerFrame.Cancelled frame) {
            boolean failed = frame.code().retry() == ErrorCode.Retry.NEVER;
            boolean permanent = failed && !stream.recoversFrom(frame.code());
            streamsById.remove(frame.id(), stream);
            if (permanent) streams.remove(stream);
            if (failed) stream.ended(frame);
            if (permanent) return;
            synchronized (stream) {
                long delay = (failed ? options.reconnect() : options.retry()).delayMillis(stream.attempts++, random);
                stream.scheduleReopen(frame, nanoClock.getAsLong() + delay * NANOS_PER_MILLI);
            }
            wake.run();
        }

        private void failed(Link current, ServerFrame.Failure failure) {
            if (failure.id() == 0) {
                current.close(failure.code() + ": " + failure.message());
                return;
            }
            // Watches and subscriptions do not follow the leader, so that they remain spread over the nodes.
            if (failure.id() == SessionProtocol.LEADER_HINT_ID && streams.isEmpty())
                move.hinted(failure.message(), options.endpoints());
            if (failure.id() == SessionProtocol.NODES_ID && current == link) {
                nodes.select(current.endpoint(), current.nodeId(), NodeLoad.parse(failure.message()), streams.size())
                        .ifPresent(move::request);
                dialer.useEndpoints(nodes.endpoints());
            }
            Call<?> call = calls.find(failure.id());
            if (call == null) return;
            ErrorCode code = failure.code();
            if (!RetryRules.isRetried(code)) {
                if (!calls.take(call)) return;
                call.endAttempts();
                boolean open = call.maybeDone && !RetryRules.coversAllAttempts(code);
                call.failed(open ? ErrorCode.OUTCOME_UNKNOWN : code, failure.message());
                return;
            }
            if (code == ErrorCode.OUTCOME_UNKNOWN && call.mutation) call.maybeDone = true;
            if (code == ErrorCode.OUTCOME_UNKNOWN && failure.retryAfterMillis() > 0)
                call.openOutcome = failure.message();
            long now = nanoClock.getAsLong();
            long delay = Math.max(failure.retryAfterMillis(), options.retry().delayMillis(call.attempts++, random));
            call.awaitRetry(current, now + delay * NANOS_PER_MILLI);
            trouble = code + " from " + current.endpoint().getAuthority() + ": " + failure.message();
            // This node may be the only one that cannot reach a quorum, so try another.
            boolean stuck = now - current.lastSuccessNanos > NANOS_PER_MILLI * 1_000;
            if (code == ErrorCode.UNAVAILABLE && stuck && options.endpoints().size() > 1) current.close(trouble);
        }

        @Override
        public boolean awaitsAnswers() {
            return !calls.isEmpty();
        }

        @Override
        public void lost(Link current, String reason) {
            Link used = link;
            if (used == null || used == current) trouble = reason;
            if (!isConnected() && reason.endsWith(SessionProtocol.CATCHING_UP)) catchingUp = true;
            if (!isConnected() && (current.wasReady() || ConnectFailureMessages.indicatesOverload(reason)))
                timedOut = true;
            wake.run();
        }

        @Override
        public void refused(AttuneException reason) {
            refusal = reason;
        }
    }
}
