package dev.attune.server.node;

import dev.attune.api.health.Finding;
import dev.attune.consensus.MemberId;
import dev.attune.server.keyspace.FormatGate;
import dev.attune.services.base.cluster.DataFormat;
import dev.attune.services.base.cluster.MemberHealth;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.problems.OpenProblem;
import dev.attune.services.base.problems.ProblemScope;
import dev.attune.services.base.problems.ProblemSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Finds the members whose release is older than the last one, and therefore cannot run beside this one. Thread-safe; blocks. */
record OutdatedMembers(FormatGate gate, Supplier<Map<MemberId, MemberHealth>> health) implements ProblemSource {
    static OutdatedMembers of(NodeCore core) {
        return new OutdatedMembers(
                new FormatGate(new KeyspaceClient(core.keyspace()), core::status), core.cluster()::health);
    }

    /**
     * Returns why this node must not begin the upgrade: voters with such a release are running, and the new format would stop them. Once
     * it has begun, they are the ones that refuse to start.
     */
    Optional<String> findRefusal() {
        if (gate.readFormat() >= DataFormat.LAST_RELEASE) return Optional.empty();
        List<MemberId> outdated = gate.listBelow(DataFormat.LAST_RELEASE, ReadLevel.LINEARIZABLE);
        if (outdated.isEmpty()) return Optional.empty();
        Map<MemberId, MemberHealth> responding = health.get();
        // A node that has just been upgraded still has its old record.
        List<String> running = outdated.stream()
                .filter(id -> gate.log().get().membership().voters().contains(id))
                .filter(id -> responding.containsKey(id) && responding.get(id).format() < DataFormat.LAST_RELEASE)
                .map(MemberId::value)
                .toList();
        if (running.isEmpty()) return Optional.empty();
        return Optional.of("This release cannot run beside nodes that are older than " + DataFormat.LAST_RELEASE_NAME
                + ": " + String.join(", ", running) + ". Stop all nodes, and then start this release on each.");
    }

    @Override
    public List<OpenProblem> find(long nowMillis) {
        return gate.listBelow(DataFormat.LAST_RELEASE, ReadLevel.STALE).stream()
                .map(id -> new OpenProblem(
                        ProblemScope.CLUSTER,
                        Finding.problem(
                                "member-outdated",
                                id.value(),
                                id + " last ran a release older than " + DataFormat.LAST_RELEASE_NAME
                                        + ", which cannot run in this cluster.",
                                "Start it with this release, or run: attune cluster remove " + id)))
                .toList();
    }
}
