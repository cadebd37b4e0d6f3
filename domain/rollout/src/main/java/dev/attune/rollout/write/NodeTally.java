package dev.attune.rollout.write;

import dev.attune.rollout.rules.FleetTally;
import dev.attune.rollout.rules.Response;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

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
 * @param unaffected the applications with a voter for which the write changes nothing
 * @param left the applications of which a voter has stopped in an orderly way
 * @param forecasts empty except in a dry run
 */
public record NodeTally(
        long version,
        Map<String, Integer> agreed,
        List<Response> others,
        List<String> joined,
        int inactive,
        String inactiveExample,
        Set<String> reconnecting,
        Set<String> unaffected,
        Set<String> left,
        List<ForecastGroup> forecasts) {
    public static final NodeTally UNKNOWN =
            new NodeTally(0, Map.of(), List.of(), List.of(), 0, "", Set.of(), Set.of(), Set.of(), List.of());

    /**
     * Adds up the tallies of several nodes. An instance that has moved counts on its new node.
     *
     * @param unresponsive placeholders for the instances on nodes that have not responded
     * @param mayRead whether the silence of an application counts
     */
    static FleetTally sum(Collection<NodeTally> nodes, List<Response> unresponsive, Predicate<String> mayRead) {
        Map<String, Integer> agreed = new TreeMap<>();
        List<Response> others = new ArrayList<>(unresponsive);
        int inactive = 0;
        String example = "";
        for (NodeTally node : nodes) {
            node.agreed.forEach((application, count) -> agreed.merge(application, count, Integer::sum));
            inactive += node.inactive;
            if (node.inactive > 0) example = node.inactiveExample;
            Set<String> moved = new TreeSet<>();
            for (NodeTally other : nodes) if (!other.equals(node)) moved.addAll(other.joined);
            for (Response each : node.others)
                if (!each.state().hasNotResponded() || !moved.contains(each.instance())) others.add(each);
        }
        others.removeIf(each -> each.state().hasNotResponded() && !mayRead.test(each.application()));
        others.sort(Comparator.comparing(Response::instance));
        return new FleetTally(agreed, others, inactive, example);
    }

    /** Returns the tally to assume until the node sends its reports. Instances that did not vote are not waited for. */
    NodeTally beforeReports() {
        List<Response> unasked = others.stream()
                .map(each -> each.state().hasNotResponded() ? each.with(Response.State.SILENT, "") : each)
                .toList();
        return new NodeTally(0, Map.of(), unasked, joined, 0, "", Set.of(), Set.of(), left, List.of());
    }
}
