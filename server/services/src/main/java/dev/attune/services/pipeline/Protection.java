package dev.attune.services.pipeline;

import dev.attune.config.release.Exemption;
import dev.attune.model.config.ReleaseKind;
import dev.attune.services.concurrent.CallerDeadline;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.keyspace.StoreView;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** How a protected environment treats a write, before anything is known about the instances. */
public enum Protection {
    /** As in any environment. */
    NONE,
    /** It only turns flags off. That may end an incident, so it waits neither for a canary nor for another write. */
    TURNS_OFF,
    /** Its applications are in an incident, so it does not wait either. Only the leader knows that; see {@link IncidentRepair}. */
    REPAIR,
    /** It goes through a canary if one can tell anything. */
    CANARY;

    private static final Set<String> OFF = Set.of("false", "off", "disabled");

    boolean isUrgent() {
        return this == TURNS_OFF || this == REPAIR;
    }

    /** Returns whether a value turns a switch off. */
    public static boolean isOff(String value) {
        return OFF.contains(value.toLowerCase(Locale.ROOT));
    }

    /** Returns whether a write would have to wait for a stage, or could, unless there is an incident. A rollout policy keeps its own stages. */
    public static boolean mayRepair(InstanceDelivery.Order order) {
        ReleaseGate.AdmittedPlan plan = order.plan();
        if (order.protection() == CANARY) return true;
        return mayQueue(plan)
                && !order.isUrgent()
                && setsValues(plan)
                && plan.allowsRollout()
                && plan.describePolicy().isEmpty();
    }

    /** Returns whether a write repeats an edit that was stopped, or that is still being tested and may have caused the incident. Blocks. */
    public static boolean repeatsStopped(StoreView view, ReleaseGate.AdmittedPlan plan) {
        return plan.unwrap().files().stream().anyMatch(each -> StoppedEdits.isRepeatedBy(view, each.resolved()));
    }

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
                || isRollbackOrEmergency(plan)) return NONE;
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

    private static boolean isRollbackOrEmergency(ReleaseGate.AdmittedPlan plan) {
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
