package dev.attune.server.session;

import dev.attune.http.memory.Reservation;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.rollout.Answer;
import dev.attune.model.session.ClientFrame;
import dev.attune.services.delivery.votes.VoterConnection;
import dev.attune.services.delivery.votes.Voters;
import dev.attune.services.instances.InstanceRegistry;
import dev.attune.services.instances.subscribe.SubscriptionService;
import dev.attune.services.instances.subscribe.SubscriptionSink;
import java.util.function.Function;

/** An instance that has subscribed on a session. It counts as connected at once, and gets its configuration when it is admitted. Thread-safe. */
final class SessionInstance {
    private final InstanceSpec spec;
    // A client that is an observer by its token does not know that, and reports like any other.
    private final boolean observes;
    private final InstanceRegistry.Entry entry;
    private final VoterConnection voter;
    // Counts the subscription while it waits for its start.
    private final Reservation waiting;

    private boolean closed;
    private volatile boolean hasFiles;
    private boolean failedToStart;

    SessionInstance(
            InstanceSpec spec, InstanceRegistry.Entry entry, Reservation waiting, boolean observes, boolean receipts) {
        this.observes = observes;
        this.waiting = waiting;
        this.spec = spec;
        this.entry = entry;
        this.voter = new VoterConnection(entry, receipts);
    }

    InstanceSpec spec() {
        return spec;
    }

    synchronized void start(
            Function<SubscriptionSink, SubscriptionService.Subscription> subscribe, Feed feed, Voters voters) {
        if (closed) return;
        SubscriptionSink sink = message -> {
            if (message.findDelivered()
                    .filter(sent -> !sent.update().files().isEmpty())
                    .isPresent()) hasFiles = true;
            return feed.offer(message);
        };
        SubscriptionService.Subscription started = voter.start(subscribe, sink, subscription -> {
            // The subscription may have ended during its start.
            Voters registry = closed ? Voters.NONE : voters;
            return registry.joined(spec, subscription);
        });
        waiting.close();
        feed.attach(new Feed.Source(started::resume, started::close));
    }

    void report(ClientFrame.Report frame) {
        if (!observes) voter.report(frame.files(), frame.readKeys());
    }

    /** Returns false if the node has no room for the response. */
    boolean offer(Answer answer) {
        return voter.offer(answer);
    }

    /** Passes a failed start on to the rollouts. Returns whether to store it: once, and only for an application that has files. */
    synchronized boolean startFailed(String cause) {
        if (failedToStart || observes) return false;
        failedToStart = true;
        voter.findSeat().ifPresent(seat -> seat.startFailed(cause));
        return hasFiles;
    }

    /** Notes that the client has closed the subscription on purpose. */
    void depart() {
        voter.findSeat().ifPresent(Voters.Seat::departed);
    }

    void noteCutOff() {
        voter.findSeat().ifPresent(Voters.Seat::cutOff);
    }

    void noteExit() {
        voter.findSeat().ifPresent(Voters.Seat::exiting);
    }

    synchronized void leave() {
        closed = true;
        waiting.close();
        entry.left();
        voter.findSeat().ifPresent(Voters.Seat::left);
    }
}
