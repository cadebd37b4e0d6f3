package dev.attune.e2e.days;

import dev.attune.model.config.FileContent;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.Directive;
import dev.attune.model.session.ClientFrame;
import dev.attune.model.signal.LogLine;
import dev.attune.model.signal.Measurement;
import dev.attune.rollout.agent.ClientTraits;
import dev.attune.services.delivery.votes.VoterConnection;
import dev.attune.services.delivery.votes.Voters;
import dev.attune.services.instances.InstanceRegistry;
import dev.attune.services.instances.subscribe.SubscriptionMessage;
import dev.attune.services.instances.subscribe.SubscriptionService;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;

/** The session of one process of the shop. It accepts and applies every value at once. */
final class ShopSession {
    private final VirtualLeader leader;
    private final InstanceSpec spec;
    private final Consumer<FileContent> application;
    private final InstanceRegistry.Entry entry;
    private final VoterConnection voter;
    private final SubscriptionService.Subscription subscription;
    private final Queue<SubscriptionMessage> beforeStart = new ArrayDeque<>();
    private boolean hasStarted;
    private int updates;

    /** @param application gets each file of an update */
    ShopSession(VirtualLeader leader, String id, boolean readsFlags, Consumer<FileContent> application) {
        this.leader = leader;
        this.application = application;
        var plain = InstanceSpec.of(id, VirtualLeader.FILE.environment(), VirtualLeader.FILE.application());
        spec = readsFlags ? plain.readingFlags() : plain;
        entry = leader.directory.local().joined(VirtualLeader.OPERATOR, spec, Set.of(), true);
        voter = new VoterConnection(entry, true);
        var criteria = new SubscriptionService.Criteria(spec, Set.of(), false, 0, true, null);
        subscription = voter.start(
                leader.subscriptions.subscribe(VirtualLeader.OPERATOR, criteria),
                this::receive,
                started -> leader.voters.with(new ClientTraits(true, true)).joined(spec, started));
        hasStarted = true;
        while (!beforeStart.isEmpty()) receive(beforeStart.remove());
    }

    private boolean receive(SubscriptionMessage message) {
        if (!hasStarted) return beforeStart.add(message);
        if (message instanceof SubscriptionMessage.Directed directed) return voter.offer(respond(directed.directive()));
        List<FileContent> files = message.findDelivered().orElseThrow().update().files();
        if (!files.isEmpty()) updates++;
        for (FileContent file : files) {
            application.accept(file);
            voter.report(List.of(new ClientFrame.FileState(file.file(), file.release(), true, "")), List.of());
        }
        return true;
    }

    private Answer respond(Directive directive) {
        boolean hasSwitched = updates > 1;
        Directive.Subject subject = directive.subject();
        if (!hasSwitched && subject != null && subject.needsSwitch())
            return Answer.abstain(directive, Answer.NOT_SWITCHED);
        Answer.Kind kind = switch (directive.kind()) {
            case PREPARE, DRY_RUN -> Answer.Kind.ACCEPTED;
            case STAGE -> Answer.Kind.PREPARED;
            case COMMIT, RESTART -> Answer.Kind.APPLIED;
            case CONFIRM -> hasSwitched ? Answer.Kind.APPLIED : Answer.Kind.FAILED;
            case ABORT, REVERT -> Answer.Kind.REVERTED;
        };
        return Answer.to(directive, kind, kind == Answer.Kind.FAILED ? Answer.RESTARTED_UNASKED : "");
    }

    void report(List<Measurement> measurements, List<LogLine> lines) {
        leader.metrics.accept(VirtualLeader.OPERATOR, spec, new ClientFrame.Measured(1, measurements, lines));
    }

    void end(boolean saysGoodbye) {
        if (saysGoodbye) voter.findSeat().ifPresent(Voters.Seat::departed);
        subscription.close();
        entry.left();
        voter.findSeat().ifPresent(Voters.Seat::left);
    }
}
