package dev.attune.services.instances;

import dev.attune.config.instance.FleetView;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.instance.InstanceSummary;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.OperationResult;
import dev.attune.rollout.write.VoterRoster;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The replicated knowledge about the instances of a scope, at one revision. */
record AnnouncedNodes(Set<String> leaseHolders, List<KeyValue> summaries) {
    static AnnouncedNodes read(KeyspaceClient store, InstanceScope scope, ReadLevel level) {
        List<Operation> ranges =
                List.of(Operation.Range.of(InstanceSummary.NODES), Operation.Range.of(InstanceSummary.range(scope)));
        List<OperationResult> found = store.readTogether(ranges, level).results();
        Set<String> holders = new HashSet<>();
        for (KeyValue each : ((OperationResult.Range) found.get(0)).keyValues())
            holders.add(InstanceSummary.parseNode(each.key()));
        return new AnnouncedNodes(holders, ((OperationResult.Range) found.get(1)).keyValues());
    }

    /**
     * Returns the nodes that have announced themselves, and the applications to expect. A read replica may be far away, so it is asked only if it has
     * announced a voter.
     *
     * @param others as {@link InstancePeers#listOthers} returns them
     */
    VoterRoster toRoster(String self, Map<String, Boolean> others) {
        Map<String, Set<String>> nodes = new HashMap<>();
        others.forEach((node, replica) -> {
            if (!replica && holdsLease(node)) nodes.put(node, new HashSet<>());
        });
        Set<String> applications = new HashSet<>();
        Set<String> unreachable = new HashSet<>();
        Set<String> down = new HashSet<>();
        for (KeyValue each : summaries) {
            if (Boolean.FALSE.equals(InstanceSummary.decode(each.value()).voting())) continue;
            String node = InstanceSummary.parseNode(each.key());
            String application = InstanceScope.parse(each.key()).application();
            boolean serves = others.containsKey(node) && holdsLease(node);
            if (serves) nodes.computeIfAbsent(node, replica -> new HashSet<>()).add(application);
            if (holdsLease(node) || node.equals(self) || each.leaseId() != 0) applications.add(application);
            else if (others.containsKey(node)) unreachable.add(application);
            if (!serves && each.leaseId() == 0 && others.getOrDefault(node, false)) down.add(node);
        }
        down.forEach(replica -> nodes.put(replica, Set.of()));
        return new VoterRoster(nodes, applications, unreachable, down);
    }

    boolean holdsLease(String node) {
        return leaseHolders.contains(node);
    }

    /**
     * Adds to a result which nodes it lacks.
     *
     * @param responses the nodes that responded, each with its current summary of the scope
     * @param others as {@link InstancePeers#listOthers} returns them
     */
    <T> FleetView<T> toView(T value, Map<String, InstanceSummary> responses, Map<String, Boolean> others) {
        Map<String, Integer> unreachable = new HashMap<>();
        Map<String, Integer> missing = new HashMap<>();
        responses.forEach((node, current) -> missing.put(node, -current.instances()));
        Set<String> pending = new HashSet<>();
        others.forEach((node, replica) -> {
            if (!responses.containsKey(node) && (replica || holdsLease(node))) unreachable.put(node, 0);
        });
        for (KeyValue each : summaries) {
            String node = InstanceSummary.parseNode(each.key());
            InstanceSummary summary = InstanceSummary.decode(each.value());
            InstanceSummary current = responses.get(node);
            if (current == null && summary.instances() == 0) continue;
            missing.merge(node, summary.instances(), Integer::sum);
            if (current != null) {
                if (current.run() != summary.run()) pending.add(node);
            } else if (others.containsKey(node)) {
                unreachable.merge(node, summary.instances(), Integer::sum);
                if (holdsLease(node)) pending.add(node);
            } else if (holdsLease(node)) {
                // A removed node can still have instances. No rollout waits for them, because the node may keep its
                // lease.
                unreachable.merge(node, summary.instances(), Integer::sum);
            }
        }
        int unknown = pending.stream()
                .mapToInt(node -> Math.max(0, missing.getOrDefault(node, 0)))
                .sum();
        return new FleetView<>(value, unreachable, pending, unknown);
    }
}
