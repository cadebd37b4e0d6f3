package dev.attune.server.membership;

/**
 * Decides once a second what a node without a leader does with its clients. A node that reaches no peer cannot know whether the others
 * have a leader. Its clients can find out, so it disconnects them, and takes back those that find no better node. Not thread-safe.
 */
final class LeaderlessRule {
    /** An ordinary election is over by then. */
    static final int GRACE_ROUNDS = 5;

    // A load balancer that ignores readiness sends some of the clients back each time.
    private static final int QUICK_ATTEMPTS = 6;
    private static final int PAUSE_ROUNDS_MIN = 2;
    private static final int PAUSE_ROUNDS_MAX = 60;

    /** Whether another node has current data. */
    enum Elsewhere {
        CURRENT,
        UNKNOWN,
        NO_MAJORITY
    }

    /** What to do in this round. */
    enum Action {
        KEEP,
        DISCONNECT,
        REFUSE
    }

    private int rounds;
    private int attempts;
    private int pauseRounds = PAUSE_ROUNDS_MIN;
    private int dueRound;

    /** Records a further round without a leader. */
    Action observe(Elsewhere elsewhere) {
        rounds++;
        if (!isCutOff() || elsewhere == Elsewhere.NO_MAJORITY) return Action.KEEP;
        if (elsewhere == Elsewhere.CURRENT) return Action.REFUSE;
        if (rounds < dueRound) return Action.KEEP;
        if (++attempts >= QUICK_ATTEMPTS) pauseRounds = Math.min(PAUSE_ROUNDS_MAX, 2 * pauseRounds);
        dueRound = rounds + pauseRounds;
        return Action.DISCONNECT;
    }

    boolean isCutOff() {
        return rounds > GRACE_ROUNDS;
    }
}
