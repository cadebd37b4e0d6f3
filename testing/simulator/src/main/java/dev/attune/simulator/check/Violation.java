package dev.attune.simulator.check;

/**
 * A broken promise.
 *
 * @param kind what kind of break
 * @param detail what was seen and what was expected, for people
 */
public record Violation(Kind kind, String detail) {
    /** The kinds of break, each with the guarantee it breaks. */
    public enum Kind {
        /** No order of the calls explains the answers (G1). */
        NOT_LINEARIZABLE,
        /** The search ran out of its budget: nothing is proven, which counts as a failure. */
        UNDECIDED,
        /** The exported log is not in ascending order of revisions (G2). */
        LOG_DISORDER,
        /** An acknowledged write is not in the log (G5). */
        LOST_WRITE,
        /** The log holds something else at the revision than what was acknowledged (G1). */
        WRONG_WRITE,
        /** Two calls claim one revision (G2). */
        SHARED_REVISION,
        /** One call took effect more than once (G4). */
        DUPLICATE_EFFECT,
        /** A call that was reported as failed took effect (G4). */
        FAILED_BUT_APPLIED,
        /** The log holds a change nobody asked for (G1). */
        PHANTOM_WRITE,
        /** A read, previous value or revision differs from the state it claims to be of (G1). */
        WRONG_READ,
        /** A guard was judged wrongly (G1). */
        WRONG_GUARD,
        /** A later call sees or makes an earlier revision than one completed before it began (G1). */
        TIME_TRAVEL,
        /** One client's revisions go backwards (S1). */
        SESSION_BACKWARDS,
        /** Events out of order (W1). */
        WATCH_DISORDER,
        /** An event delivered twice (W2). */
        WATCH_DUPLICATE,
        /** An event is missing (W3, W5). */
        WATCH_GAP,
        /** A revision was split over two callbacks (W4). */
        WATCH_SPLIT,
        /** A progress mark promised more than was delivered, or went backwards (W6). */
        WATCH_PROGRESS,
        /** An event of something never committed (W7). */
        WATCH_UNCOMMITTED,
        /** An event before the start revision or outside the watched keys (W8). */
        WATCH_OUTSIDE,
        /** An event's value, kind or previous value is not the store's (W9). */
        WATCH_WRONG,
        /** The watch did not reach the head in the end (W11). */
        WATCH_BEHIND,
        /** A reader had a text that nobody released as a whole (S1). */
        RELEASE_TORN,
        /** A reader had another text than the release's own. */
        RELEASE_WRONG,
        /** A reader had an earlier release after a later one (S1). */
        RELEASE_BACKWARDS,
        /** A reader did not get the last release. */
        RELEASE_BEHIND,
        /** An acknowledged release is gone or has another text (G5). */
        RELEASE_LOST,
        /** A released value was taken back without a write (R13). */
        SUCCESS_UNDONE,
        /** A value that was refused or rolled back is current, or is part of a later release (R13). */
        FAILED_VALUE_KEPT,
        /** An instance ran the value of a canary rule that does not select it (R13). */
        CANARY_LEAKED,
        /** A write succeeded, but an application that voted for it never ran it (R13). */
        UNCONFIRMED_SUCCESS,
        /** A write succeeded without the vote of a running application, and does not name it (R13). */
        VOTE_SKIPPED,
        /** A response counts more instances than have applied the write (R13). */
        FALSE_COUNT,
        /** A write succeeded, and does not admit that it missed an instance that rejected it or failed (R13). */
        OBJECTION_IGNORED,
        /** An instance ran a value that was refused (R13). */
        REFUSED_BUT_RUN,
        /** A response blames an instance that did not object to this write (R13). */
        WRONG_BLAME,
        /** A write was rolled back without a cause (R13). */
        NEEDLESS_ROLLBACK,
        /** A write was refused without a cause (R13). */
        NEEDLESS_REFUSAL,
        /** A good write did not succeed, although instances only started and stopped (R15). */
        GOOD_WRITE_FAILED,
        /** A write stayed open after the faults had stopped (R13). */
        NEVER_ENDED,
        /** The write of a protected environment waited for a person. */
        WRITE_PAUSED,
        /** A protected write kept its canary after a failed test, or was released without a verdict on the second. */
        DOUBT_IGNORED,
        /** Two writes of a protected environment were on the canaries of one application at the same time. */
        CANARIES_OVERLAP,
        /** The history of a file contradicts a response (R13). */
        VIEWS_DIFFER,
        /** A file stayed locked after the faults had stopped (R13). */
        FILE_LOCKED,
        /** An instance does not run what the server says that it runs (R13). */
        WRONG_STATUS
    }
}
