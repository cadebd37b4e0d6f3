package dev.attune.server.node;

import dev.attune.consensus.MemberId;
import dev.attune.consensus.Membership;
import dev.attune.consensus.ReplicatedLog;
import dev.attune.consensus.StateMachine;
import dev.attune.consensus.bootstrap.FirstStart;
import dev.attune.consensus.paxos.PaxosLog;
import dev.attune.consensus.paxos.PaxosOptions;
import dev.attune.consensus.paxos.PaxosReplay;
import dev.attune.consensus.paxos.PaxosSeed;
import dev.attune.consensus.paxos.quorum.Configuration;
import dev.attune.consensus.raft.RaftMember;
import dev.attune.consensus.raft.RaftOptions;
import dev.attune.consensus.raft.RaftReplay;
import dev.attune.consensus.raft.RaftSeed;
import dev.attune.server.datadir.DataDirectory;
import dev.attune.server.options.Engine;
import dev.attune.server.options.NodeOptions;
import dev.attune.services.base.cluster.Member;
import dev.attune.storage.log.LogOptions;
import dev.attune.transport.PeerQuestions;
import dev.attune.transport.PeerTransport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Starts the configured consensus engine; nothing else knows which one it is. */
final class LogStart {
    private static final String GROUP = "attune";

    private LogStart() {}

    /** @param others the other members that this node knows */
    static ReplicatedLog start(
            NodeOptions options,
            DataDirectory data,
            LogOptions disk,
            StateMachine machine,
            PeerTransport transport,
            Supplier<List<MemberId>> others,
            BiConsumer<String, Throwable> onFatal)
            throws IOException {
        return switch (options.consensus().engine()) {
            case RAFT -> {
                RaftOptions raft = raft(options, data.log());
                yield FirstStart.start(
                        settings(options, data, raft.initial(), false),
                        new PeerQuestions(transport),
                        begun -> RaftMember.start(
                                begun ? raft.withBegun() : raft, disk, machine, transport, others, onFatal::accept),
                        onFatal);
            }
            case PAXOS -> {
                PaxosOptions paxos = paxos(options, data.log());
                yield paxos(
                        options,
                        data,
                        paxos,
                        transport,
                        begun -> PaxosLog.start(paxos.withBegun(begun), disk, machine, transport, onFatal),
                        onFatal);
            }
        };
    }

    /** Starts the engine of a witness, which has no state. */
    static ReplicatedLog startWitness(
            NodeOptions options, DataDirectory data, PeerTransport transport, BiConsumer<String, Throwable> onFatal)
            throws IOException {
        PaxosOptions paxos = paxos(options, data.log());
        return paxos(
                options,
                data,
                paxos,
                transport,
                begun -> PaxosLog.startWitness(paxos.withBegun(begun), transport, onFatal),
                onFatal);
    }

    private static ReplicatedLog paxos(
            NodeOptions options,
            DataDirectory data,
            PaxosOptions paxos,
            PeerTransport transport,
            FirstStart.Engine engine,
            BiConsumer<String, Throwable> onFatal)
            throws IOException {
        return FirstStart.start(
                settings(options, data, paxos.initial().membership(), true),
                new PeerQuestions(transport),
                engine,
                onFatal);
    }

    /** @param loneSurvivorHelps whether one member of a two-member cluster can recover the other */
    private static FirstStart.Settings settings(
            NodeOptions options, DataDirectory data, Membership initial, boolean loneSurvivorHelps) {
        return new FirstStart.Settings(
                options.id(),
                initial,
                data.log(),
                data.hasBegun(),
                options.consensus().electionTimeout(),
                loneSurvivorHelps);
    }

    /** Writes the engine's initial files for a restored state. */
    static void seed(NodeOptions options, StateMachine.Frozen state, long term) throws IOException {
        Engine engine = options.consensus().engine();
        Path directory = DataDirectory.log(options.dataDirectory(), engine);
        switch (engine) {
            case RAFT -> RaftSeed.write(raft(options, directory), state, term);
            case PAXOS -> PaxosSeed.write(paxos(options, directory), state, term);
        }
    }

    /** Applies the files of a stopped member to its state. */
    static void replay(Engine engine, Path directory, StateMachine machine) throws IOException {
        switch (engine) {
            case RAFT -> RaftReplay.apply(directory, machine);
            case PAXOS -> PaxosReplay.apply(directory, machine);
        }
    }

    private static RaftOptions raft(NodeOptions options, Path directory) {
        return RaftOptions.of(options.id(), GROUP, initial(options), directory)
                .withElectionTimeout(options.consensus().electionTimeout());
    }

    private static PaxosOptions paxos(NodeOptions options, Path directory) {
        PaxosOptions paxos = PaxosOptions.of(options.id(), GROUP, initial(options), directory)
                .withElectionTimeout(options.consensus().electionTimeout());
        if (options.joining().isPresent()) return paxos;
        // It joined before, and what it received then is on its disk.
        if (options.isWitness() && options.peers().isEmpty()) return paxos.withInitial(Configuration.none());
        Configuration initial =
                options.consensus().quorums().map(Configuration::initial).orElse(paxos.initial());
        return paxos.withInitial(initial.withWitnesses(options.consensus().witnesses()));
    }

    private static Membership initial(NodeOptions options) {
        if (options.joining().isPresent()) return Membership.none();
        if (options.peers().isEmpty()) return Membership.voters(options.id());
        return Membership.voters(options.peers().stream().map(Member::id).toArray(MemberId[]::new));
    }
}
