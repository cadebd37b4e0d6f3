package dev.attune.simulator.fleet;

import dev.attune.model.config.Coordinate;
import dev.attune.model.rollout.Answer;
import dev.attune.rollout.agent.Probe;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.rules.Departure;
import dev.attune.simulator.random.SeededRandom;
import dev.attune.simulator.time.EventHeap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One connection between an instance and a node: both ways in order, until it ends. */
final class SimSession {
    private final EventHeap time;
    private final SeededRandom chance;
    private final long id;
    private final SimRolloutNode node;
    private final Instance instance;
    private final InstanceRef ref;
    private final long latency;
    private final Probe probe = new Probe();
    private long lastDown;
    private long lastUp;
    private boolean closed;
    private Departure departure = Departure.STOPPED;
    private @Nullable Map<Coordinate, Long> lastSent;

    SimSession(EventHeap time, SeededRandom chance, long id, SimRolloutNode node, Instance instance) {
        this.time = time;
        this.chance = chance;
        this.id = id;
        this.node = node;
        this.instance = instance;
        this.ref = instance.ref();
        latency = chance.between(200, 5_000);
    }

    long id() {
        return id;
    }

    Instance instance() {
        return instance;
    }

    /** Returns the name under which the instance connected. */
    InstanceRef ref() {
        return ref;
    }

    SimRolloutNode node() {
        return node;
    }

    Departure departure() {
        return departure;
    }

    boolean isClosed() {
        return closed;
    }

    /** The state that was sent last; null for none. */
    @Nullable Map<Coordinate, Long> lastSent() {
        return lastSent;
    }

    void send(InstanceMessage message) {
        if (message instanceof InstanceMessage.Update update) lastSent = update.state();
        lastDown = Math.max(lastDown, time.now() + chance.between(latency / 2, latency * 3 / 2));
        time.after(lastDown - time.now(), () -> {
            if (!closed) instance.received(this, message);
        });
    }

    /** Probes the instance, and returns whether it has responded to a roll call. */
    boolean callRoll(long call) {
        probe.request(call).ifPresent(directive -> send(new InstanceMessage.Ask(directive, Map.of())));
        return probe.hasResponded(call);
    }

    void answer(Answer answer) {
        lastUp = Math.max(lastUp, time.now() + chance.between(latency / 2, latency * 3 / 2));
        time.after(lastUp - time.now(), () -> {
            if (closed) return;
            node.receive(() -> {
                if (!probe.accept(answer)) node.answered(this, answer);
            });
        });
    }

    /** Reports a failed start. The process waits for the response, so the report arrives although the session ends. */
    void reportStartFailure() {
        departure = Departure.FAILED_START;
        time.after(latency, () -> node.receive(() -> node.startFailed(this)));
    }

    /** Ends the session on purpose. The node learns that before it notices that the connection is gone. */
    void depart() {
        closed = true;
        time.after(latency, () -> node.receive(() -> node.departed(this)));
    }

    /** Ends the session of a process that exits without a signal. */
    void exit() {
        departure = Departure.ENDED_ITSELF;
        depart();
    }

    /** Ends it: what is under way is lost, and each side notices in its own time. */
    void close() {
        if (closed) return;
        closed = true;
        time.after(chance.between(500, 30_000), () -> node.receive(() -> node.closed(this)));
        time.after(chance.between(500, 30_000), () -> instance.closed(this));
    }
}
