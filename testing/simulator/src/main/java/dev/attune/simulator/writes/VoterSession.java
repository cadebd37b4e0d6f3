package dev.attune.simulator.writes;

import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.Directive;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.simulator.reach.WriteMarker;
import dev.attune.simulator.writes.SimFile.Head;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** One connection between a process and a node. */
final class VoterSession {
    private final WriteWorld world;
    private final VotingNode node;
    private final VoterProcess process;
    private final long id;
    private final Consumer<Runnable> down;
    private final Consumer<Runnable> up;
    private boolean broken;

    VoterSession(WriteWorld world, VotingNode node, VoterProcess process) {
        this.world = world;
        this.node = node;
        this.process = process;
        id = world.nextNumber();
        down = world.openChannel();
        up = world.openChannel();
    }

    long id() {
        return id;
    }

    InstanceRef instance() {
        return process.instance();
    }

    boolean reads(SimFile file) {
        return file.readers().contains(instance().application());
    }

    /** Returns the node's present state, as if these undecided writes were rolled back. */
    private SimConfig readConfig(List<Head> without) {
        List<SimFile.Release> releases = new ArrayList<>();
        Set<Long> openWrites = new TreeSet<>();
        for (Head each : node.heads()) {
            if (!reads(each.stable().file())) continue;
            releases.add(without.contains(each) ? each.former() : each.stable());
            if (each.isUndecided() && !without.contains(each)) openWrites.add(each.writeId());
        }
        return SimConfig.of(releases, openWrites);
    }

    /** Sends the state without the undecided writes that the process lacks, and then each of these. A new process gets one update. */
    void catchUp() {
        List<Head> missing = node.heads().stream()
                .filter(each -> each.isUndecided() && reads(each.stable().file()) && process.hasMissed(each.writeId()))
                .sorted(Comparator.comparingLong(Head::switchRevision))
                .toList();
        if (missing.size() > 1) world.mark(WriteMarker.CAUGHT_UP_WITH_SEVERAL_WRITES);
        if (world.parts.catchesUpInSteps())
            for (int i = 0; i < missing.size(); i++) sendUpdate(readConfig(missing.subList(i, missing.size())));
        sendUpdate();
    }

    void sendUpdate() {
        sendUpdate(readConfig(List.of()));
    }

    private void sendUpdate(SimConfig next) {
        send(down, () -> process.receive(() -> process.updated(next)));
    }

    void requestVote(Directive directive, SimFile.Release proposal) {
        SimConfig trial = readConfig(List.of()).with(proposal);
        send(down, () -> process.receive(() -> process.directed(directive, trial)));
    }

    /** @param needsSwitch see {@link Directive.Subject} */
    void direct(Directive directive, boolean needsSwitch) {
        Directive sent = node.heads().stream()
                .filter(each ->
                        directive.kind().requestsResult() && each.lock() == directive.rollout() && each.isUndecided())
                .findFirst()
                .map(each -> world.parts.requestReceipt(directive, new Directive.Subject(each.writeId(), needsSwitch)))
                .orElse(directive);
        send(down, () -> process.receive(() -> process.directed(sent, null)));
    }

    void answer(Answer answer) {
        if (answer.findAbstention().filter(Answer.NOT_SWITCHED::equals).isPresent())
            world.mark(WriteMarker.STARTED_WITH_OPEN_WRITE);
        send(up, () -> {
            world.trace.note(
                    instance().id(),
                    answer.findAbstention().isPresent() ? "abstains" : "says " + answer.kind(),
                    answer.rollout(),
                    answer.step());
            node.answered(this, answer);
        });
    }

    /** Closes the process's end. What it has sent still arrives. */
    void close(boolean orderly) {
        send(up, () -> node.leave(this, world.parts.isOrderly(orderly)));
    }

    /** Breaks the connection. What is in flight is lost, and each end notices that in its own time. */
    void cut() {
        if (broken) return;
        broken = true;
        process.recordDisconnection();
        world.after(world.drawDelay(), () -> node.leave(this, false));
        world.after(world.drawDelay(), () -> process.receive(() -> process.reconnect(0)));
    }

    private void send(Consumer<Runnable> channel, Runnable message) {
        channel.accept(() -> {
            if (!broken) message.run();
        });
    }
}
