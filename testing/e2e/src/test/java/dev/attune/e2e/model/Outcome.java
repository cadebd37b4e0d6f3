package dev.attune.e2e.model;

/** The result of a step in the model. */
enum Outcome {
    DONE(true),
    UNCHANGED(true),
    ROLLING_OUT(true),
    STOPS_ROLLOUT(true),
    AWAITS_APPROVAL(true),
    NEEDS_APPROVAL(false),
    HELD_BY_ROLLOUT(false),
    CHANGED_SINCE(false),
    NOTHING_TO_DO(false),
    REACHES_OTHERS(false),

    STAYS_STOPPED(false),
    OLD_COMMIT(false);

    final boolean succeeds;

    Outcome(boolean succeeds) {
        this.succeeds = succeeds;
    }

    @Override
    public String toString() {
        return Words.of(this);
    }
}
