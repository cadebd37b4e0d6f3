package dev.attune.simulator.writes;

import dev.attune.model.kv.Event;
import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.Directive;
import dev.attune.rollout.agent.Agent;
import dev.attune.rollout.agent.ClientTraits;
import dev.attune.rollout.agent.InstanceWrite;
import dev.attune.rollout.agent.PendingDirective;
import dev.attune.rollout.record.ActiveRollouts;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.record.RolloutId;
import dev.attune.rollout.rules.Departure;
import dev.attune.rollout.rules.FleetRules;
import dev.attune.simulator.writes.SimFile.Head;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One process of a node, with its sessions, its open votes and its rollout agent. A restart replaces it. */
final class VotingNode {
    private static final long LOST_VOTER_MILLIS = 5_000;
    private static final long RETRY_MILLIS = 100;

    private final WriteWorld world;
    private final String name;
    private final Consumer<Runnable> replication;
    private final ActiveRollouts rollouts = new ActiveRollouts();
    private final Agent agent = new Agent(rollouts);
    private final Map<Long, VoterSession> sessions = new TreeMap<>();
    private final Map<Long, SimVoteRound> rounds = new TreeMap<>();
    private final Map<String, Long> lostMillis = new TreeMap<>();
    private final long startMillis;
    // What the previous process had announced, or after a crash, this one.
    private Set<String> inherited;
    private SharedLog.Entry applied;
    private boolean alive = true;

    VotingNode(WriteWorld world, String name, Set<String> inherited) {
        this.world = world;
        this.name = name;
        this.inherited = inherited;
        replication = world.openChannel();
        startMillis = world.now();
        applied = world.log.snapshot();
        apply(applied);
    }

    String name() {
        return name;
    }

    boolean isAlive() {
        return alive;
    }

    long revision() {
        return applied.revision();
    }

    Collection<Head> heads() {
        return applied.heads().values();
    }

    List<VoterSession> listSessions(SimFile file) {
        return sessions.values().stream().filter(each -> each.reads(file)).toList();
    }

    /** Runs something later, unless the process has ended by then. */
    void after(long millis, Runnable event) {
        world.after(millis, () -> {
            if (alive) event.run();
        });
    }

    void crash() {
        inherited = listAnnounced(SimFile.SHARED);
        alive = false;
        world.crashMillis.add(world.now());
        sessions.values().forEach(VoterSession::cut);
    }

    /** Returns the readers of a file for which the store says that they have voters on this node. */
    Set<String> listAnnounced(SimFile file) {
        Set<String> applications = listInherited(file);
        if (!alive) return applications;
        applications.addAll(listReconnecting(file));
        listSessions(file).forEach(each -> applications.add(each.instance().application()));
        return applications;
    }

    Set<String> listInherited(SimFile file) {
        Set<String> applications = new TreeSet<>();
        if (!alive || world.now() - startMillis < FleetRules.RECONNECTION_MILLIS) applications.addAll(inherited);
        applications.retainAll(file.readers());
        return applications;
    }

    Set<String> listReconnecting(SimFile file) {
        Set<String> applications = new TreeSet<>();
        lostMillis.forEach((application, since) -> {
            if (world.now() - since < LOST_VOTER_MILLIS && file.readers().contains(application))
                applications.add(application);
        });
        return applications;
    }

    void replicate(SharedLog.Entry entry) {
        replication.accept(() -> {
            if (alive) apply(entry);
        });
    }

    private void apply(SharedLog.Entry entry) {
        applied = entry;
        for (Event each : entry.events()) rollouts.changed(each).ifPresent(agent::changed);
        for (Head each : heads())
            if (each.switchRevision() == entry.revision())
                listSessions(each.stable().file()).forEach(VoterSession::sendUpdate);
        rounds.values().forEach(SimVoteRound::sendDue);
        runAgent();
    }

    void join(VoterSession session) {
        sessions.put(session.id(), session);
        lostMillis.remove(session.instance().application());
        session.catchUp();
        rounds.values().forEach(each -> each.join(session));
        agent.subscribed(session.id(), SimFile.ENVIRONMENT, session.instance(), ClientTraits.PLAIN);
        runAgent();
    }

    void leave(VoterSession session, boolean orderly) {
        if (!alive || sessions.remove(session.id()) == null) return;
        String application = session.instance().application();
        rounds.values()
                .forEach(each -> each.record(votes -> {
                    if (orderly) votes.departed(session);
                    else votes.disconnected(session);
                }));
        agent.unsubscribed(session.id());
        if (orderly) {
            agent.departed(SimFile.ENVIRONMENT, session.instance(), Departure.STOPPED, world.now());
        } else {
            lostMillis.put(application, world.now());
        }
        runAgent();
    }

    void answered(VoterSession session, Answer answer) {
        SimVoteRound round = rounds.get(answer.rollout());
        if (round != null) round.record(votes -> votes.answered(session, answer));
        else if (agent.answered(session.id(), answer)) runAgent();
    }

    /** Returns the vote on a write. With a proposal, it is opened if necessary. */
    Optional<SimVoteRound> findRound(long number, SimVoteRound.@Nullable Proposal proposal) {
        if (proposal != null) rounds.computeIfAbsent(number, none -> new SimVoteRound(this, number, proposal));
        return Optional.ofNullable(rounds.get(number));
    }

    void closeRound(long number) {
        Optional.ofNullable(rounds.remove(number)).ifPresent(SimVoteRound::close);
    }

    private void runAgent() {
        for (PendingDirective due : agent.due()) {
            VoterSession session = Objects.requireNonNull(sessions.get(due.subscription()));
            Directive directive = due.directive();
            Rollout rollout =
                    Objects.requireNonNull(rollouts.find(new RolloutId(SimFile.ENVIRONMENT, directive.rollout())));
            InstanceProgress progress = Objects.requireNonNull(rollout.targets().get(session.instance()))
                    .progress();
            session.direct(directive, FleetRules.needsSwitch(rollout.record().plan(), progress, directive));
        }
        for (InstanceWrite write : agent.writes(world.now()))
            world.after(world.drawDelay(), () -> {
                if (!world.log.run(write.txn(), () -> {}))
                    after(RETRY_MILLIS, () -> {
                        agent.retry(write);
                        runAgent();
                    });
            });
    }
}
