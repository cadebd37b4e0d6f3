package dev.attune.model.flags;

import java.util.Collection;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The work of one variant: by user for the {@value #USERS_MAX} users with the lowest hashes, and as one sum for the others. Those users are a random
 * sample, and all instances choose the same ones, so the sum of samples has the whole work of each of its users. Not thread-safe.
 */
public final class UserSample {
    /** The maximum number of users that are told apart. */
    public static final int USERS_MAX = 512;

    /** Stands for the users beyond the sample. Hashes are below it. */
    public static final long OTHERS = 1L << Integer.SIZE;

    private final TreeMap<Long, Tally> users = new TreeMap<>();
    private Tally others = Tally.NONE;

    /**
     * Counts of requests, messages and jobs.
     *
     * @param work all of them
     * @param seconds the total duration of those that did not fail
     */
    public record Tally(double work, double failures, double seconds) {
        /** No work. */
        public static final Tally NONE = new Tally(0, 0, 0);

        /** Returns the sum of both. */
        public Tally plus(Tally other) {
            return new Tally(work + other.work, failures + other.failures, seconds + other.seconds);
        }

        /** Returns the share of the work that failed; NaN without work. */
        public double failureShare() {
            return failures / work;
        }

        /** Returns the mean duration of the work that did not fail; NaN without such work. */
        public double meanSeconds() {
            return work > failures ? seconds / (work - failures) : Double.NaN;
        }
    }

    /** Adds work of a user, who is named by an unsigned 32-bit hash, or of the {@link #OTHERS}. */
    public void add(long user, Tally tally) {
        if (user >= OTHERS || (users.size() == USERS_MAX && user > users.lastKey())) {
            others = others.plus(tally);
            return;
        }
        users.merge(user, tally, Tally::plus);
        if (users.size() > USERS_MAX) others = others.plus(users.pollLastEntry().getValue());
    }

    /** Returns the work of each user in the sample. */
    public Collection<Tally> users() {
        return Collections.unmodifiableCollection(users.values());
    }

    /** Returns the work by user, followed by that of the {@link #OTHERS}. */
    public SortedMap<Long, Tally> toMap() {
        SortedMap<Long, Tally> all = new TreeMap<>(users);
        all.put(OTHERS, others);
        return all;
    }
}
