package dev.attune.server.node;

import dev.attune.api.health.Finding;
import dev.attune.consensus.MemberId;
import dev.attune.services.base.problems.OpenProblem;
import dev.attune.services.base.problems.ProblemScope;
import dev.attune.services.base.problems.ProblemSource;
import dev.attune.transport.ForeignNodes;
import java.util.List;

/** Names the nodes of other clusters that try to connect to this one, such as a read replica that a restore has left behind. */
record ForeignNodeProblems(ForeignNodes nodes) implements ProblemSource {
    @Override
    public List<OpenProblem> find(long nowMillis) {
        return nodes.listCallers().stream().map(ForeignNodeProblems::describe).toList();
    }

    private static OpenProblem describe(MemberId node) {
        return new OpenProblem(
                ProblemScope.CLUSTER,
                Finding.problem(
                        Finding.FOREIGN_NODE,
                        node.value(),
                        node + " tries to connect, but belongs to another cluster, such as the one before a restore.",
                        "Stop it, or let it join with an empty data directory. In Kubernetes, delete its data claim and its pod."));
    }
}
