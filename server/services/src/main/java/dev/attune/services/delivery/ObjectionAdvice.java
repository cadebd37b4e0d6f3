package dev.attune.services.delivery;

import dev.attune.rollout.rules.FleetTally;
import dev.attune.services.write.gate.ReleaseGate;

/** Tells a writer how many instances agreed with a write that others have stopped, and how to get past a minority. */
final class ObjectionAdvice {
    private ObjectionAdvice() {}

    /**
     * Returns an objection with the advice, if an instance agreed.
     *
     * @param rolledBack whether the responses are reports instead of votes
     */
    static String append(String objection, FleetTally responses, boolean rolledBack, ReleaseGate.AdmittedPlan plan) {
        return join(objection, describe(responses, rolledBack, plan));
    }

    static String join(String text, String sentences) {
        return sentences.isEmpty() ? text : text + (text.endsWith(".") ? " " : ". ") + sentences;
    }

    private static String describe(FleetTally responses, boolean rolledBack, ReleaseGate.AdmittedPlan plan) {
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
