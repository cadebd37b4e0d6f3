package dev.attune.server.session;

import dev.attune.model.session.RecentProposals;
import dev.attune.model.session.ServerFrame;
import dev.attune.model.session.ServerFrameCodec;
import dev.attune.model.session.UpdateHeader;
import dev.attune.services.instances.subscribe.SharedUpdate;
import dev.attune.services.instances.subscribe.SubscriptionMessage;
import dev.attune.services.instances.subscribe.SubscriptionSink;
import dev.attune.store.WatchEvents;
import dev.attune.store.WatchMessage;
import dev.attune.store.WatchSink;
import java.lang.ref.SoftReference;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One watch or subscription of a session. It accepts messages while the client has credit and the session's buffer has
 * space, and refuses them otherwise. A slow client therefore holds no further memory (W11).
 */
final class Feed implements WatchSink, SubscriptionSink {
    /** A client's streams accept no messages while this much is queued for it. */
    static final long WAITING_BYTES_MAX = 1 << 20;

    private final long id;
    private final FrameOutbox outbox;
    private final Runnable ended;
    private final AtomicLong credit;
    private final byte[] eventsHead;
    // These two are used only by the subscription, which offers one message at a time. Proposals are outside the memory
    // budget.
    private final RecentProposals<SoftReference<SharedUpdate>> proposals = new RecentProposals<>();
    private boolean betweenSteps;
    private volatile boolean refused;
    private volatile boolean closed;
    private volatile @Nullable Source source;

    /** The watch or subscription that produces the messages. */
    record Source(Runnable resume, Runnable close) {}

    /** @param ended called when the source reports its end */
    Feed(long id, long credit, FrameOutbox outbox, Runnable ended) {
        this.id = id;
        this.outbox = outbox;
        this.ended = ended;
        this.credit = new AtomicLong(credit);
        this.eventsHead = ServerFrameCodec.eventsHead(id);
    }

    /** Sets the source, and resumes it if messages were already refused. */
    void attach(Source to) {
        source = to;
        if (closed) to.close().run();
        else resumeIfRoom();
    }

    void credit(long bytes) {
        credit.accumulateAndGet(bytes, (old, more) -> Math.min(old + more, Integer.MAX_VALUE));
        resumeIfRoom();
    }

    void resumeIfRoom() {
        Source from = source;
        if (from == null || !refused || !hasRoom()) return;
        refused = false;
        from.resume().run();
    }

    void close() {
        closed = true;
        Source from = source;
        if (from != null) from.close().run();
    }

    private boolean hasRoom() {
        return credit.get() > 0 && outbox.waitingBytes() < WAITING_BYTES_MAX;
    }

    /** Checks again after setting the flag, because the buffer may drain before any other thread can see the flag. */
    private boolean refuses(Supplier<byte[]> body) {
        if (hasRoom() && outbox.hasRoom(body.get())) return false;
        refused = true;
        if (!hasRoom() || !outbox.hasRoom(body.get())) return true;
        refused = false;
        return false;
    }

    private static byte[] bodyOf(@Nullable Object message) {
        if (message instanceof WatchEvents events) return events.encoded().unsafeArray();
        if (message instanceof SubscriptionMessage.Directed directed) return bodyOf(directed.update());
        return message instanceof SharedUpdate update ? update.encoded().unsafeArray() : new byte[0];
    }

    @Override
    public boolean offer(WatchMessage message) {
        if (closed) return true;
        if (message instanceof WatchMessage.Cancelled cancelled) {
            ended.run();
            outbox.add(ServerFrameCodec.encode(new ServerFrame.Cancelled(
                    id, cancelled.code(), cancelled.message(), cancelled.compactedRevision())));
            return true;
        }
        if (refuses(() -> bodyOf(message))) return false;
        if (message instanceof WatchEvents events) {
            send(eventsHead, bodyOf(events));
        } else if (message instanceof WatchMessage.Progress progress) {
            outbox.add(ServerFrameCodec.encode(new ServerFrame.Progress(id, progress.revision())));
        }
        return true;
    }

    @Override
    public boolean offer(SubscriptionMessage message) {
        if (closed) return true;
        if (message instanceof SubscriptionMessage.Ended over) {
            ended.run();
            outbox.add(ServerFrameCodec.encode(new ServerFrame.Cancelled(id, over.code(), over.message(), 0)));
            return true;
        }
        if (message instanceof SubscriptionMessage.Step step) return offerStep(step);
        if (refuses(() -> bodyOf(message))) return false;
        if (message instanceof SubscriptionMessage.Directed directed) {
            SharedUpdate proposal = directed.update();
            proposals.record(directed.directive(), proposal == null ? null : new SoftReference<>(proposal));
            send(ServerFrameCodec.directedHead(id, directed.directive()), bodyOf(directed));
        } else {
            send(ServerFrameCodec.configHead(id, null), bodyOf(message));
        }
        return true;
    }

    private boolean offerStep(SubscriptionMessage.Step step) {
        SharedUpdate update = step.update();
        boolean proposed = proposals
                .find(step.lock())
                .map(SoftReference::get)
                .filter(update::repeats)
                .isPresent();
        Supplier<byte[]> body = () -> proposed ? RecentProposals.encodeRevisions(update.update()) : bodyOf(update);
        if (!betweenSteps && refuses(body)) return false;
        betweenSteps = step.partial();
        send(
                ServerFrameCodec.configHead(
                        id, new UpdateHeader(step.openWrites(), step.partial(), proposed ? step.lock() : 0)),
                body.get());
        return true;
    }

    private void send(byte[] head, byte[] body) {
        credit.addAndGet(-body.length);
        outbox.add(head, body);
    }
}
