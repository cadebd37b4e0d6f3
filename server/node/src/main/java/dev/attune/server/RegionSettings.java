package dev.attune.server;

import dev.attune.services.base.cluster.Placement;
import picocli.CommandLine.Option;

/** The options for read replicas and for the distribution of clients. */
final class RegionSettings {
    @Option(
            names = "--replica",
            description = "With --join: be a read replica, which never votes and keeps serving while it is cut off.")
    private boolean replica;

    @Option(
            names = {"--data-center", "--data-centre"},
            paramLabel = "NAME",
            description = "The data center of this node. Instances in it prefer this node.")
    private String dataCenter = "";

    @Option(
            names = "--no-client-balancing",
            description = "Do not send the list of nodes to clients, so that they use only their configured endpoints.")
    private boolean noClientBalancing;

    /** @param mayBeReplica whether the node joins a cluster, and neither as a witness nor as a voter */
    Placement placement(boolean mayBeReplica) {
        if (replica && !mayBeReplica)
            throw new IllegalArgumentException(
                    "--replica needs --join, and cannot be combined with --voter, --replace or --witnesses");
        return new Placement(dataCenter, replica);
    }

    boolean balancesClients() {
        return !noClientBalancing;
    }
}
