package dev.attune.simulator.writes;

import dev.attune.client.rollout.Participation;
import dev.attune.client.session.Backoff;
import dev.attune.model.rollout.Directive;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.simulator.outcome.InstanceEvent.Kind;
import dev.attune.simulator.outcome.RecordingApplication;
import dev.attune.simulator.outcome.WriteHistory;
import dev.attune.simulator.reach.WriteMarker;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One process of an instance. It hosts the SDK's {@link Participation}, with one listener thread that slow values block. */
final class VoterProcess {
    private static final Backoff BACKOFF = new Backoff(100, 5_000);
    private static final long REPORT_MILLIS = 200;
    private static final SimConfig NONE = SimConfig.of(List.of());

    private final WriteWorld world;
    private final InstanceRef instance;
    private final Runnable onExit;
    private final RecordingApplication application;
    private final Participation<SimConfig> participation = new Participation<>(SimConfig::hasSameReleases);
    private final SimFileStatus status = new SimFileStatus();
    private final ArrayDeque<Runnable> listener = new ArrayDeque<>();
    private final ArrayDeque<Runnable> whileFrozen = new ArrayDeque<>();
    private Optional<VoterSession> session = Optional.empty();
    private SimConfig active = NONE;
    private SimConfig offered = NONE;
    // The latest update that the application has accepted or rejected.
    private SimConfig decided = NONE;
    private boolean applying;
    private boolean reportDue;
    private boolean frozen;
    private boolean dying;
    private boolean ended;

    /** @param reason empty if the application accepts the configuration */
    private record Validation(SimConfig config, String reason) {}

    VoterProcess(WriteWorld world, InstanceRef instance, Runnable onExit) {
        this.world = world;
        this.instance = instance;
        this.onExit = onExit;
        application =
                new RecordingApplication(instance.toString(), instance.id().endsWith("-1"), world::now, event -> {
                    world.events.add(event);
                    world.note(instance.id(), event.kind() + " " + event.value());
                });
        reconnect(0);
    }

    InstanceRef instance() {
        return instance;
    }

    boolean isRunning() {
        return !ended && !frozen && !dying && !active.releases().isEmpty();
    }

    boolean isIdle() {
        return isRunning() && !applying && !reportDue && session.isPresent();
    }

    WriteHistory.FinalInstance describe() {
        return new WriteHistory.FinalInstance(
                instance.toString(),
                application.running(),
                session.map(VoterSession::describe).orElse(WriteHistory.ReportedStatus.BEHIND));
    }

    /** Runs something in the process. It waits during a freeze, and is lost after the end. */
    void receive(Runnable event) {
        if (frozen) whileFrozen.add(event);
        else if (!ended) event.run();
    }

    private void after(long millis, Runnable event) {
        world.after(millis, () -> receive(event));
    }

    void freeze(long millis) {
        frozen = true;
        application.record(Kind.FROZEN);
        world.after(millis, () -> {
            frozen = false;
            application.record(Kind.THAWED);
            while (!whileFrozen.isEmpty()) receive(whileFrozen.remove());
        });
    }

    void exit(boolean orderly) {
        ended = true;
        application.record(orderly ? Kind.STOPPED : Kind.CRASHED);
        session.ifPresent(each -> each.close(orderly));
        onExit.run();
    }

    void cutConnection() {
        session.ifPresent(VoterSession::cut);
    }

    void reconnect(int attempt) {
        session = Optional.empty();
        // A node cannot tell that a process which reconnects is still starting.
        if (dying) return;
        after(BACKOFF.delayMillis(attempt, world.random), () -> {
            List<VotingNode> nodes =
                    world.nodes.stream().filter(VotingNode::isAlive).toList();
            if (nodes.isEmpty()) reconnect(attempt + 1);
            else subscribe(world.random.one(nodes), world.log.revision());
        });
    }

    /** A subscription starts at a revision that includes every acknowledged write. */
    private void subscribe(VotingNode node, long revision) {
        if (!node.isAlive()) {
            reconnect(0);
        } else if (node.revision() < revision) {
            after(world.drawDelay(), () -> subscribe(node, revision));
        } else {
            world.note(instance.id(), "connects to " + node.name());
            session = Optional.of(new VoterSession(world, node, this, active.equals(NONE)));
            node.join(session.get());
            if (!active.equals(NONE)) reportSoon();
        }
    }

    void updated(SimConfig next) {
        if (next.hasSameReleases(offered)) return;
        offered = next;
        if (active.equals(NONE)) start(next);
        else enqueue(() -> decide(next));
    }

    void directed(Directive directive, @Nullable SimConfig trial) {
        enqueue(() -> participation.directed(directive, trial).forEach(this::carryOut));
    }

    /** A fatal value ends the process a moment after the SDK has loaded it, so the SDK may still respond. */
    private void start(SimConfig first) {
        active = first;
        decided = first;
        application.load(first.values(), world.now(), !world.healed);
        status.recordApplied(first, first, "");
        reportSoon();
        dying = isFatal(first.values());
        if (dying) after(world.random.between(0, 500), () -> exit(false));
        else application.record(Kind.STARTED);
    }

    private boolean isFatal(Map<String, String> values) {
        return !world.healed && RecordingApplication.isFatal(values);
    }

    private void enqueue(Runnable task) {
        listener.add(task);
        runListener();
    }

    private void runListener() {
        while (!applying && !ended && !listener.isEmpty()) listener.remove().run();
    }

    private void carryOut(Participation.Act<SimConfig> act) {
        if (act instanceof Participation.Act.Say<SimConfig> say) session.ifPresent(each -> each.answer(say.answer()));
        if (act instanceof Participation.Act.Ask<SimConfig> ask) {
            Validation vote = validate(ask.trial());
            participation.voted(ask.directive(), vote.config(), vote.reason()).forEach(this::carryOut);
        }
    }

    /** After a rejection, it tries again without the values of an update that was rejected earlier. */
    private Validation validate(SimConfig next) {
        String reason = application.validate(next.listChangedValues(active));
        if (reason.isEmpty() || next.hasSameReleases(decided)) return new Validation(next, reason);
        Map<String, String> values = new TreeMap<>(next.values());
        decided.listChangedValues(active)
                .forEach((key, rejected) ->
                        values.replace(key, rejected, active.values().get(key)));
        if (values.equals(next.values())) return new Validation(next, reason);
        world.mark(WriteMarker.HELD_BACK_REJECTED_VALUE);
        SimConfig partial = new SimConfig(next.releases(), values);
        return new Validation(partial, application.validate(partial.listChangedValues(active)));
    }

    private void decide(SimConfig next) {
        Validation result = participation
                .findDecided(active, next)
                .map(known -> new Validation(known, ""))
                .orElseGet(() -> validate(next));
        decided = next;
        if (result.reason().isEmpty()) {
            apply(result.config());
            return;
        }
        participation.vetoed(result.reason());
        status.recordVeto(active, next, result.reason());
        reportSoon();
    }

    private void apply(SimConfig next) {
        SimConfig before = active;
        active = next;
        participation.inForce(before, next);
        Map<String, String> changed = next.listChangedValues(before);
        long millis = application.startApplying(changed);
        if (isFatal(changed)) {
            exit(false);
            return;
        }
        applying = true;
        after(millis + world.drawDelay(), () -> {
            String failure = application.finishApplying(changed);
            if (!next.hasSameReleases(before)) participation.applied(failure);
            status.recordApplied(before, next, failure);
            reportSoon();
            applying = false;
            runListener();
        });
    }

    private void reportSoon() {
        if (reportDue) return;
        reportDue = true;
        after(world.random.between(0, REPORT_MILLIS), () -> {
            reportDue = false;
            session.ifPresent(each -> each.report(status.toReport(active)));
        });
    }
}
