package dev.attune.services.instances;

import dev.attune.config.instance.InstanceRecord;
import dev.attune.model.config.KeyReport;
import dev.attune.model.config.KeyStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The status of one file on one instance.
 *
 * @param offered the newest release that was sent to the instance; 0 when that is not known
 * @param release the one that {@code state} is about
 * @param reason why it was rejected; empty otherwise
 * @param keys the status of the changed keys; null if the instance does not report key statuses
 * @param running the release that the instance uses instead of a rejected one; null if it is not known
 */
public record FileRolloutStatus(
        String file,
        long offered,
        long release,
        State state,
        String reason,
        @Nullable KeyReport keys,
        @Nullable Long running) {
    /** The state of the release on the instance. */
    public enum State {
        /** The release was sent, and the instance has not reported on it. */
        OFFERED,
        /** The release is active. */
        APPLIED,
        /** The instance keeps its previous release. */
        REJECTED
    }

    /** Returns the status of each file of an instance, ordered by name. */
    public static List<FileRolloutStatus> of(InstanceRecord instance) {
        Set<String> files = new TreeSet<>(instance.offered().keySet());
        files.addAll(instance.states().keySet());
        List<FileRolloutStatus> all = new ArrayList<>();
        for (String file : files) {
            long offered = instance.offered().getOrDefault(file, 0L);
            InstanceRecord.State reported = instance.states().get(file);
            all.add(
                    reported == null
                            ? new FileRolloutStatus(file, offered, offered, State.OFFERED, "", null, null)
                            : new FileRolloutStatus(
                                    file,
                                    offered,
                                    reported.release(),
                                    reported.applied() ? State.APPLIED : State.REJECTED,
                                    reported.reason(),
                                    reported.keys(),
                                    reported.running()));
        }
        return all;
    }

    /** Returns whether a key of the file has this effect on the instance. An unknown effect counts as a pending restart too. */
    public boolean hasEffect(KeyStatus.Effect effect) {
        return keys != null
                && keys.all().stream()
                        .anyMatch(each -> each.effect() == effect
                                || (effect == KeyStatus.Effect.RESTART_REQUIRED
                                        && each.effect().mayNeedRestart()));
    }
}
