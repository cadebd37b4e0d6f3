package dev.attune.rollout.plan;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** How a release reaches the instances. */
public sealed interface Strategy {
    <R> R match(Cases<R> cases);

    /** One branch per kind, so that a new kind fails to compile until every reader handles it. */
    interface Cases<R> {
        R atomic(Atomic atomic);

        R progressive(Progressive progressive);

        R immediate(Immediate immediate);

        R checked(Checked checked);
    }

    /** See {@link Checked#byMajority}. */
    default boolean byMajority() {
        return false;
    }

    /** Returns how long the instances have to roll back. */
    long undoMillis();

    /** Returns how long the instances have to report that they applied the release after the switch. */
    long applyMillis();

    /**
     * All at once or not at all: three-phase commit.
     *
     * @param quorum the share of the targets that must agree in each phase
     */
    record Atomic(Quorum quorum, Deadlines deadlines) implements Strategy {
        @Override
        public long undoMillis() {
            return deadlines.undoMillis();
        }

        @Override
        public long applyMillis() {
            return deadlines.applyMillis();
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.atomic(this);
        }
    }

    /**
     * Delivers the release in stages.
     *
     * @param stages in order; a stage never has a lower limit than an earlier one, and after the last stage all
     *     instances get the release
     * @param tolerance how many instances may fail
     * @param applyMillis how long a stage's cohort has to report
     * @param verdictMillis how long to wait for a verdict after the stage's minimum duration
     * @param undecided the action if there is no verdict by then
     * @param undoMillis the timeout of a rollback
     */
    record Progressive(
            List<Stage> stages,
            Tolerance tolerance,
            long applyMillis,
            long verdictMillis,
            Undecided undecided,
            long undoMillis)
            implements Strategy {
        /** The maximum number of stages. */
        public static final int STAGES_MAX = 32;

        /** The action when a stage has no verdict in time. */
        public enum Undecided {
            /** Pauses the rollout, so that an operator decides. */
            PAUSE,
            /** Rolls back. */
            UNDO,
            /**
             * Goes on, and says so in the reason, unless a first test has failed. Only the write of a protected environment has it. Its instances have
             * voted, its writer waits for the outcome, and it never pauses.
             */
            PROCEED
        }

        /** Creates a strategy that pauses when a stage has no verdict in time. */
        public Progressive(
                List<Stage> stages, Tolerance tolerance, long applyMillis, long verdictMillis, long undoMillis) {
            this(stages, tolerance, applyMillis, verdictMillis, Undecided.PAUSE, undoMillis);
        }

        public Progressive {
            stages = List.copyOf(stages);
            if (stages.isEmpty() || stages.size() > STAGES_MAX)
                throw new IllegalArgumentException("stages: " + stages.size() + " (expected: 1.." + STAGES_MAX + ")");
            Deadlines.requireMillis("applyMillis", 1, applyMillis);
            Deadlines.requireMillis("verdictMillis", 1, verdictMillis);
            Deadlines.requireMillis("undoMillis", 1, undoMillis);
        }

        /** Returns whether this is the test of a write in an incident. No other protected write tolerates lost instances. */
        public boolean isShortTest() {
            return undecided == Undecided.PROCEED && tolerance.lostMax() > 0;
        }

        /** Returns this strategy with another stage before the others. If there is no room, it replaces the first one. */
        public Progressive startingWith(Stage first) {
            List<Stage> all = Stream.concat(Stream.of(first), stages.stream().skip(stages.size() < STAGES_MAX ? 0 : 1))
                    .toList();
            return new Progressive(all, tolerance, applyMillis, verdictMillis, undecided, undoMillis);
        }

        /** Returns this strategy with a {@linkplain #mayBeProtected protected stage}. That replaces a shorter first stage of its own form. */
        public Progressive withProtectedStage(long millis) {
            Stage first = Stage.count(1, millis, false);
            if (!mayBeProtected(0) || stages.get(0).minimumMillis() > millis) return startingWith(first);
            List<Stage> all =
                    Stream.concat(Stream.of(first), stages.stream().skip(1)).toList();
            return new Progressive(all, tolerance, applyMillis, verdictMillis, undecided, undoMillis);
        }

        /**
         * Returns whether a stage has the form of the first stage in a protected environment. It is not {@linkplain Stage#judged
         * judged}, so that it never pauses for lack of a verdict. Only {@code RolloutKeys.firstGuards} tells it from a stage without guards.
         */
        public boolean mayBeProtected(int index) {
            return index == 0 && stages.get(0).count() == 1 && !stages.get(0).judged();
        }

        /**
         * Returns the maximum number of {@code targets} that have the release in stage {@code index}. It is never lower
         * than for an earlier stage.
         */
        public int limit(int index, int targets) {
            int most = 0;
            for (Stage each : stages.subList(0, index + 1)) most = Math.max(most, each.limit(targets));
            return most;
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.progressive(this);
        }
    }

    /**
     * Delivers to all instances at once, without a vote. Their responses are recorded, but cause no rollback unless an
     * instance fails after a restart.
     *
     * @param applyMillis how long the instances have to respond
     * @param undoMillis the timeout of the rollback after an abort
     */
    record Immediate(long applyMillis, long undoMillis) implements Strategy {
        public Immediate {
            Deadlines.requireMillis("applyMillis", 1, applyMillis);
            Deadlines.requireMillis("undoMillis", 1, undoMillis);
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.immediate(this);
        }
    }

    /**
     * All at once, unless an instance rejects the release or fails to apply it. An instance that does not respond is left out, and gets the
     * release later.
     *
     * @param voteMillis how long the instances have to vote
     * @param direct whether an ordinary write started the rollout. Other writes then wait for it, and it is not retained if it succeeds
     * @param published whether the instances have voted and the files were switched before the rollout was stored. It then only
     *     collects the reports, restarts instances, and rolls back if one of them fails
     * @param voted the applications that accepted a published write, each of which must confirm it. One that {@link #hasVanished} is
     *     listed twice
     * @param byMajority whether half of an application's instances outvote the objections of the others, as they do for an undo
     */
    record Checked(
            long voteMillis,
            long applyMillis,
            long undoMillis,
            boolean direct,
            boolean published,
            List<String> voted,
            boolean byMajority)
            implements Strategy {
        /** Creates a strategy that one objection stops. */
        public Checked(
                long voteMillis,
                long applyMillis,
                long undoMillis,
                boolean direct,
                boolean published,
                List<String> voted) {
            this(voteMillis, applyMillis, undoMillis, direct, published, voted, false);
        }

        public Checked withMajority(boolean decides) {
            return new Checked(voteMillis, applyMillis, undoMillis, direct, published, voted, decides);
        }

        /** Creates a strategy that starts with a vote. */
        public Checked(long voteMillis, long applyMillis, long undoMillis, boolean direct) {
            this(voteMillis, applyMillis, undoMillis, direct, false, List.of());
        }

        /** Returns this strategy for a write that was published after these applications accepted it. */
        public Checked afterVote(Collection<String> applications) {
            return new Checked(
                    voteMillis, applyMillis, undoMillis, direct, true, List.copyOf(applications), byMajority);
        }

        /** Returns this strategy with the applications of which a voter has lost its connection since. They must be among the voted ones. */
        public Checked withVanished(Collection<String> applications) {
            return afterVote(
                    Stream.concat(voted.stream(), applications.stream()).toList());
        }

        /** Returns whether a voter of the application had lost its connection before the rollout took the write over. */
        public boolean hasVanished(String application) {
            return voted.indexOf(application) != voted.lastIndexOf(application);
        }

        public Checked {
            voted = List.copyOf(voted);
            Deadlines.requireMillis("voteMillis", 1, voteMillis);
            Deadlines.requireMillis("applyMillis", 1, applyMillis);
            Deadlines.requireMillis("undoMillis", 1, undoMillis);
        }

        @Override
        public <R> R match(Cases<R> cases) {
            return cases.checked(this);
        }
    }

    /**
     * How many instances of a progressive rollout may fail before it rolls back automatically.
     *
     * @param lostMax the maximum number of lost instances
     * @param refusedMax the maximum number that reject the release or fail to apply it
     */
    record Tolerance(int lostMax, int refusedMax) {
        /** Tolerates no failure. */
        public static final Tolerance NONE = new Tolerance(0, 0);

        public Tolerance {
            if (lostMax < 0) throw new IllegalArgumentException("lostMax: " + lostMax + " (expected: >= 0)");
            if (refusedMax < 0) throw new IllegalArgumentException("refusedMax: " + refusedMax + " (expected: >= 0)");
        }
    }
}
