package dev.attune.cli.api;

import dev.attune.api.cluster.MemberList;
import dev.attune.api.cluster.MemberReport;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.List;
import java.util.Objects;

/**
 * Decides whether to retry a write after {@code NO_SPACE}. Every node forwards it to the leader, so only another leader can take it. One
 * instance serves one request. Not thread-safe; blocks.
 */
final class LeaderHandover {
    // With their pauses, these outlast a handover.
    private static final int BLIND_ROUNDS = 40;

    private final ApiClient client;
    private boolean hasEnded;
    private int blindRetries;

    LeaderHandover(ApiClient client) {
        this.client = client;
    }

    /** Returns whether a leader with a full disk hands over to a voter with free space, or may just have done so. */
    boolean mayHelp() {
        if (hasEnded) return false;
        if (blindRetries > 0) return blindRetries++ < BLIND_ROUNDS * client.countEndpoints();
        List<MemberReport> voters;
        try {
            voters = client.get(ApiPath.of("cluster", "members"), MemberList.class).body().members().stream()
                    .filter(each -> each.info().kind().equals("voter"))
                    .toList();
        } catch (AttuneException e) {
            // A token that has only grants may not list the members.
            if (e.code() == ErrorCode.PERMISSION_DENIED) blindRetries = 1;
            return blindRetries > 0;
        }
        hasEnded = voters.stream().anyMatch(each -> each.info().leader() && !isFull(each));
        // No voter is ready during the election itself, so it is enough that one responds.
        return voters.stream().anyMatch(LeaderHandover::isFull)
                && voters.stream()
                        .anyMatch(each -> !isFull(each) && each.replica().appliedIndex() != null);
    }

    private static boolean isFull(MemberReport member) {
        return Objects.equals(member.replica().diskFull(), true);
    }
}
