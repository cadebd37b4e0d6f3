package dev.attune.services.pipeline;

import dev.attune.config.release.Exemption;
import dev.attune.model.config.ReleaseKind;
import dev.attune.services.concurrent.CallerDeadline;
import dev.attune.services.files.FileSnapshot;
import java.util.List;
import java.util.Set;

/** How a protected environment treats a write, before anything is known about the instances. */
public enum Protection {
    /** As in any environment. */
    NONE,
    /** It only turns flags off. That may end an incident, so it waits neither for a canary nor for another write. */
    TURNS_OFF,
    /** It goes through a canary if one can tell anything. */
    CANARY;

    private static final Set<String> OFF = Set.of("false", "off", "disabled");

    /** Classifies a write that names no strategy. */
    static Protection of(ReleaseGate.AdmittedPlan plan) {
        Protection protection = classify(plan);
        return protection == CANARY && plan.findPolicy().isPresent() ? NONE : protection;
    }

    /** Classifies a write for the applications without a rollout policy. */
    public static Protection classify(ReleaseGate.AdmittedPlan plan) {
        if (!plan.files().get(0).environment().delivery().protect()
                || !plan.allowsVote()
                || !plan.allowsRollout()
                || isRepair(plan)) return NONE;
        if (turnsOff(plan.unwrap())) return TURNS_OFF;
        return mayQueue(plan) && !plan.isIntended() ? CANARY : NONE;
    }

    /** Returns whether the environment is protected, and the writer can wait for minutes. */
    public static boolean mayQueue(ReleaseGate.AdmittedPlan plan) {
        return plan.files().get(0).environment().delivery().protect()
                && !plan.metadata().has(Exemption.CANARY)
                && !CallerDeadline.isSet();
    }

    /** Returns whether the author has chosen new values for all instances, unlike a rollback, a tuning step or a canary rule. */
    public static boolean setsValues(ReleaseGate.AdmittedPlan plan) {
        ReleaseKind kind = plan.metadata().kind();
        return kind != ReleaseKind.TUNING
                && kind != ReleaseKind.ROLLBACK
                && plan.allowsVote()
                && plan.unwrap().batch().edits().stream().allMatch(each -> each.reversal() == null);
    }

    private static boolean isRepair(ReleaseGate.AdmittedPlan plan) {
        return plan.isUrgent()
                || plan.metadata().kind() == ReleaseKind.ROLLBACK
                || plan.unwrap().batch().edits().stream().allMatch(each -> each.reversal() != null);
    }

    private static boolean turnsOff(Plan plan) {
        return plan.files().stream().map(Plan.PlannedEdit::resolved).allMatch(Protection::turnsOff);
    }

    private static boolean turnsOff(ResolvedEdit edit) {
        FileSnapshot file = edit.snapshot();
        NextContent content = edit.content();
        if (content == null || file.current() == 0 || !content.format().hasKeys()) return false;
        return new WrittenKeys(file.parse(file.readRelease(file.current())), content.parse())
                .include(edit.edit() instanceof FileEdit.EditKeys named ? named.keys() : List.of())
                .setsOnly(OFF);
    }
}
