package dev.attune.rollout.rules;

import dev.attune.rollout.record.Rollout;
import dev.attune.rollout.rules.Response.State;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The responses of instances in one step of a write, whether they are in memory or stored with a rollout.
 *
 * @param agreed the number of instances that accepted or applied the write, by application
 * @param others the remaining instances that the write affects
 * @param inactive the number of instances on which a key is not in effect
 * @param inactiveExample the keys of one such instance
 */
public record FleetTally(Map<String, Integer> agreed, List<Response> others, int inactive, String inactiveExample) {
    private static final int NAMES_MAX = 5;

    /** Counts responses. */
    public static FleetTally of(Collection<Response> responses) {
        Map<String, Integer> agreed = new TreeMap<>();
        List<Response> others = new ArrayList<>();
        int inactive = 0;
        String example = "";
        for (Response each : responses) {
            if (each.state() != State.AGREED) {
                others.add(each);
                continue;
            }
            agreed.merge(each.application(), 1, Integer::sum);
            if (!each.reason().isEmpty() && inactive++ == 0) example = each.reason();
        }
        return new FleetTally(agreed, others, inactive, example);
    }

    /** Counts the targets of a rollout, without the dropped ones. */
    public static FleetTally of(Rollout rollout) {
        return of(rollout.targets().entrySet().stream()
                .filter(each -> !each.getValue().progress().dropped())
                .map(each -> Response.of(
                        rollout.record(), each.getKey(), each.getValue().progress()))
                .toList());
    }

    /** Returns the number of instances that accepted or applied the write. */
    public int countAgreed() {
        int count = 0;
        for (int each : agreed.values()) count += each;
        return count;
    }

    /** Returns the number of instances that the write affects. */
    public int countAll() {
        return countAgreed() + others.size();
    }

    /** Returns whether one of the {@link #others} is in this state. */
    public boolean has(State state) {
        return !others.isEmpty() && select(state::equals).findAny().isPresent();
    }

    /** Returns the applications of the {@link #others} in these states, as a new set. */
    public SortedSet<String> listApplications(Predicate<State> wanted) {
        SortedSet<String> applications = new TreeSet<>();
        for (Response each : others) if (wanted.test(each.state())) applications.add(each.application());
        return applications;
    }

    /** Returns the first instance that rejected the write or failed to apply it, with its reason. */
    public Optional<String> findObjection() {
        for (Response each : others)
            if (each.state().objects())
                return Optional.of(RolloutReasons.describeObjection(
                        each.instance(), each.state() == State.REJECTED, each.reason()));
        return Optional.empty();
    }

    /** Returns whether at least half of the instances agreed, in each application that has an objection. Abstentions do not count. */
    public boolean areObjectionsOutvoted() {
        return areOutvoted(any -> false);
    }

    /** Returns whether the objections are outvoted if every instance that has yet to report agrees. */
    public boolean mayOutvoteObjections() {
        return areOutvoted(state -> state == State.AWAITED || state == State.RESTART_NEEDED);
    }

    private boolean areOutvoted(Predicate<State> agrees) {
        return listApplications(State::objects).stream()
                .allMatch(application -> agreed.getOrDefault(application, 0) + count(application, agrees)
                        >= count(application, agrees.negate().and(state -> state != State.ABSTAINED)));
    }

    private long count(String application, Predicate<State> wanted) {
        return select(wanted)
                .filter(each -> each.application().equals(application))
                .count();
    }

    /** Says how many instances have applied the write. */
    public String describeApplied() {
        long delivered = others.isEmpty()
                ? 0
                : others.stream().filter(Response::isOnlyDelivered).count();
        if (delivered > 0 && countAgreed() == 0)
            return "delivered to " + delivered + " of " + countAll() + " instances, but not confirmed";
        return "applied on " + countAgreed() + " of " + countAll() + " instances"
                + (inactive == 0 ? "" : "; not in effect on " + inactive + " (" + inactiveExample + ")")
                + (delivered == 0 ? "" : "; delivered to " + delivered + " more, but not confirmed");
    }

    /** Names the instances of these applications that have not responded. */
    public Optional<String> describeSilence(Predicate<String> applications) {
        if (others.isEmpty()) return Optional.empty();
        return join(select(State::hasNotResponded).filter(each -> applications.test(each.application())))
                .map(names -> "no response from " + names);
    }

    /** Names the instances that abstained, with the cause that the first one gave. */
    public Optional<String> describeAbstentions() {
        if (others.isEmpty()) return Optional.empty();
        return select(State.ABSTAINED::equals)
                .findFirst()
                .flatMap(first -> join(select(State.ABSTAINED::equals))
                        .map(names -> "no vote from " + names + " (" + first.reason() + ")"));
    }

    private Stream<Response> select(Predicate<State> wanted) {
        return others.stream().filter(each -> wanted.test(each.state()));
    }

    private static Optional<String> join(Stream<Response> responses) {
        List<String> names = responses.map(Response::instance).distinct().toList();
        if (names.isEmpty()) return Optional.empty();
        if (names.size() <= NAMES_MAX) return Optional.of(String.join(", ", names));
        return Optional.of(
                String.join(", ", names.subList(0, NAMES_MAX)) + " and " + (names.size() - NAMES_MAX) + " more");
    }
}
