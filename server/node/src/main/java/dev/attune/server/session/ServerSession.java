package dev.attune.server.session;

import dev.attune.access.Principal;
import dev.attune.http.Accidents;
import dev.attune.http.RequestMemory;
import dev.attune.http.RequestWarnings;
import dev.attune.http.WorkerPool;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.Reservation;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.kv.OperationResult;
import dev.attune.model.session.ClientFrame;
import dev.attune.model.session.ClientFrameCodec;
import dev.attune.model.session.FrameBatch;
import dev.attune.model.session.ServerFrame;
import dev.attune.model.session.ServerFrameCodec;
import dev.attune.model.session.SessionProtocol;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.MalformedException;
import dev.attune.rollout.agent.ClientTraits;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.delivery.votes.Voters;
import dev.attune.services.instances.InstanceRegistry;
import dev.attune.services.instances.subscribe.SubscriptionService;
import dev.attune.services.instances.subscribe.SubscriptionSink;
import dev.attune.services.write.publish.PublishService;
import dev.attune.services.write.publish.WriteOptions;
import dev.attune.services.write.record.DeliveryStatus;
import dev.attune.services.write.record.PublishResult;
import dev.attune.store.CommandResult;
import dev.attune.store.WatchSpec;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.internal.buffer.BufferInternal;
import io.vertx.core.internal.http.WebSocketInternal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One client's connection. Frames are handled on the socket's event loop, and any thread may add responses. */
final class ServerSession implements ClientFrame.Handler {
    private static final Logger LOG = LoggerFactory.getLogger(ServerSession.class);

    /** Reading from a client pauses while more than this is queued for it. */
    private static final long WAITING_BYTES_PAUSE = 8 << 20;

    /** A client is disconnected when more than this is queued for it. */
    private static final long WAITING_BYTES_MAX = 4L * SessionProtocol.SERVER_MESSAGE_BYTES_MAX;

    private static final long OVERLOADED_RETRY_MILLIS = 50;
    private static final long OPEN_RETRY_MILLIS = 120_000;

    private static final int PENDING_CALL_BYTES = 768;
    private static final int FRAME_OBJECTS_MAX = 150_000;
    private static final int UNCOUNTED_LEASE_CALLS = 16;
    private static final short STATUS_MALFORMED = 1007;
    private static final short STATUS_POLICY = 1008;
    private static final short STATUS_TRY_LATER = 1013;

    private final SessionServices services;
    private final SessionRoutes.Gate gate;
    private final ServerWebSocket socket;
    private final String host;
    private final Principal principal;
    private final FrameOutbox outbox;
    private final Context loop;
    private final SubscriptionThrottle throttle;
    private final TopologyNotices notices;
    private final AtomicInteger inFlight = new AtomicInteger();
    private final AtomicInteger leaseCalls = new AtomicInteger();
    private final ConcurrentHashMap<Long, Feed> feeds = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<Long, SessionInstance> present = new ConcurrentHashMap<>();
    private final Set<RequestMemory> requests = ConcurrentHashMap.newKeySet();
    // The size of the frame that is being handled.
    private long frameBytes;
    private boolean used;
    private boolean paused;
    private volatile boolean closed;

    ServerSession(
            SessionServices services,
            SessionRoutes.Gate gate,
            ServerWebSocket socket,
            Principal principal,
            Context loop,
            SubscriptionThrottle throttle) {
        this.loop = loop;
        this.throttle = throttle;
        this.gate = gate;
        this.services = services;
        this.socket = socket;
        this.host = String.valueOf(socket.remoteAddress().hostAddress());
        this.principal = principal;
        this.outbox =
                new FrameOutbox(socket, loop, this::drained, services.memory().responses(), services.metrics());
        this.notices = new TopologyNotices(services.topology(), outbox);
    }

    /** @param onClose runs when the connection has closed */
    void start(ServerFrame.Hello hello, Runnable onClose) {
        MemoryPool share = services.memory().requests();
        InboundMeter meter = new InboundMeter(
                share, () -> socket.close(STATUS_TRY_LATER, share.refusal().getMessage()));
        Channel channel = ((WebSocketInternal) socket).channelHandlerContext().channel();
        channel.pipeline().addFirst(meter);
        channel.closeFuture().addListener(gone -> onClose.run());
        socket.binaryMessageHandler(message -> {
            meter.reset();
            message(message);
        });
        socket.textMessageHandler(text -> socket.close(STATUS_MALFORMED, "text message (expected: binary)"));
        socket.exceptionHandler(gone -> end());
        socket.endHandler(gone -> end());
        RestoredClusterClients restored = gate.restored();
        if (restored != null)
            restored.acceptedPredecessors()
                    .ifPresent(ids -> outbox.add(ServerFrameCodec.encode(new ServerFrame.Failure(
                            SessionProtocol.PREDECESSORS_ID, ErrorCode.FAILED_PRECONDITION, ids, 0))));
        notices.sendDue(false);
        outbox.add(ServerFrameCodec.encode(hello));
    }

    /** Closes the session if it serves instances, and returns their number. Callable from any thread. */
    int closeToRebalance() {
        int instances = present.size();
        if (instances > 0) socket.close(STATUS_TRY_LATER, "rebalancing: connect to another node");
        return instances;
    }

    private void end() {
        if (closed) return;
        closed = true;
        outbox.close();
        requests.forEach(RequestMemory::abandon);
        feeds.values().forEach(Feed::close);
        feeds.clear();
        present.keySet().forEach(this::removeInstance);
        RestoredClusterClients restored = gate.restored();
        if (restored != null && !used) restored.recordUnusedSession(host);
    }

    private void message(Buffer message) {
        used = true;
        // Vert.x has copied the message to the heap.
        ByteBuf bytes = ((BufferInternal) message).getByteBuf();
        try {
            if (message.length() > SessionProtocol.CLIENT_MESSAGE_BYTES_MAX)
                throw new MalformedException("message: " + message.length() + " bytes (expected: <= "
                        + SessionProtocol.CLIENT_MESSAGE_BYTES_MAX + ")");
            FrameBatch.read(bytes.array(), bytes.arrayOffset() + bytes.readerIndex(), message.length(), this::frame);
        } catch (MalformedException e) {
            socket.close(STATUS_MALFORMED, brief(e));
            end();
            return;
        }
        notices.sendDue(!present.isEmpty());
        if (outbox.waitingBytes() > WAITING_BYTES_PAUSE && !paused) {
            paused = true;
            socket.pause();
        }
    }

    private static String brief(MalformedException e) {
        String text = String.valueOf(e.getMessage());
        return text.length() > 100 ? text.substring(0, 100) : text;
    }

    private void frame(Decoder in) {
        if (in.remaining() > SessionProtocol.CLIENT_FRAME_BYTES_MAX)
            throw new MalformedException("frame: " + in.remaining() + " bytes (expected: <= "
                    + SessionProtocol.CLIENT_FRAME_BYTES_MAX + ")");
        services.metrics().countReceived();
        frameBytes = in.remaining();
        ClientFrame frame = ClientFrameCodec.decode(in.limitObjects(FRAME_OBJECTS_MAX));
        if (!closed) frame.accept(this);
    }

    /** Called on the event loop after a write. */
    private void drained() {
        if (closed) return;
        long waiting = outbox.waitingBytes();
        if (paused && waiting < WAITING_BYTES_PAUSE / 2) {
            paused = false;
            socket.resume();
        }
        if (waiting < Feed.WAITING_BYTES_MAX) for (Feed feed : feeds.values()) feed.resumeIfRoom();
    }

    @Override
    public void read(ClientFrame.Read frame) {
        ReadLevel level = frame.linearizable() ? ReadLevel.LINEARIZABLE : ReadLevel.atLeast(frame.minRevision());
        call(frame.id(), () -> holdFrame(() -> services.keys().read(principal, frame.operation(), level)));
    }

    @Override
    public void write(ClientFrame.Write frame) {
        notices.countWrite();
        Supplier<CompletableFuture<CommandResult>> write =
                () -> services.keys().write(principal, frame.requestId(), frame.operation());
        // The writes share counts only one of the three copies of a pending write.
        call(
                frame.id(),
                frameBytes <= MemoryPool.SMALL_BYTES
                        ? write
                        : () -> services.memory().parsing().during(2 * frameBytes, write));
    }

    @Override
    public void compact(ClientFrame.Compact frame) {
        call(frame.id(), () -> services.keys().compact(principal, frame.revision()));
    }

    @Override
    public void grantLease(ClientFrame.GrantLease frame) {
        call(frame.id(), () -> services.keys().grantLease(principal, frame.leaseId(), frame.ttlMillis()));
    }

    @Override
    public void revokeLease(ClientFrame.RevokeLease frame) {
        callLease(frame.id(), () -> services.keys().revokeLease(principal, frame.leaseId()));
    }

    @Override
    public void keepAlive(ClientFrame.KeepAlive frame) {
        callLease(
                frame.id(),
                () -> services.keys()
                        .keepAlive(principal, frame.leaseId())
                        .thenApply(ttl -> CommandResult.ok(0, null)));
    }

    @Override
    public void ping(ClientFrame.Ping frame) {
        outbox.add(ServerFrameCodec.encode(new ServerFrame.Pong(frame.id())));
    }

    @Override
    public void publish(ClientFrame.Publish frame) {
        notices.countWrite();
        WriteOptions options = new WriteOptions(frame.message(), frame.base()).withoutCanary();
        startWrite(
                frame.id(),
                frame.file(),
                "put " + frame.file(),
                publisher -> publisher.publish(principal, frame.file(), frame.text(), options));
    }

    @Override
    public void rollBack(ClientFrame.RollBack frame) {
        WriteOptions options = new WriteOptions(frame.message(), frame.base());
        startWrite(
                frame.id(),
                frame.file(),
                "rollback " + frame.file() + " " + frame.release(),
                publisher -> publisher.rollback(principal, frame.file(), frame.release(), options));
    }

    /** @param command the CLI's arguments for the same write */
    private void startWrite(long id, Coordinate file, String command, Function<PublishService, PublishResult> write) {
        PublishService publisher = services.files().publisher();
        RequestWarnings warnings = new RequestWarnings();
        startFileCall(
                id,
                () -> warnings.collect(() -> {
                    PublishResult done = Accidents.runWithoutOption(
                            principal, command, Set.of(), () -> awaitOutcome(id, write.apply(publisher)));
                    publisher.checkContent(principal, file, done);
                    return encodeReleased(id, done, warnings);
                }));
    }

    /**
     * Reports an open outcome, and waits for the final one. The client keeps the call until its own deadline, and does not retry it before the
     * final response. If the deadline comes first, the call fails with this report.
     */
    private PublishResult awaitOutcome(long id, PublishResult written) {
        DeliveryStatus.Open open = written.delivery().open();
        if (open == null) return written;
        AttuneException report = DeliveryStatus.toUnknownOutcome(open.rollout(), "its rollout has not ended yet");
        outbox.add(ServerFrameCodec.encode(
                new ServerFrame.Failure(id, report.code(), String.valueOf(report.getMessage()), OPEN_RETRY_MILLIS)));
        return written.awaitEnd();
    }

    @Override
    public void readFile(ClientFrame.ReadFile frame) {
        startFileCall(frame.id(), () -> {
            var reader = services.files().reader();
            var view = frame.release() == 0
                    ? reader.read(principal, frame.file(), ReadLevel.LINEARIZABLE)
                    : reader.read(principal, frame.file(), frame.release(), ReadLevel.LINEARIZABLE);
            services.memory().responses().requireRoom(view.release().text().size());
            return ServerFrameCodec.encode(
                    new ServerFrame.Released(frame.id(), view.revision(), false, view.release()));
        });
    }

    /** Runs a blocking call that returns its response frame. */
    private void startFileCall(long id, Supplier<byte[]> call) {
        start(id, () -> holdFrame(() -> onWorker(call)), this::answerFrame);
    }

    /** Counts the current frame while its call waits, for example for the leader. */
    private <T> CompletableFuture<T> holdFrame(Supplier<CompletableFuture<T>> call) {
        return services.memory().parsing().during(PENDING_CALL_BYTES + frameBytes * MemoryBudget.PARSE_WEIGHT, call);
    }

    /** A few calls are never refused, so that the load of other clients cannot make a lease expire. */
    private void callLease(long id, Supplier<CompletableFuture<CommandResult>> start) {
        call(id, () -> {
            var started = leaseCalls.get() < UNCOUNTED_LEASE_CALLS ? start.get() : holdFrame(start);
            leaseCalls.incrementAndGet();
            return started.whenComplete((done, failure) -> leaseCalls.decrementAndGet());
        });
    }

    private byte[] encodeReleased(long id, PublishResult done, RequestWarnings warnings) {
        List<String> all = new ArrayList<>(warnings.listNotes());
        warnings.list().forEach(each -> all.add(each.message() + " [" + each.code() + "]"));
        return ServerFrameCodec.encode(
                new ServerFrame.Released(id, done.revision(), done.created(), done.release(), all));
    }

    private void call(long id, Supplier<CompletableFuture<CommandResult>> start) {
        start(id, start, this::answer);
    }

    private <T> void start(long id, Supplier<CompletableFuture<T>> start, Answer<T> answer) {
        if (inFlight.get() >= SessionProtocol.IN_FLIGHT_MAX) {
            outbox.add(ServerFrameCodec.encode(new ServerFrame.Failure(
                    id,
                    ErrorCode.OVERLOADED,
                    "calls in flight: " + SessionProtocol.IN_FLIGHT_MAX,
                    OVERLOADED_RETRY_MILLIS)));
            return;
        }
        try {
            gate.rateLimit().accept(principal.tokenId());
            CompletableFuture<T> started = start.get();
            inFlight.incrementAndGet();
            started.whenComplete((result, error) -> {
                inFlight.decrementAndGet();
                answer.answer(id, result, error);
            });
        } catch (AttuneException e) {
            outbox.add(failure(id, e));
        }
    }

    /** Converts the outcome of a call to its response frame. */
    @FunctionalInterface
    private interface Answer<T> {
        void answer(long id, @Nullable T result, @Nullable Throwable error);
    }

    private void answerFrame(long id, byte @Nullable [] frame, @Nullable Throwable error) {
        if (closed) return;
        if (error != null) outbox.add(failure(id, error));
        else if (frame != null) outbox.add(frame);
    }

    private void answer(long id, @Nullable CommandResult result, @Nullable Throwable error) {
        if (closed) return;
        if (error != null) outbox.add(failure(id, error));
        else if (result == null) outbox.add(failure(id, new AttuneException(ErrorCode.INTERNAL, "no result")));
        else if (result.error() != null) outbox.add(failure(id, new AttuneException(result.error(), result.message())));
        else answer(id, result.revision(), result.result());
        if (outbox.waitingBytes() > WAITING_BYTES_MAX) {
            socket.close(STATUS_POLICY, "answers are not read");
            end();
        }
    }

    private void answer(long id, long revision, @Nullable OperationResult result) {
        byte[] frame = ServerFrameCodec.encode(new ServerFrame.Result(id, revision, result));
        if (frame.length > SessionProtocol.SERVER_MESSAGE_BYTES_MAX - 16)
            frame = failure(
                    id,
                    new AttuneException(
                            ErrorCode.TOO_LARGE, "answer: " + frame.length + " bytes; read it in parts with a limit"));
        outbox.add(frame);
    }

    private static byte[] failure(long id, Throwable error) {
        Throwable cause = error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
        if (cause instanceof AttuneException known) {
            long wait = known.code() == ErrorCode.OVERLOADED ? OVERLOADED_RETRY_MILLIS : 0;
            return ServerFrameCodec.encode(
                    new ServerFrame.Failure(id, known.code(), String.valueOf(known.getMessage()), wait));
        }
        LOG.error("event=session-call-failed", cause);
        return ServerFrameCodec.encode(
                new ServerFrame.Failure(id, ErrorCode.INTERNAL, "an internal error; see the server's log", 0));
    }

    @Override
    public void openWatch(ClientFrame.OpenWatch frame) {
        open(frame.id(), frame.credit(), feed -> {
            ClientFrame.Wants wants = frame.wants();
            WatchSpec spec = new WatchSpec(
                    frame.range(),
                    frame.startRevision(),
                    wants.previous(),
                    wants.puts(),
                    wants.deletes(),
                    wants.progress(),
                    wants.fragmentBytesMax());
            Keyspace.Watch watch = services.keys().watch(principal, spec).apply(feed);
            feed.attach(new Feed.Source(watch::resume, watch::close));
        });
    }

    @Override
    public void subscribe(ClientFrame.Subscribe frame) {
        InstanceSpec spec = principal.limitFlags(frame.instance());
        open(frame.id(), frame.credit(), feed -> {
            SubscriptionService.Criteria criteria = new SubscriptionService.Criteria(
                    spec,
                    Set.copyOf(frame.files()),
                    true,
                    frame.resumeAfterRevision(),
                    frame.votes(),
                    frame.openWrites());
            Function<SubscriptionSink, SubscriptionService.Subscription> wanted =
                    services.subscriptions().subscribe(principal, criteria);
            InstanceRegistry instances = services.fleet().instances();
            boolean observes = !frame.votes() || principal.isObserver(spec.environment(), spec.application());
            InstanceRegistry.Entry entry = observes
                    ? instances.follows(principal, spec, criteria.files(), host)
                    : instances.joined(principal, spec, criteria.files(), frame.votes(), host);
            Voters voters = observes
                    ? Voters.NONE
                    : services.fleet().voters().with(new ClientTraits(true, frame.resumeAfterRevision() == 0));
            Reservation waiting = services.memory().subscriptions().reservation();
            waiting.resize(criteria.estimateBytes());
            SessionInstance one = new SessionInstance(spec, entry, waiting, observes, criteria.receipts());
            present.put(frame.id(), one);
            Runnable start = () -> one.start(wanted, feed, voters);
            if (throttle.admit(one, frame.resumeAfterRevision() > 0, () -> loop.runOnContext(go -> start.run())))
                start.run();
        });
    }

    private void removeInstance(long id) {
        SessionInstance one = present.remove(id);
        if (one == null) return;
        throttle.cancel(one);
        if (gate.accessEnded().test(principal)) one.noteCutOff();
        one.leave();
    }

    @Override
    public void report(ClientFrame.Report frame) {
        SessionInstance one = present.get(frame.id());
        if (one != null) one.report(frame);
    }

    @Override
    public void answered(ClientFrame.Answered frame) {
        SessionInstance one = present.get(frame.id());
        if (one == null || one.offer(frame.answer())) return;
        // The instance reconnects and is asked again.
        socket.close(STATUS_TRY_LATER, services.memory().rollouts().refusal().getMessage());
        end();
    }

    @Override
    public void startFailed(ClientFrame.StartFailed frame) {
        boolean toStore = present.values().stream()
                .anyMatch(each ->
                        each.spec().equals(principal.limitFlags(frame.instance())) && each.startFailed(frame.cause()));
        startFileCall(frame.id(), () -> {
            if (!toStore)
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION, "The instance has no subscription with files in this session.");
            services.fleet().startFailures().accept(principal, frame);
            return ServerFrameCodec.encode(new ServerFrame.Result(frame.id(), 0, null));
        });
    }

    @Override
    public void measured(ClientFrame.Measured frame) {
        SessionInstance one = present.get(frame.id());
        if (one != null) services.fleet().metrics().accept(principal, one.spec(), frame);
    }

    private void open(long id, long credit, Consumer<Feed> start) {
        Feed feed = new Feed(id, credit, outbox, () -> {
            feeds.remove(id);
            removeInstance(id);
        });
        try {
            if (feeds.size() >= SessionProtocol.STREAMS_MAX)
                throw new AttuneException(ErrorCode.TOO_LARGE, "streams: " + SessionProtocol.STREAMS_MAX);
            if (feeds.putIfAbsent(id, feed) != null)
                throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "stream " + id + ": open already");
            start.accept(feed);
        } catch (AttuneException e) {
            feeds.remove(id, feed);
            outbox.add(ServerFrameCodec.encode(
                    new ServerFrame.Cancelled(id, e.code(), String.valueOf(e.getMessage()), 0)));
        }
    }

    @Override
    public void credit(ClientFrame.Credit frame) {
        Feed feed = feeds.get(frame.id());
        if (feed != null) feed.credit(frame.bytes());
    }

    @Override
    public void exiting(ClientFrame.Exiting frame) {
        SessionInstance instance = present.get(frame.id());
        if (instance != null) instance.noteExit();
    }

    @Override
    public void closeStream(ClientFrame.CloseStream frame) {
        SessionInstance instance = present.get(frame.id());
        if (instance != null) instance.depart();
        Feed feed = feeds.remove(frame.id());
        if (feed != null) feed.close();
        removeInstance(frame.id());
    }

    private <T> CompletableFuture<T> onWorker(Supplier<T> call) {
        if (services.workers() instanceof WorkerPool pool) pool.requireRoom();
        return CompletableFuture.supplyAsync(() -> runAsRequest(call), services.workers());
    }

    private <T> T runAsRequest(Supplier<T> call) {
        RequestMemory request = new RequestMemory(services.memory(), () -> false);
        requests.add(request);
        if (closed) request.abandon();
        try {
            return request.run(call);
        } finally {
            requests.remove(request);
        }
    }
}
