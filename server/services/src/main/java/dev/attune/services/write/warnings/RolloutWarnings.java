package dev.attune.services.write.warnings;

import dev.attune.config.release.Exemption;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.http.RequestWarnings;
import dev.attune.model.config.ReleaseKind;
import dev.attune.rollout.record.InstanceProgress;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.plan.Plan;
import dev.attune.services.write.plan.ResolvedEdit;
import dev.attune.services.write.plan.RunningRollouts;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Tells a writer which rollouts the write has ended, and which go on although it may have been meant to stop them. Blocks. */
final class RolloutWarnings {
    private static final int NAMED_MAX = 5;

    private RolloutWarnings() {}

    static void check(Plan plan) {
        if (plan.ended().isEmpty() && plan.merged().isEmpty()) return;
        FileSnapshot any = plan.files().get(0).snapshot();
        Set<Long> unnamed = new HashSet<>(plan.merged());
        Stream.concat(
                        plan.ended().stream()
                                .map(number ->
                                        describeEnded(any.view(), any.file().environment(), number)),
                        plan.files().stream()
                                .filter(each -> mayMeanToStop(plan.batch().metadata(), each.resolved()))
                                .map(Plan.PlannedEdit::snapshot)
                                .filter(each -> unnamed.remove(
                                        each.pointer().map(Pointer::findRollout).orElse(0L)))
                                .map(RolloutWarnings::describeRunning))
                .limit(NAMED_MAX)
                .forEach(RequestWarnings::addDeliveryNote);
    }

    private static boolean mayMeanToStop(ReleaseMetadata metadata, ResolvedEdit edit) {
        return metadata.has(Exemption.EMERGENCY)
                || metadata.kind() == ReleaseKind.ROLLBACK
                || edit.edit() instanceof FileEdit.RollBack
                || edit.edit() instanceof FileEdit.Put;
    }

    private static String describeEnded(StoreView view, String environment, long number) {
        boolean restarted =
                RunningRollouts.listProgress(view, environment, number).anyMatch(InstanceProgress::mayRunRelease);
        return "this write ended rollout " + number + " of " + environment
                + (restarted ? "; the instances that it has restarted restart again if they need to" : "");
    }

    private static String describeRunning(FileSnapshot snapshot) {
        Pointer pointer = snapshot.present();
        return "rollout " + pointer.findRollout() + " goes on, and changes "
                + snapshot.readLayers(pointer).findRollout().orElseThrow().keys()
                + " (to stop it, run: attune rollout abort " + snapshot.file().environment() + " "
                + pointer.findRollout() + ")";
    }
}
