package dev.attune.rollout.write;

import dev.attune.rollout.rules.FleetRules;
import dev.attune.rollout.rules.FleetTally;
import dev.attune.rollout.rules.Response;
import dev.attune.rollout.rules.Response.State;
import dev.attune.rollout.rules.RolloutReasons;
import dev.attune.rollout.write.WriteVerdict.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The state machine that decides one checked write on the writer's node. The host keeps a request open to each of {@link #listNodes}, and
 * calls {@link #decide} after every response and periodically. Times are on one monotonic clock. Not thread-safe.
 */
public final class WriteDecision {
    /** The name of the writer's own node. */
    public static final String THIS_NODE = "";

    /** How long to wait for a node that has announced no instance. One may have just connected to it. */
    public static final long UNANNOUNCED_MILLIS = 500;

    private final WriteTimeouts timeouts;
    private final long startMillis;
    private final Map<String, NodeTally> tallies = new TreeMap<>();
    // The nodes to ask, each with the applications whose instances are expected there.
    private final Map<String, Set<String>> expected = new TreeMap<>();
    private final Map<String, Long> firstVoteMillis = new TreeMap<>();
    private final Set<String> seen;
    private final Predicate<String> reads;
    // The results of that test, which reads the store.
    private final Map<String, Boolean> readers = new TreeMap<>();
    private Set<String> announced = Set.of();
    private Set<String> down = Set.of();
    // Null until the write is published.
    private @Nullable Set<String> voted;
    private long openAtMillis;

    /**
     * @param seen collects the applications that were asked or announced. All attempts of a write share it, so that the last one names
     *     those that have become unreachable
     * @param reads whether an application reads a written file. It is asked only about those that the write would wait for or name
     */
    public WriteDecision(WriteTimeouts timeouts, Set<String> seen, Predicate<String> reads, long nowMillis) {
        this.reads = reads;
        this.seen = seen;
        this.timeouts = timeouts;
        this.startMillis = nowMillis;
    }

    /** Records the roster. Call it first, and again while the vote lasts: the instances of a node that has failed connect to the others. */
    public void listed(VoterRoster roster) {
        announced = roster.applications();
        down = roster.down();
        seen.addAll(roster.unreachable());
        expected.clear();
        expected.putAll(roster.nodes());
        expected.put(THIS_NODE, Set.of());
        tallies.keySet().forEach(node -> expected.putIfAbsent(node, Set.of()));
    }

    /** Records a node's response to a request of the present step. */
    public void tallied(String node, NodeTally tally) {
        if (tally.version() > 0) tallies.put(node, tally);
    }

    /**
     * Records that the write was committed after the verdict {@code PUBLISH}. The nodes are asked for the reports from now on.
     *
     * @param untilMillis the time at which an undecided write is handed over
     */
    public void published(long untilMillis) {
        voted = sum().agreed().keySet();
        openAtMillis = untilMillis;
        expected.clear();
        tallies.forEach((node, votes) -> expected.put(node, votes.agreed().keySet()));
        tallies.replaceAll((node, votes) -> votes.beforeReports());
    }

    /** Returns the forecasts that the instances have sent with their votes on a dry run. */
    public List<ForecastGroup> listForecasts() {
        return tallies.values().stream()
                .flatMap(each -> each.forecasts().stream())
                .toList();
    }

    /** Returns the nodes that have not responded in the vote. The writer must learn of them, whatever they have announced. */
    public List<String> listSilentNodes() {
        List<String> silent = new ArrayList<>();
        for (String node : expected.keySet())
            if (!node.equals(THIS_NODE) && !tallies.containsKey(node)) silent.add(node);
        return silent;
    }

    public List<String> listNodes() {
        return List.copyOf(expected.keySet());
    }

    /** Returns the version of a node's last tally in the present step; 0 for none. */
    public long findVersion(String node) {
        return tallies.getOrDefault(node, NodeTally.UNKNOWN).version();
    }

    /** Returns the next step; empty while the write waits. */
    public Optional<WriteVerdict> decide(long nowMillis) {
        FleetTally tally = sum();
        seen.addAll(tally.agreed().keySet());
        seen.addAll(tally.listApplications(any -> true));
        tallies.values().forEach(each -> seen.addAll(each.left()));
        Optional<String> objection = tally.findObjection();
        if (objection.isEmpty()) return judge(tally, nowMillis);
        if (timeouts.byMajority()) {
            Optional<WriteVerdict> verdict = judge(tally, nowMillis);
            if (verdict.isEmpty() || passesObjections(verdict.get())) return verdict;
        }
        return conclude(voted == null ? Kind.REFUSE : Kind.ROLL_BACK, objection.get(), tally);
    }

    private Optional<WriteVerdict> judge(FleetTally tally, long nowMillis) {
        return voted == null ? judgeVotes(tally, nowMillis) : judgeReports(tally, voted, nowMillis);
    }

    /** The rollout that takes a write over counts the missing reports. */
    private static boolean passesObjections(WriteVerdict verdict) {
        FleetTally tally = verdict.tally();
        return tally.areObjectionsOutvoted()
                || (verdict.kind() == Kind.HAND_OVER && (tally.has(State.AWAITED) || tally.has(State.RESTART_NEEDED)));
    }

    private Optional<WriteVerdict> judgeVotes(FleetTally votes, long nowMillis) {
        votes.agreed().keySet().forEach(each -> firstVoteMillis.putIfAbsent(each, nowMillis));
        long waited = nowMillis - startMillis;
        if (!tallies.containsKey(THIS_NODE) || (waited < UNANNOUNCED_MILLIS && !down.containsAll(listSilentNodes())))
            return Optional.empty();

        Set<String> silent = FleetRules.listUnvoted(votes, State::hasNotResponded);
        // The next sum leaves out those that do not read the files.
        if (silent.removeIf(each -> !isReader(each))) return judgeVotes(sum(), nowMillis);
        Set<String> reconnecting = listReconnecting(votes);
        seen.addAll(reconnecting);
        boolean awaitsFirst = !silent.isEmpty() || (!reconnecting.isEmpty() && waited < FleetRules.RECONNECTION_MILLIS);
        boolean awaitsOthers = false;
        for (String each : votes.listApplications(State.AWAITED::equals)) {
            Long since = firstVoteMillis.get(each);
            awaitsOthers |= since != null && nowMillis - since < timeouts.otherVotesMillis();
        }
        if (awaitsOthers || (awaitsFirst && waited < timeouts.firstVoteMillis())) return Optional.empty();

        if (!silent.isEmpty() && timeouts.silenceRefuses())
            return conclude(
                    Kind.REFUSE,
                    "no instance voted in time; "
                            + votes.describeSilence(silent::contains).orElseThrow()
                            + ". Stop or restart what hangs, or use --emergency with set or put, which keeps the other votes."
                            + " To publish without a vote, use --strategy immediate.",
                    votes);
        return conclude(Kind.PUBLISH, describeUnchecked(votes, removePresent(new TreeSet<>(seen), votes)), votes);
    }

    private static String describeUnchecked(FleetTally votes, Set<String> reconnecting) {
        Set<String> unchecked = FleetRules.listUnvoted(votes, any -> true);
        unchecked.addAll(reconnecting);
        if (unchecked.isEmpty()) return "";
        return "no instance" + (votes.countAgreed() == 0 ? "" : " of " + String.join(", ", unchecked))
                + " has checked the release";
    }

    /** Only a rollout can ask an instance that has reconnected, or restart one. */
    private Optional<WriteVerdict> judgeReports(FleetTally reports, Set<String> applications, long nowMillis) {
        Set<String> unconfirmed = FleetRules.listUnconfirmed(reports, applications);
        Set<String> restarting = reports.listApplications(State.RESTART_NEEDED::equals);
        Set<String> awaited = reports.listApplications(State.AWAITED::equals);
        if (!restarting.isEmpty()) {
            // The rollout collects the other reports. Nothing restarts for a value of which another application may
            // still die.
            awaited.retainAll(unconfirmed);
            awaited.removeAll(restarting);
        }
        if (!awaited.isEmpty() && nowMillis < openAtMillis) return Optional.empty();
        Set<String> left = new TreeSet<>();
        tallies.values().forEach(each -> left.addAll(each.left()));
        left.retainAll(unconfirmed);
        left.removeAll(reports.listApplications(state -> state != State.ABSTAINED));
        unconfirmed.removeAll(left);
        Kind kind = unconfirmed.isEmpty() && awaited.isEmpty() && restarting.isEmpty() ? Kind.RELEASE : Kind.HAND_OVER;
        return Optional.of(new WriteVerdict(kind, RolloutReasons.describeLeft(left), reports, unconfirmed));
    }

    /** Returns the applications that have no connected voter, but had one moments ago that did not stop on purpose. */
    private Set<String> listReconnecting(FleetTally votes) {
        Set<String> applications = new TreeSet<>(announced);
        tallies.values().forEach(each -> applications.addAll(each.reconnecting()));
        return removePresent(applications, votes);
    }

    private Set<String> removePresent(Set<String> applications, FleetTally votes) {
        tallies.values().forEach(each -> applications.removeAll(each.unaffected()));
        applications.removeAll(votes.agreed().keySet());
        applications.removeAll(votes.listApplications(any -> true));
        applications.removeIf(each -> !isReader(each));
        return applications;
    }

    private boolean isReader(String application) {
        return readers.computeIfAbsent(application, reads::test);
    }

    /** Returns the responses of all nodes in the present step. */
    public FleetTally sum() {
        List<Response> unresponsive = new ArrayList<>();
        expected.forEach((node, applications) -> {
            if (findVersion(node) > 0) return;
            for (String each : applications)
                unresponsive.add(new Response(each, "the instances on node " + node, State.AWAITED, ""));
        });
        return NodeTally.sum(tallies.values(), unresponsive, each -> readers.getOrDefault(each, true));
    }

    private static Optional<WriteVerdict> conclude(Kind kind, String reason, FleetTally tally) {
        return Optional.of(new WriteVerdict(kind, reason, tally));
    }
}
