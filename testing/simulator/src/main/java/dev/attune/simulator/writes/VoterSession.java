package dev.attune.simulator.writes;

import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.Directive;
import dev.attune.model.session.ClientFrame;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.write.LegacyAnswers;
import dev.attune.rollout.write.ReleaseEffect;
import dev.attune.simulator.outcome.WriteHistory;
import dev.attune.simulator.reach.WriteMarker;
import dev.attune.simulator.writes.SimFile.Head;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One connection between a process and a node. The node's end hosts a {@link LegacyAnswers}. */
final class VoterSession {
    private final WriteWorld world;
    private final VotingNode node;
    private final VoterProcess process;
    private final long id;
    private final Consumer<Runnable> down;
    private final Consumer<Runnable> up;
    private final Map<String, ClientFrame.FileState> status = new HashMap<>();
    private final LegacyAnswers evidence = new LegacyAnswers(status::values, Set::of);
    // 0 if the process had its values before this connection.
    private final long startRevision;
    private long lastLock;
    private boolean broken;

    VoterSession(WriteWorld world, VotingNode node, VoterProcess process, boolean first) {
        this.world = world;
        this.node = node;
        this.process = process;
        id = world.nextNumber();
        down = world.openChannel();
        up = world.openChannel();
        startRevision = first ? node.revision() : 0;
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

    boolean startedWith(long lock) {
        return findLocked(lock)
                .map(each -> startRevision >= each.switchRevision())
                .orElse(true);
    }

    private Optional<Head> findLocked(long lock) {
        return node.heads().stream().filter(each -> each.lock() == lock).findFirst();
    }

    private SimConfig readConfig() {
        return SimConfig.of(node.heads().stream()
                .map(Head::stable)
                .filter(each -> reads(each.file()))
                .toList());
    }

    void sendUpdate(long lock) {
        lastLock = lock;
        SimConfig next = readConfig();
        send(down, () -> process.receive(() -> process.updated(next)));
    }

    /** @param proposal null unless the directive requests a vote */
    void direct(Directive directive, SimFile.@Nullable Release proposal) {
        boolean ambiguous = directive.kind() == Directive.Kind.COMMIT && lastLock != directive.rollout();
        evidence.asked(
                directive,
                ambiguous
                        ? findLocked(directive.rollout()).map(this::findEffect).orElse(null)
                        : null);
        SimConfig trial = proposal == null ? null : readConfig().with(proposal);
        send(down, () -> process.receive(() -> process.directed(directive, trial)));
    }

    private ReleaseEffect findEffect(Head locked) {
        SimConfig after = readConfig();
        SimConfig before = after.with(locked.former());
        return new ReleaseEffect(before.toUpdate(after), after.toUpdate(before), true);
    }

    void answer(Answer answer) {
        send(up, () -> world.parts.attribute(evidence, answer).ifPresentOrElse(this::forward, () -> {
            world.mark(WriteMarker.AWAITED_STATUS);
            node.after(LegacyAnswers.STATUS_MILLIS, () -> evidence.settle(answer.rollout())
                    .ifPresent(this::forward));
        }));
    }

    void report(List<ClientFrame.FileState> states) {
        send(up, () -> {
            states.forEach(each -> status.put(each.file(), each));
            evidence.reported().forEach(this::forward);
        });
    }

    private void forward(Answer answer) {
        world.trace.note(instance().id(), "counts as " + answer.kind(), answer.rollout(), answer.step());
        node.answered(this, answer);
    }

    /** Returns what the node would show of the instance. */
    WriteHistory.ReportedStatus describe() {
        if (broken || status.isEmpty()) return WriteHistory.ReportedStatus.BEHIND;
        return status.values().stream()
                        .allMatch(each -> each.applied()
                                && Objects.requireNonNull(each.keys()).all().isEmpty())
                ? WriteHistory.ReportedStatus.CURRENT
                : WriteHistory.ReportedStatus.BROKEN;
    }

    /** Closes the process's end. What it has sent still arrives. */
    void close(boolean orderly) {
        send(up, () -> node.leave(this, orderly));
    }

    /** Breaks the connection. What is in flight is lost, and each end notices that in its own time. */
    void cut() {
        if (broken) return;
        broken = true;
        world.after(world.drawDelay(), () -> node.leave(this, false));
        world.after(world.drawDelay(), () -> process.receive(() -> process.reconnect(0)));
    }

    private void send(Consumer<Runnable> channel, Runnable message) {
        channel.accept(() -> {
            if (!broken) message.run();
        });
    }
}
