package dev.attune.consensus;

import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The members of a group. Voters decide, and learners only replicate.
 *
 * @param voters the members whose majority decides; empty only before a member has joined
 * @param witnesses the voters and learners that store no state and never lead
 */
public record Membership(SortedSet<MemberId> voters, SortedSet<MemberId> learners, SortedSet<MemberId> witnesses) {
    public Membership {
        witnesses = java.util.Collections.unmodifiableSortedSet(new TreeSet<>(witnesses));
        voters = java.util.Collections.unmodifiableSortedSet(new TreeSet<>(voters));
        learners = java.util.Collections.unmodifiableSortedSet(new TreeSet<>(learners));
        for (MemberId id : learners)
            if (voters.contains(id)) throw new IllegalArgumentException("member: " + id + " is voter and learner");
    }

    /** Creates a membership without witnesses. */
    public Membership(SortedSet<MemberId> voters, SortedSet<MemberId> learners) {
        this(voters, learners, new TreeSet<>());
    }

    /** The voters that keep the state. */
    public SortedSet<MemberId> keepers() {
        SortedSet<MemberId> keepers = new TreeSet<>(voters);
        keepers.removeAll(witnesses);
        return keepers;
    }

    /** Returns the empty membership, with which a member starts when it waits for the leader to add it. */
    public static Membership none() {
        return new Membership(new TreeSet<>(), new TreeSet<>());
    }

    public static Membership voters(MemberId... ids) {
        return new Membership(new TreeSet<>(java.util.Arrays.asList(ids)), new TreeSet<>());
    }

    public boolean contains(MemberId id) {
        return voters.contains(id) || learners.contains(id);
    }
}
