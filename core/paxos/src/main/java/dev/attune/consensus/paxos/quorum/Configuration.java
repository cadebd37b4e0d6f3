package dev.attune.consensus.paxos.quorum;

import dev.attune.consensus.MemberId;
import dev.attune.consensus.Membership;
import java.util.Collection;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The members of a group and their quorum system. A configuration is itself a value in the log. One that is chosen at
 * slot s is active from s+1 on, and only if its number follows that of the previous one.
 *
 * @param number increases by one with each change; 0 for the initial configuration
 * @param witnesses members that store no state; as voters they promise and accept, but they neither apply nor lead
 * @param learners members that replicate without voting
 */
public record Configuration(
        long number, QuorumSystem quorums, SortedSet<MemberId> witnesses, SortedSet<MemberId> learners) {
    /** The maximum number of learners. */
    public static final int LEARNERS_MAX = 255;

    public Configuration {
        witnesses = Collections.unmodifiableSortedSet(new TreeSet<>(witnesses));
        learners = Collections.unmodifiableSortedSet(new TreeSet<>(learners));
        if (number < 0) throw new IllegalArgumentException("number: " + number + " (expected: >= 0)");
        if (learners.size() > LEARNERS_MAX)
            throw new IllegalArgumentException("learners: " + learners.size() + " (expected: <= " + LEARNERS_MAX + ")");
        SortedSet<MemberId> voters = quorums.voters();
        for (MemberId learner : learners)
            if (voters.contains(learner))
                throw new IllegalArgumentException("member: " + learner + " is voter and learner");
        for (MemberId witness : witnesses)
            if (!voters.contains(witness) && !learners.contains(witness))
                throw new IllegalArgumentException(
                        "witnesses: " + witnesses + " (expected: some of " + voters + " and " + learners + ")");
        if (!voters.isEmpty() && witnesses.containsAll(voters))
            throw new IllegalArgumentException(
                    "witnesses: " + witnesses + " (expected: at least one voter keeps state)");
    }

    /** Returns an initial configuration without witnesses or learners. */
    public static Configuration initial(QuorumSystem quorums) {
        return new Configuration(0, quorums, new TreeSet<>(), new TreeSet<>());
    }

    /** A majority of the voters decides. */
    public static Configuration initial(Membership membership) {
        return new Configuration(
                0, new QuorumSystem.Majority(membership.voters()), new TreeSet<>(), membership.learners());
    }

    /** Returns the empty configuration of a member that waits to be added. */
    public static Configuration none() {
        return initial(Membership.none());
    }

    public SortedSet<MemberId> voters() {
        return quorums.voters();
    }

    public boolean isVoter(MemberId member) {
        return quorums.voters().contains(member);
    }

    public boolean isWitness(MemberId member) {
        return witnesses.contains(member);
    }

    /** Voters and learners. */
    public SortedSet<MemberId> members() {
        SortedSet<MemberId> all = new TreeSet<>(quorums.voters());
        all.addAll(learners);
        return all;
    }

    public boolean contains(MemberId member) {
        return isVoter(member) || learners.contains(member);
    }

    /** Returns the members in the form that the consensus interfaces use. */
    public Membership membership() {
        return new Membership(quorums.voters(), learners, witnesses);
    }

    /** Returns a copy in which these members are the witnesses. Use it only for an initial configuration. */
    public Configuration withWitnesses(Collection<MemberId> some) {
        return new Configuration(number, quorums, new TreeSet<>(some), learners);
    }

    /** Returns the next configuration, with a new learner that stores no state. */
    public Configuration withWitness(MemberId member) {
        SortedSet<MemberId> following = new TreeSet<>(learners);
        following.add(member);
        SortedSet<MemberId> watching = new TreeSet<>(witnesses);
        watching.add(member);
        return new Configuration(number + 1, quorums, watching, following);
    }

    public Configuration withLearner(MemberId member) {
        SortedSet<MemberId> more = new TreeSet<>(learners);
        more.add(member);
        return new Configuration(number + 1, quorums, witnesses, more);
    }

    /** Returns the next configuration, with a learner promoted to voter. */
    public Configuration withVoter(MemberId member) {
        SortedSet<MemberId> less = new TreeSet<>(learners);
        less.remove(member);
        return new Configuration(number + 1, quorums.with(member), witnesses, less);
    }

    public Configuration without(MemberId member) {
        SortedSet<MemberId> less = new TreeSet<>(learners);
        less.remove(member);
        SortedSet<MemberId> watching = new TreeSet<>(witnesses);
        watching.remove(member);
        QuorumSystem left = isVoter(member) ? quorums.without(member) : quorums;
        return new Configuration(number + 1, left, watching, less);
    }
}
