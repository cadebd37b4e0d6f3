package dev.attune.services.delivery;

import dev.attune.rollout.rules.FleetTally;
import dev.attune.services.pipeline.ReleaseGate;

/** Tells a writer how many instances agreed with a write that others have stopped, and how to get past a minority. */
final class ObjectionAdvice {
    private ObjectionAdvice() {}

    /**
     * Returns the sentences that follow the objection; empty if no instance agreed.
     *
     * @param rolledBack whether the responses are reports instead of votes
     */
    static String describe(FleetTally responses, boolean rolledBack, ReleaseGate.AdmittedPlan plan) {
        if (responses.countAgreed() == 0 || responses.findObjection().isEmpty()) return "";
        String count = responses.countAgreed() + " of " + responses.countAll()
                + (rolledBack ? " applied it." : " accepted it.");
        if (!responses.areObjectionsOutvoted()) return count;
        if (plan.bindsStrategy()) return count + " If the value is right, stop the instances that fail.";
        String option = plan.releasesRule() ? "--force" : "--strategy immediate";
        String advice = count + " If the value is right, stop the instances that fail, or use " + option + ".";
        // A rollback stops the edit.
        return rolledBack && plan.releasesChange()
                ? advice + " With apply or promote, also add --undo-rollback KEY."
                : advice;
    }
}
