package dev.attune.rollout.write;

import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.Directive;
import dev.attune.rollout.record.InstanceRef;
import dev.attune.rollout.rules.FleetTally;
import dev.attune.rollout.rules.Response;
import dev.attune.rollout.rules.Response.State;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The votes of one node's instances on one write, and then their reports. Not thread-safe.
 *
 * @param <V> a subscription. Several can have the same instance id
 */
public final class NodeVotes<V> {
    /** The step of the directive that requests a vote. */
    public static final long VOTE_STEP = 1;

    /** The step of the directive {@code COMMIT} or {@code ABORT}. */
    public static final long LAST_STEP = 2;

    private final Map<V, Response> responses = new LinkedHashMap<>();
    private final Set<V> disconnected = new LinkedHashSet<>();
    private final List<String> joined = new ArrayList<>();
    private final Set<String> unaffected = new TreeSet<>();
    private final Set<String> left = new TreeSet<>();
    private final NodeForecasts<V> forecasts = new NodeForecasts<>();
    private boolean published;
    private int awaited;
    private boolean interrupted;
    private long version = 1;

    /** Records that a voter was asked. */
    public void asked(V voter, InstanceRef instance) {
        record(voter, new Response(instance.application(), instance.toString(), State.AWAITED, ""));
    }

    /** Records that an instance has connected during the vote, before it is {@link #asked}. It replaces its earlier connection. */
    public void joined(InstanceRef instance) {
        String name = instance.toString();
        responses
                .entrySet()
                .removeIf(each -> disconnected.contains(each.getKey())
                        && !each.getValue().state().objects()
                        && each.getValue().instance().equals(name));
        joined.add(name);
    }

    /** Ends the vote. Only the reports of connected voters that accepted are waited for. Idempotent. */
    public void published() {
        if (published) return;
        published = true;
        new LinkedHashMap<>(responses).forEach((voter, vote) -> {
            if (vote.state() == State.AGREED && !disconnected.contains(voter))
                record(voter, vote.with(State.AWAITED, ""));
            else if (vote.state() == State.AGREED || vote.state() == State.AWAITED)
                record(voter, disconnected.contains(voter) ? vote.toVanished() : vote.with(State.SILENT, ""));
        });
    }

    /** Records a vote or a report. A vote that arrives after the commit still counts if it is a rejection. */
    public void answered(V voter, Answer answer) {
        Response last = responses.get(voter);
        if (last == null || !last.state().hasNotResponded()) return;
        boolean current = published
                ? answer.step() == LAST_STEP && Directive.Kind.COMMIT.takes(answer.kind())
                : answer.step() == VOTE_STEP && Directive.Kind.PREPARE.takes(answer.kind());
        if (current && answer.forecast() != null) forecasts.add(voter, last.application(), answer.forecast());
        if (current || answer.kind() == Answer.Kind.REJECTED) record(voter, last.with(answer));
    }

    /** Records that a voter has lost its connection. A response that it gave stays. */
    public void disconnected(V voter) {
        Response last = responses.get(voter);
        if (last == null) return;
        disconnected.add(voter);
        if (last.state() == State.AWAITED) record(voter, last.toVanished());
    }

    /** Records that a voter has stopped in an orderly way. */
    public void departed(V voter) {
        disconnected(voter);
        drop(voter);
    }

    /** Forgets a voter that has departed, or that the write does not affect. An objection or a confirmation stays. */
    public void drop(V voter) {
        Response last = responses.get(voter);
        if (last == null || last.state().objects() || (published && last.state() == State.AGREED)) return;
        (disconnected.contains(voter) ? left : unaffected).add(last.application());
        record(voter, null);
    }

    public boolean isPublished() {
        return published;
    }

    /** Returns whether the present step waits for this voter. */
    public boolean awaits(V voter) {
        Response last = responses.get(voter);
        return last != null && last.state() == State.AWAITED;
    }

    /** Returns whether the writer's node should get the tally now: it has changed since that version, and may decide the step. */
    public boolean hasNews(long seenVersion) {
        return version > seenVersion && (awaited == 0 || interrupted);
    }

    public List<V> listVoters() {
        return List.copyOf(responses.keySet());
    }

    /** Returns the responses so far, with the applications that this node expects to reconnect. */
    public NodeTally toTally(Set<String> reconnecting) {
        FleetTally own = FleetTally.of(responses.values());
        return new NodeTally(
                version,
                own.agreed(),
                own.others(),
                List.copyOf(joined),
                own.inactive(),
                own.inactiveExample(),
                reconnecting,
                new TreeSet<>(unaffected),
                new TreeSet<>(left),
                forecasts.listGroups(responses::containsKey));
    }

    private void record(V voter, @Nullable Response next) {
        Response last = next == null ? responses.remove(voter) : responses.put(voter, next);
        if (last != null && last.state() == State.AWAITED) awaited--;
        if (next != null && next.state() == State.AWAITED) awaited++;
        interrupted |= next != null && (next.state().objects() || next.state() == State.RESTART_NEEDED);
        version++;
    }
}
