package dev.attune.consensus.bootstrap;

import dev.attune.consensus.MemberId;
import java.util.Collection;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides whether a member with an empty disk may vote, which is safe only if it has never voted.
 *
 * <p>Let n be the number of initial voters. Before a member starts voting, at least floor(n/2) others have recorded its
 * disk. So if ceil(n/2) others record a disk and know of no earlier one, there was none: among the n-1 others, the two
 * groups would intersect.
 *
 * <p>For an odd n, one response fewer must suffice if the remaining members do not respond, because that already is a
 * majority. This applies only if none of the responders had voted when it recorded the disk. Any earlier decision was
 * then made by members that are down now. So until every member has been up once, one lost disk together with one
 * member that is down can be one failure too many.
 */
public final class FirstVote {
    private final SortedSet<MemberId> others;
    private final SortedMap<MemberId, DiskIdResponse> answers = new TreeMap<>();

    /** The decision for a member with an empty disk. */
    public enum Decision {
        WAIT,
        /** It is new, and votes. */
        VOTE,
        /** It may have voted and lost those votes, so it recovers like a member with a corrupt log. */
        COME_BACK
    }

    /**
     * @param voters the initial voters of the group, including this member
     */
    public FirstVote(MemberId self, Collection<MemberId> voters) {
        others = new TreeSet<>(voters);
        others.remove(self);
    }

    /** Returns the voters that have not responded. */
    public SortedSet<MemberId> silent() {
        SortedSet<MemberId> silent = new TreeSet<>(others);
        silent.removeAll(answers.keySet());
        return silent;
    }

    public void answered(MemberId other, DiskIdResponse answer) {
        if (others.contains(other)) answers.put(other, answer);
    }

    /**
     * @param timedOut whether the timeout for unresponsive voters has expired
     */
    public Decision decide(boolean timedOut) {
        int noted = 0;
        int together = 0;
        for (DiskIdResponse answer : answers.values()) {
            if (!answer.isNoted()) return Decision.COME_BACK;
            noted++;
            if (answer == DiskIdResponse.TOGETHER) together++;
        }
        int voters = others.size() + 1;
        if (noted >= (voters + 1) / 2) return Decision.VOTE;
        return timedOut && together >= voters / 2 ? Decision.VOTE : Decision.WAIT;
    }
}
