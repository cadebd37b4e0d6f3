package dev.attune.e2e.campaign;

import dev.attune.e2e.campaign.fault.ProcessFaultKind;
import dev.attune.e2e.campaign.site.Site;
import dev.attune.simulator.outcome.WriteWorkload;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of the workloads {@code writes} and {@code deployments}, and the rounds that follow from them. */
final class WriteCampaign {

    @Option(
            names = "--environments",
            paramLabel = "N",
            defaultValue = "24",
            description =
                    "For writes: environments, each with three writers and up to six instances. Default: ${DEFAULT-VALUE}")
    int environments;

    @Option(
            names = "--protected",
            paramLabel = "N",
            description =
                    "For writes: how many of the environments are protected. Default: a quarter; none for deployments")
    @Nullable Integer protectedCount;

    @Option(
            names = "--cluster",
            paramLabel = "KIND",
            description = "For writes: ${COMPLETION-CANDIDATES}. Default: chosen by the round's seed")
    @Nullable ClusterKind cluster;

    /** The size of a cluster, and whether its nodes have faults. */
    enum ClusterKind {
        THREE(3, true),
        SINGLE(1, true),
        HEALTHY_THREE(3, false),
        HEALTHY_SINGLE(1, false);

        private final int nodes;
        private final boolean faulty;

        ClusterKind(int nodes, boolean faulty) {
            this.nodes = nodes;
            this.faulty = faulty;
        }
    }

    /** Returns whether there was no violation. */
    boolean run(
            Site site, Campaign options, IntFunction<Round.Name> names, RunLength length, Set<ProcessFaultKind> faults)
            throws IOException, InterruptedException {
        boolean deploys = options.workload == Campaign.Workload.DEPLOYMENTS;
        WriteSummary summary = new WriteSummary();
        for (int i = 0; length.hasMore(i); i++) {
            Round.Name name = names.apply(i);
            ClusterKind kind = cluster == null ? chooseCluster(name.seed()) : cluster;
            // Between rounds with faults, a healthy round is short and does not count.
            boolean counts = kind.faulty || cluster != null || deploys;
            long nanos = length.nanos(TimeUnit.SECONDS.toNanos(options.roundSeconds)) / (counts ? 1 : 4);
            List<ProcessFaultKind> possible = faults.stream()
                    .filter(each -> kind.faulty && !deploys && (kind.nodes > 1 || each.suitsSingleNode()))
                    .toList();
            Campaign.say(name + " begins; to repeat it: --engine " + name.engine() + " --seed " + name.seed()
                    + " --cluster " + kind);
            var plan = new WriteRound.Plan(
                    deploys ? WriteWorkload.DEPLOYMENTS : WriteWorkload.FAULTS,
                    kind.nodes,
                    new WriteRound.Environments(environments, countProtected(options.workload)),
                    possible,
                    nanos,
                    length.operations(options.roundOperations));
            long writes = new WriteRound(site, name, plan, summary)
                    .run(
                            options.running().resolve(name.toString()),
                            options.keep.toAbsolutePath().resolve(name.toString()));
            if (counts) length.done(writes);
            Campaign.say(name + " ends, " + length.done() + " writes so far");
            // A cluster that takes no write would never reach the number of operations.
            if (writes == 0) break;
        }
        System.out.print(summary.report());
        return summary.isClean();
    }

    /** Among short jobs, a stage rolls back good writes, because its canaries keep ending. */
    int countProtected(Campaign.Workload workload) {
        if (workload == Campaign.Workload.KEYS) return 0;
        if (protectedCount != null) return protectedCount;
        return workload == Campaign.Workload.WRITES ? (environments + 3) / 4 : 0;
    }

    /** The cycle has an odd length, so that each kind occurs on both engines. */
    private static ClusterKind chooseCluster(long seed) {
        return switch (Math.floorMod(seed, 5)) {
            case 1, 2 -> ClusterKind.THREE;
            case 3 -> ClusterKind.HEALTHY_THREE;
            default -> ClusterKind.SINGLE;
        };
    }
}
