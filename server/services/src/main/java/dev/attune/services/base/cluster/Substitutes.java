package dev.attune.services.base.cluster;

import dev.attune.consensus.MemberId;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the members that can serve the clients of another member. A node refuses clients only while it has a substitute, so that a fault
 * that all nodes share does not take the cluster out of service.
 */
public final class Substitutes {
    private Substitutes() {}

    /** Returns the other members that are ready, are not drained, and can decrypt whatever the member can. */
    public static List<MemberId> find(MemberId member, ClusterStatus status, Map<MemberId, MemberHealth> health) {
        MemberHealth own = health.get(member);
        List<String> missing = own == null ? List.of() : own.upkeep().missingKeys();
        return health.entrySet().stream()
                .filter(each -> each.getValue().upkeep().notReady().isEmpty()
                        && missing.containsAll(each.getValue().upkeep().missingKeys()))
                .map(Map.Entry::getKey)
                .filter(id -> !id.equals(member)
                        && !status.drained().contains(id)
                        && !status.log().membership().witnesses().contains(id))
                .sorted()
                .toList();
    }

    /** Returns the substitutes that have every encryption key that the member lacks. Returns none if it lacks no key. */
    public static List<MemberId> findKeyHolders(
            MemberId member, ClusterStatus status, Map<MemberId, MemberHealth> health) {
        MemberHealth own = health.get(member);
        if (own == null || own.upkeep().missingKeys().isEmpty()) return List.of();
        return find(member, status, health).stream()
                .filter(id -> hasKeys(health.get(id), own.upkeep().missingKeys()))
                .toList();
    }

    private static boolean hasKeys(@Nullable MemberHealth health, List<String> ids) {
        // Keys whose file was deleted are gone at the next restart.
        if (health == null || !health.upkeep().keyFileProblem().isEmpty()) return false;
        List<String> fingerprints = health.upkeep().secretKeys().orElse(List.of());
        return ids.stream().allMatch(id -> fingerprints.stream().anyMatch(each -> each.startsWith(id + ":")));
    }
}
