package dev.attune.services.write.course;

import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.release.RolloutLock;
import dev.attune.config.settings.WriteStrategy;
import dev.attune.model.config.Coordinate;
import dev.attune.rollout.plan.RestartPlan;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.gate.ReleaseGate;
import dev.attune.services.write.plan.EditRebaser;
import dev.attune.services.write.plan.Plan;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A plan, and how to deliver it.
 *
 * @param replaced the rollouts that an urgent write ends. The plan was made as if they had ended
 * @param restarts those of the write that it undoes. If none are requested, the environment decides
 * @param repair null unless the write comes during an incident
 */
public record DeliveryOrder(
        ReleaseGate.AdmittedPlan plan,
        DeliveryRequest request,
        WriteStrategy strategy,
        Set<Long> replaced,
        RestartPlan restarts,
        RequiredChecks checks,
        @Nullable IncidentRepair repair) {
    /** Returns the id of the change whose edits these are; empty for none. */
    public String change() {
        return request.change();
    }

    public boolean isProtected() {
        return plan.files().getFirst().environment().delivery().protect();
    }

    public boolean isRepair() {
        return repair != null;
    }

    /** Returns whether the write skips the queue. */
    public boolean isUrgent() {
        if (isRepair() || plan.isUrgent() || strategy == WriteStrategy.IMMEDIATE) return true;
        // An edit of a canary rule needs its file for itself, so it would end the tests of other keys too.
        return checks.isUrgent() && !plan.editsRule();
    }

    /** Returns whether the write also ends the open writes of its keys, instead of waiting for them. */
    public boolean overtakes() {
        return request.kind() == DeliveryRequest.Kind.DIRECT && isUrgent();
    }

    /** Returns whether the caller stores a rollout for the write. */
    public boolean isRollout() {
        return request.kind() == DeliveryRequest.Kind.ROLLOUT || request.handlesRollouts();
    }

    /** Returns whether that rollout is queued behind others, so that its writer need not wait. */
    public boolean isQueuedRollout() {
        return request.handlesRollouts() && !plan.findRunningRollouts().isEmpty();
    }

    /** Returns whether an edit names a base release that is no longer current. */
    public boolean isOutdated() {
        for (Plan.PlannedEdit each : plan.unwrap().files())
            if (EditRebaser.isOutdated(each.snapshot(), each.resolved().edit())) return true;
        return false;
    }

    /** Returns whether the write replaces a file whatever its content is by then, and thus sets all its keys. */
    public boolean replaces(Coordinate file) {
        return plan.unwrap().batch().edits().stream()
                .anyMatch(each -> each instanceof FileEdit.Put
                        && each.file().equals(file)
                        && each.base() == ReleaseMetadata.ANY_BASE);
    }

    /** Returns the locks on the files of the write, whichever keys they are for, without those that it ends. */
    public List<RolloutLock> listOtherLocks() {
        return plan.files().stream()
                .flatMap(each -> each.pointer().stream())
                .flatMap(pointer -> pointer.locks().stream())
                .filter(lock -> !replaced.contains(lock.rollout()))
                .toList();
    }

    public DeliveryOrder asRepair(Optional<IncidentRepair> found) {
        if (found.isEmpty()) return this;
        RequiredChecks shorter = checks.hasTest() ? RequiredChecks.INCIDENT : checks;
        return new DeliveryOrder(plan, request, strategy, replaced, restarts, shorter, found.get());
    }
}
