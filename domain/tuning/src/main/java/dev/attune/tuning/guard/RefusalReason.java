package dev.attune.tuning.guard;

/** Why a change was refused or limited. The names are stable: they appear in records, metrics and API responses. */
public enum RefusalReason {
    /** Automation is switched off for this policy or a wider scope. */
    KILLED("automation is switched off"),
    /** A user has pinned the value. */
    PINNED("the key is pinned"),
    /** A freeze window is active. */
    FROZEN("changes are frozen"),
    /** Metrics are missing or insufficient. */
    NO_DATA("too little is known"),
    /** A rollout holds the key. */
    BUSY("another change is in progress"),
    /** Another policy owns the key. */
    CONFLICT("another policy owns the key"),
    /** The change is below the minimum size. */
    TOO_SMALL("the change is too small"),
    /** A safer value was proposed within the stabilization window. */
    STABILIZING("a safer value was wanted a short while ago"),
    /** The cooldown of the previous change has not elapsed. */
    COOLDOWN("it is too soon after the last change"),
    /** The value was limited to its bounds, and the change proceeds. */
    CLAMPED("it was brought within bounds"),
    /** Too many changes this hour. */
    BUDGET("the budget of changes is used up"),
    /** The value was tried and undone. */
    QUARANTINE("the value was tried and undone"),
    /** The key does not limit anything now, so changing it cannot help. */
    NOT_BINDING("the key does not limit anything now"),
    /** Too many automatic changes in flight. */
    BLAST("too many automatic changes are in flight"),
    /** The policy is tripped and only recommends. */
    TRIPPED("the policy's model is no longer trusted"),
    /** Not all instances have the last change yet. */
    UNACKNOWLEDGED("not all instances have the last change");

    private final String words;

    RefusalReason(String words) {
        this.words = words;
    }

    /** Returns the clause that follows "because" in an explanation. */
    public String words() {
        return words;
    }
}
