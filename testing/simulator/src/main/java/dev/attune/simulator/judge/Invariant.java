package dev.attune.simulator.judge;

/** What a run may break. */
public enum Invariant {
    /** Two servers have different values chosen at one position of the log. */
    ONE_VALUE_PER_SLOT,
    /** Two values were accepted at one position in one ballot. */
    ONE_VALUE_PER_BALLOT,
    /** A quorum of disks held a value in one ballot, and another was chosen there in a later one. */
    CHOSEN_STAYS,
    /** Two servers led in one ballot. */
    ONE_LEADER_PER_BALLOT,
    /** Entries were applied out of order, or one was left out. */
    APPLY_ORDER,
    /** An answer was given for something that is not chosen, or not as it was answered (G5). */
    ACKNOWLEDGED_IS_CHOSEN,
    /** An answer was given before a quorum of disks held the entry (G5). */
    ACKNOWLEDGED_IS_DURABLE,
    /** A membership change was reported done before a quorum of the new members had durably noted it (G11). */
    CHANGE_IS_KNOWN,
    /** A promise that was exposed is forgotten. */
    PROMISE_KEPT,
    /** State, or the result of a command, differs between servers at one index (G8). */
    SAME_STATE,
    /** A revision was skipped, or did not rise with a change (G1). */
    DENSE_REVISIONS,
    /** One request id took effect twice (G4). */
    REQUEST_ONCE,
    /** A watcher was given something uncommitted (W7). */
    WATCH_COMMITTED,
    /** A lease ended although its holder may still count on it. */
    LEASE_KEPT,
    /** The history of calls or watches contradicts the log: see the checkers (G1–G4, W1–W9). */
    HISTORY,
    /** With a majority alive and no faults, nothing went on (G10, W11). */
    PROGRESS,
    /** A rollout was decided twice, or its record moved as it never may (R1). */
    ONE_DECISION,
    /** A release was made current, or put in force, before that was decided (R2). */
    NO_EARLY_EFFECT,
    /** A target that says that it holds a value durably does not (R3). */
    PREPARED_IS_DURABLE,
    /** More instances have a new release than the stage allows (R5). */
    BLAST_RADIUS,
    /** An instance restarts out of turn, or a rollout commits although a restart failed or is missing (R12). */
    RESTARTS_IN_TURN,
    /** Something was stored of a target that it did not say at that step (R6). */
    STEP_FENCED,
    /** A rollout went on although not enough targets went along. */
    QUORUM_KEPT,
    /** A rollback undid a write that had been acknowledged (R14). */
    SUCCESS_IS_FINAL,
    /** A value that every instance rejects became current although an instance could have voted (R13). */
    INVALID_IS_REFUSED,
    /** A valid release failed although nothing happened but orderly stops and abstentions (R15). */
    STOPS_ARE_HARMLESS,
    /** A repair with which an instance had restarted was rolled back because of a process that never ran it (R12). */
    REPAIR_STAYS,
    /** A rollout went on although a release got the same instance killed at start after start (R12). */
    CRASH_LOOP_ENDS,
    /** A rollout with restarts committed although no process had started with its release (R12). */
    SOMEBODY_RAN_IT,
    /** A rollout left out an instance that was connected to a node with a lease (R11). */
    EVERY_INSTANCE_ASKED,
    /** A rollout reported success although a connected instance neither runs its release nor is named (R11). */
    NOBODY_LEFT_BEHIND,
    /** A restart stopped the last instance that served, while another one was starting (R12). */
    SOMEBODY_SERVES,
    /** A repair did not reach a fleet in a crash loop (R12). */
    REPAIR_ARRIVES,
    /** A frozen bystander or a short pause changed the outcome of a staged rollout, or a frozen canary did not (R17). */
    STUCK_DECIDES_NOTHING,
    /** The write of a protected environment paused, so it waits for a person (R10). */
    WRITES_NEVER_PAUSE,
    /** A protected write gave its value to another instance while the canary that it had lost was still down. */
    ONE_CANARY_DOWN,
    /** A protected write was released after a failed test, without a verdict on a second one. */
    DOUBT_IS_SETTLED,
    /** A target has no terminal state at the end, or a second one (R9). */
    TOTALS_ADD_UP,
    /** Instances do not have what is current, though nothing keeps them from it (R4). */
    UNIFORM_FLEET,
    /** A rollout does not end although all is well (R7). */
    ROLLOUTS_END,
    /** The outcome of a write is missing, or contradicts what the instances did (R13). */
    TRUE_OUTCOME,
    /** Code under test threw what it never should. */
    NO_EXCEPTION
}
