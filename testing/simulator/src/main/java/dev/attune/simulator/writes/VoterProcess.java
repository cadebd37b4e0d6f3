package dev.attune.simulator.writes;

import dev.attune.client.rollout.Participation;
import dev.attune.client.rollout.Receipt;
import dev.attune.client.session.Backoff;
import dev.attune.model.rollout.Answer;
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
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One process of an instance. It hosts the SDK's {@link Participation}, with one listener thread that slow values block. */
final class VoterProcess {
    private static final Backoff BACKOFF = new Backoff(100, 5_000);

    private static final SimConfig NONE = SimConfig.of(List.of(), Set.of());

    private final WriteWorld world;
    private final InstanceRef instance;
    private final Runnable onExit;
    private final RecordingApplication application;
    private final Participation<SimConfig> participation =
            new Participation<>(SimConfig::hasSameReleases, SimConfig::isWhole);

    private final ArrayDeque<Runnable> listener = new ArrayDeque<>();
    private final ArrayDeque<Runnable> whileFrozen = new ArrayDeque<>();
    private Optional<VoterSession> session = Optional.empty();
    private SimConfig active = NONE;
    private SimConfig offered = NONE;
    // The latest update that the application has accepted or rejected.
    private SimConfig decided = NONE;
    // The latest update, while the next one may still take its place.
    private @Nullable QueuedUpdate replaceable;
    private boolean applying;

    private boolean frozen;
    // Whether the application has its first values, and holds updates back until it has started.
    private boolean starting;
    private boolean dying;
    private boolean ended;

    /** An update that waits for the listener thread. */
    private static final class QueuedUpdate {
        boolean superseded;
    }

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
        return !ended && !frozen && !starting && !dying && !active.releases().isEmpty();
    }

    boolean isIdle() {
        return isRunning() && !applying && session.isPresent();
    }

    /** Statuses decide nothing, so they are not simulated. A process counts as broken if it does not run what it was sent. */
    WriteHistory.FinalInstance describe() {
        return new WriteHistory.FinalInstance(
                instance.toString(),
                application.running(),
                application.running().equals(offered.values())
                        ? WriteHistory.ReportedStatus.CURRENT
                        : WriteHistory.ReportedStatus.BROKEN);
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

    /** Records that its connection is broken, which it may notice only later. */
    void recordDisconnection() {
        if (!ended) application.record(Kind.RECONNECTING);
    }

    void reconnect(int attempt) {
        session = Optional.empty();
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
            session = Optional.of(new VoterSession(world, node, this));
            node.join(session.get());
            application.record(Kind.RECONNECTED);
        }
    }

    /** Returns whether it has a configuration that lacks this undecided write. */
    boolean hasMissed(long writeId) {
        return !offered.equals(NONE) && !offered.openWrites().contains(writeId);
    }

    /** A process that is behind skips to the newest update, but not across an undecided write or a directive. */
    void updated(SimConfig next) {
        boolean bringsWrite = !next.listWritesSince(offered).isEmpty();
        if (next.hasSameReleases(offered) && !bringsWrite) return;
        offered = next;
        if (active.equals(NONE)) {
            start(next);
            return;
        }
        boolean alone = bringsWrite && world.parts.appliesWritesAlone();
        QueuedUpdate queued = new QueuedUpdate();
        if (replaceable != null) replaceable.superseded = !alone;
        replaceable = alone ? null : queued;
        enqueue(() -> {
            if (queued.superseded && !participation.isDecided(active, next)) world.mark(WriteMarker.SKIPPED_UPDATE);
            else decide(next);
        });
        enqueue(() -> participation.retain(next.openWrites()));
    }

    void directed(Directive directive, @Nullable SimConfig trial) {
        Optional<Answer> abstention = starting ? participation.abstainWhileStarting(directive) : Optional.empty();
        if (abstention.isPresent()) {
            session.ifPresent(each -> each.answer(abstention.get()));
            return;
        }
        replaceable = null;
        enqueue(() -> participation.directed(directive, trial).forEach(this::carryOut));
    }

    /** A fatal value ends the process a moment after the SDK has loaded it, so the SDK may still respond. */
    private void start(SimConfig first) {
        active = first;
        decided = first;
        application.load(first.values(), world.now());
        participation.issue(first.openWrites(), new Receipt(Answer.Kind.APPLIED, "", false, false), true);
        dying = isFatal(first.values());
        if (dying) after(world.random.between(0, 1_500), () -> exit(false));
        starting = true;
        after(world.random.permille(300) ? world.random.between(1, 1_000) : 0, () -> {
            starting = false;
            if (!dying) application.record(Kind.STARTED);
            runListener();
        });
    }

    private boolean isFatal(Map<String, String> values) {
        return !world.healed && RecordingApplication.isFatal(values);
    }

    private void enqueue(Runnable task) {
        listener.add(task);
        runListener();
    }

    private void runListener() {
        while (!starting && !applying && !ended && !listener.isEmpty())
            listener.remove().run();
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
        SimConfig partial = next.withValues(values);
        return new Validation(partial, application.validate(partial.listChangedValues(active)));
    }

    private void decide(SimConfig next) {
        Validation result = participation
                .findDecided(active, next)
                .map(known -> new Validation(next.withValues(known.values()), ""))
                .orElseGet(() -> validate(next));
        decided = next;
        if (result.reason().isEmpty()) {
            apply(result.config());
            return;
        }
        participation.issue(
                next.listWritesSince(active), new Receipt(Answer.Kind.REJECTED, result.reason(), true, false), false);
        participation.vetoed(result.reason());
    }

    private void apply(SimConfig next) {
        SimConfig before = active;
        active = next;
        participation.inForce(before, next);
        Map<String, String> changed = next.listChangedValues(before);
        long millis = application.startApplying(changed);
        if (isFatal(changed)) {
            application.recordDeath(changed);
            exit(false);
            return;
        }
        applying = true;
        after(millis + world.drawDelay(), () -> {
            String failure = application.finishApplying(changed);
            if (!next.hasSameReleases(before)) participation.applied(failure);
            Answer.Kind kind = failure.isEmpty() ? Answer.Kind.APPLIED : Answer.Kind.FAILED;
            participation.issue(next.openWrites(), new Receipt(kind, failure, true, false), next.isWhole());
            applying = false;
            runListener();
        });
    }
}
