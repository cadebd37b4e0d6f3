package dev.attune.simulator.writes;

import dev.attune.model.config.KeyReport;
import dev.attune.model.config.KeyStatus;
import dev.attune.model.session.ClientFrame;
import dev.attune.simulator.writes.SimFile.Release;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The status of a process's files, as the SDK reports it. Of the keys, it has only the failed ones. */
final class SimFileStatus {
    private final Map<SimFile, ClientFrame.FileState> states = new EnumMap<>(SimFile.class);

    void recordVeto(SimConfig active, SimConfig rejected, String reason) {
        for (Release each : rejected.listChangedFiles(active)) put(each, reason, List.of(), listFailed(each));
    }

    /** @param failure empty if the change was applied */
    void recordApplied(SimConfig before, SimConfig after, String failure) {
        Set<String> changedKeys = after.listChangedValues(before).keySet();
        List<Release> changedFiles = after.listChangedFiles(before);
        for (Release each : after.listOwn()) {
            ClientFrame.FileState last = states.get(each.file());
            if (last != null
                    && !changedFiles.contains(each)
                    && (last.applied()
                            || !Objects.requireNonNull(last.keys()).changed().isEmpty())) continue;
            List<KeyStatus> earlier = listFailed(each);
            earlier.removeIf(key -> changedKeys.contains(key.key()));
            List<KeyStatus> changed = new ArrayList<>();
            for (Release layer : after.listLayers(each))
                for (String key : layer.values().keySet())
                    if (!failure.isEmpty() && changedKeys.contains(key))
                        changed.add(new KeyStatus(key, KeyStatus.Effect.FAILED, failure));
            put(each, changed.isEmpty() ? "" : "failed to apply: " + failure, changed, earlier);
        }
    }

    /** Returns the states, in which the keys that the active configuration holds back count as failed. */
    List<ClientFrame.FileState> toReport(SimConfig active) {
        List<ClientFrame.FileState> report = new ArrayList<>();
        for (Release each : active.listOwn()) {
            ClientFrame.FileState state = Objects.requireNonNull(states.get(each.file()));
            KeyReport keys = Objects.requireNonNull(state.keys());
            List<KeyStatus> earlier = new ArrayList<>(keys.earlier());
            for (Release layer : active.listLayers(each))
                layer.values().forEach((key, value) -> {
                    if (!value.equals(active.values().get(key)))
                        earlier.add(new KeyStatus(key, KeyStatus.Effect.FAILED, KeyStatus.HELD_BACK + "invalid"));
                });
            report.add(new ClientFrame.FileState(
                    state.file(),
                    state.release(),
                    state.applied(),
                    state.reason(),
                    new KeyReport(keys.changed(), earlier, 0)));
        }
        return report;
    }

    private List<KeyStatus> listFailed(Release release) {
        ClientFrame.FileState last = states.get(release.file());
        return new ArrayList<>(
                last == null ? List.of() : Objects.requireNonNull(last.keys()).all());
    }

    private void put(Release release, String reason, List<KeyStatus> changed, List<KeyStatus> earlier) {
        states.put(
                release.file(),
                new ClientFrame.FileState(
                        release.file().name(),
                        release.number(),
                        reason.isEmpty(),
                        reason,
                        new KeyReport(changed, earlier, 0)));
    }
}
