package dev.attune.services.votes;

import dev.attune.rollout.rules.RolloutReasons;
import dev.attune.services.votes.Response.State;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The responses of all instances in one step of a {@link Poll}. */
public final class FleetTally {
    private static final int NAMES_MAX = 5;

    private final Map<String, Integer> agreed = new TreeMap<>();
    private final List<Response> others = new ArrayList<>();
    private final Set<String> reconnecting = new HashSet<>();
    private int inactive;
    private String inactiveExample = "";

    /**
     * @param unresponsive placeholders for the instances on nodes that have not responded
     */
    FleetTally(Collection<NodeTally> nodes, List<Response> unresponsive) {
        for (NodeTally node : nodes) {
            node.agreed().forEach((application, count) -> agreed.merge(application, count, Integer::sum));
            reconnecting.addAll(node.reconnecting());
            inactive += node.inactive();
            if (node.inactive() > 0) inactiveExample = node.inactiveExample();
            Set<String> moved = new HashSet<>();
            for (NodeTally other : nodes) if (!other.equals(node)) moved.addAll(other.joined());
            for (Response each : node.others())
                if (!each.state().hasNotResponded() || !moved.contains(each.instance())) others.add(each);
        }
        others.addAll(unresponsive);
        reconnecting.removeAll(agreed.keySet());
        others.forEach(each -> reconnecting.remove(each.application()));
        others.sort(Comparator.comparing(Response::instance));
    }

    /** Returns the number of instances that accepted or applied the write. */
    public int countAgreed() {
        return agreed.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** Returns the number of instances that the write affects. */
    public int countAll() {
        return countAgreed() + others.size();
    }

    /** Returns the first instance that rejected the write or failed to apply it, with its reason. */
    public Optional<String> findObjection() {
        return select(State::objects)
                .findFirst()
                .map(each -> RolloutReasons.describeObjection(
                        each.instance(), each.state() == State.REJECTED, each.reason()));
    }

    /** Returns the unresponsive instances of the applications of which no instance has voted. */
    public Optional<String> findUnvoted() {
        return join(select(State::hasNotResponded)
                .filter(each -> !agreed.containsKey(each.application()))
                .map(Response::instance));
    }

    /** Returns whether an instance waits for its turn to restart. */
    public boolean needsRestart() {
        return select(State.RESTART_NEEDED::equals).findAny().isPresent();
    }

    /** Returns whether the step still waits for an instance. */
    public boolean isOpen() {
        return !listAwaitedApplications().isEmpty();
    }

    /** Returns the number of instances on which a key is not in effect, with an example. */
    public Optional<String> describeInactive() {
        return inactive == 0
                ? Optional.empty()
                : Optional.of("not in effect on " + inactive + " (" + inactiveExample + ")");
    }

    /** Returns the names of the instances that have not responded. */
    public Optional<String> findUnresponsive() {
        return join(select(State::hasNotResponded).map(Response::instance));
    }

    /** Returns the instances that abstained, with the cause that the first one gave. */
    public Optional<String> describeAbstentions() {
        return select(State.ABSTAINED::equals)
                .findFirst()
                .map(first -> "no vote from "
                        + join(select(State.ABSTAINED::equals).map(Response::instance))
                                .orElse("")
                        + " (" + first.reason() + ")");
    }

    /** Returns whether an application has no voter now, but had one moments ago that did not stop on purpose. */
    boolean expectsReconnection() {
        return !reconnecting.isEmpty();
    }

    Set<String> listVotedApplications() {
        return agreed.keySet();
    }

    Set<String> listAwaitedApplications() {
        return select(State.AWAITED::equals).map(Response::application).collect(Collectors.toSet());
    }

    private Stream<Response> select(Predicate<State> wanted) {
        return others.stream().filter(each -> wanted.test(each.state()));
    }

    private static Optional<String> join(Stream<String> instances) {
        List<String> names = instances.distinct().toList();
        if (names.isEmpty()) return Optional.empty();
        if (names.size() <= NAMES_MAX) return Optional.of(String.join(", ", names));
        return Optional.of(
                String.join(", ", names.subList(0, NAMES_MAX)) + " and " + (names.size() - NAMES_MAX) + " more");
    }
}
