package dev.attune.services.instances;

import dev.attune.services.instances.InstanceDirectory.Part;
import dev.attune.services.instances.InstanceQuery.IdLists;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The connected instances of one application, by the part that they can take in a rollout.
 *
 * @param listening the ids of those that do not vote, but get each release at once
 * @param others the number of those that only observe, or read at their start or on a refresh
 */
public record ConnectedReaders(int voters, Set<String> listening, int others) {
    public static final ConnectedReaders NONE = new ConnectedReaders(0, Set.of(), 0);

    /** A canary and an instance to compare it with. */
    public static final int COMPARED_MIN = 2;

    /** Returns the readers in the results of a query, by application. */
    public static SortedMap<String, ConnectedReaders> of(List<Part<IdLists>> parts) {
        Map<String, Set<String>> voting = collect(parts, IdLists::voting);
        Map<String, Set<String>> listening = collect(parts, IdLists::listening);
        SortedMap<String, ConnectedReaders> found = new TreeMap<>();
        voting.forEach((application, ids) -> found.put(application, NONE.withVoters(ids.size())));
        collect(parts, IdLists::silent).forEach((application, silent) -> {
            Set<String> voters = voting.getOrDefault(application, Set.of());
            silent.removeAll(voters);
            Set<String> listeners = new HashSet<>(listening.getOrDefault(application, Set.of()));
            listeners.retainAll(silent);
            found.put(application, new ConnectedReaders(voters.size(), listeners, silent.size() - listeners.size()));
        });
        return found;
    }

    private static Map<String, Set<String>> collect(
            List<Part<IdLists>> parts, Function<IdLists, Map<String, List<String>>> select) {
        Map<String, Set<String>> ids = new TreeMap<>();
        for (Part<IdLists> part : parts)
            select.apply(part.result())
                    .forEach((application, some) -> ids.computeIfAbsent(application, none -> new HashSet<>())
                            .addAll(some));
        return ids;
    }

    public ConnectedReaders withVoters(int count) {
        return new ConnectedReaders(count, listening, others);
    }

    public int count() {
        return voters + listening.size() + others;
    }

    /** Returns whether a guarded rollout needs the listening instances. Voters make better canaries, because they confirm a release. */
    public boolean needsListeners() {
        return voters < COMPARED_MIN && voters + listening.size() >= COMPARED_MIN;
    }

    /**
     * Returns the listening instances that take part in a guarded rollout.
     *
     * @param matched the ids of the instances that have series of their own
     */
    public Set<String> selectListeners(Set<String> matched) {
        if (!needsListeners()) return Set.of();
        Set<String> judged = listening.stream().filter(matched::contains).collect(Collectors.toSet());
        return voters + judged.size() >= COMPARED_MIN ? judged : Set.of();
    }
}
