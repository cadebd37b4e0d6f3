package dev.attune.server.session;

import dev.attune.api.health.Finding;
import dev.attune.services.problems.OpenProblem;
import dev.attune.services.problems.ProblemScope;
import dev.attune.services.problems.ProblemSource;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Names the clients that this node has recently refused because their SDK is too old. They keep running with their last values, so nobody
 * else would notice. A client is refused before it names its application. Thread-safe; never blocks.
 */
public final class OutdatedClients implements ProblemSource {
    static final int TOKENS_MAX = 20;
    private static final int ADDRESSES_MAX = 5;
    // Several times the longest pause between two attempts of a client.
    static final long QUIET_MILLIS = 120_000;

    private final Clock clock;
    // The time of the last refusal, by token name and address. A full map keeps its entries, so that the findings are
    // stable.
    private final Map<String, SortedMap<String, Long>> refusals = new HashMap<>();

    public OutdatedClients(Clock clock) {
        this.clock = clock;
    }

    synchronized void record(String token, String address) {
        if (refusals.size() >= TOKENS_MAX && !refusals.containsKey(token)) return;
        Map<String, Long> addresses = refusals.computeIfAbsent(token, none -> new TreeMap<>());
        if (addresses.size() < ADDRESSES_MAX || addresses.containsKey(address)) addresses.put(address, clock.millis());
    }

    @Override
    public synchronized List<OpenProblem> find(long nowMillis) {
        refusals.values().forEach(each -> each.values().removeIf(millis -> nowMillis - millis > QUIET_MILLIS));
        refusals.values().removeIf(Map::isEmpty);
        return refusals.entrySet().stream()
                .map(each -> describe(
                        each.getKey(), String.join(", ", each.getValue().keySet())))
                .toList();
    }

    private static OpenProblem describe(String token, String addresses) {
        return new OpenProblem(
                ProblemScope.ADMINISTRATORS,
                Finding.problem(
                        "client-outdated",
                        token,
                        "Clients with the token " + token
                                + " are too old to connect, and get no updates. Their addresses include " + addresses
                                + ".",
                        "Upgrade their SDK, starter or agent to the version of the server."));
    }
}
