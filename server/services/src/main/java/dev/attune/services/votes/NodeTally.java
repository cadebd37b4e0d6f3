package dev.attune.services.votes;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The responses of one node's instances in the current step of a round. It travels between versions, so its fields must stay compatible.
 *
 * @param version grows with every response; 0 if the node does not have the round
 * @param agreed the number of instances that accepted or applied the write, by application
 * @param others the remaining instances that the write affects
 * @param joined the instances that have connected during the round, possibly from another node
 * @param inactive the number of instances on which a key is not in effect
 * @param inactiveExample the keys of one such instance
 * @param reconnecting the applications whose last voter on this node has just lost its connection
 */
record NodeTally(
        long version,
        Map<String, Integer> agreed,
        List<Response> others,
        List<String> joined,
        int inactive,
        String inactiveExample,
        Set<String> reconnecting) {
    static final NodeTally UNKNOWN = new NodeTally(0, Map.of(), List.of(), List.of(), 0, "", Set.of());

    NodeTally withReconnecting(Set<String> applications) {
        return new NodeTally(version, agreed, others, joined, inactive, inactiveExample, applications);
    }

    /** Returns the tally to assume until the node sends its reports. Instances that did not vote are not waited for. */
    NodeTally beforeReports() {
        List<Response> unasked = others.stream()
                .map(each -> each.state().hasNotResponded() ? each.with(Response.State.SILENT, "") : each)
                .toList();
        return new NodeTally(0, Map.of(), unasked, joined, 0, "", Set.of());
    }
}
