package dev.attune.services.instances;

import static dev.attune.api.ApiValues.emptyToNull;
import static dev.attune.api.ApiValues.positiveOrNull;
import static dev.attune.api.ApiValues.time;

import dev.attune.api.instances.CrashInfo;
import dev.attune.api.instances.InstanceInfo;
import dev.attune.api.instances.InstanceList;
import dev.attune.api.instances.InstanceSearchResponse;
import dev.attune.api.instances.InstanceStatus;
import dev.attune.api.instances.OutcomeResponse;
import dev.attune.api.instances.StartFailureInfo;
import dev.attune.api.instances.UnreachableNode;
import dev.attune.config.instance.FleetView;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.config.instance.StartFailure;
import dev.attune.model.config.KeyReport;
import dev.attune.model.config.KeyStatus;
import dev.attune.services.files.FileRequests;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Converts instances to and from the records of the REST API. */
public final class InstanceJson {
    private InstanceJson() {}

    static InstanceSearchResponse toResponse(
            FleetView<InstancePage> view, List<StartFailure> failures, List<CrashInfo> crashes) {
        InstancePage page = view.value();
        var counts = page.counts().stream()
                .map(each -> new InstanceSearchResponse.Count(
                        each.has().application(),
                        each.has().file(),
                        each.has().release(),
                        label(each.has().state()),
                        each.instances()))
                .toList();
        return new InstanceSearchResponse(
                page.found(),
                counts,
                toStatuses(page.instances()),
                emptyToNull(page.after()),
                toUnreachable(view),
                toInfos(failures),
                emptyToNull(crashes));
    }

    static InstanceList toList(FleetView<InstancePage> view, List<StartFailure> failures, List<CrashInfo> crashes) {
        return new InstanceList(
                toStatuses(view.value().instances()),
                emptyToNull(view.value().after()),
                toUnreachable(view),
                toInfos(failures),
                emptyToNull(crashes));
    }

    private static @Nullable List<StartFailureInfo> toInfos(List<StartFailure> failures) {
        return emptyToNull(failures.stream()
                .map(each -> new StartFailureInfo(
                        each.application(), each.instance(), time(each.timeMillis()), each.releases(), each.cause()))
                .toList());
    }

    static List<OutcomeResponse.Key> toKeys(List<KeyOutcome> keys) {
        return keys.stream()
                .map(each ->
                        new OutcomeResponse.Key(each.key(), each.effect().label(), each.instances(), each.detail()))
                .toList();
    }

    /** Returns the nodes that did not respond, or null if there are none. */
    public static @Nullable List<UnreachableNode> toUnreachable(FleetView<?> view) {
        if (view.unreachable().isEmpty()) return null;
        return view.unreachable().entrySet().stream()
                .map(each -> new UnreachableNode(each.getKey(), each.getValue()))
                .toList();
    }

    static InstanceInfo toInfo(InstanceRecord instance) {
        InstanceRecord.Spec spec = instance.spec();
        return new InstanceInfo(
                spec.id(),
                spec.application(),
                spec.cluster(),
                spec.dataCentre(),
                spec.ip(),
                instance.node(),
                instance.follower(),
                time(instance.connectedMillis()),
                spec.labels());
    }

    static List<InstanceStatus> toStatuses(List<InstanceRecord> instances) {
        return instances.stream()
                .map(each -> new InstanceStatus(
                        toInfo(each),
                        FileRolloutStatus.of(each).stream()
                                .map(InstanceJson::toFileState)
                                .toList()))
                .toList();
    }

    private static InstanceStatus.FileState toFileState(FileRolloutStatus file) {
        KeyReport keys = file.keys();
        return new InstanceStatus.FileState(
                file.file(),
                positiveOrNull(file.offered()),
                file.release(),
                label(file.state()),
                file.state() == FileRolloutStatus.State.REJECTED ? file.reason() : null,
                file.running(),
                keys == null
                        ? null
                        : keys.all().stream().map(InstanceJson::toKey).toList(),
                keys == null ? null : positiveOrNull(keys.omitted()));
    }

    private static InstanceStatus.Key toKey(KeyStatus status) {
        return new InstanceStatus.Key(status.key(), status.effect().label(), status.detail());
    }

    static String label(FileRolloutStatus.State state) {
        return state.name().toLowerCase(Locale.ROOT);
    }

    /** Returns the effect with this label. Fails with {@code INVALID_ARGUMENT}. */
    public static KeyStatus.Effect parseEffect(@Nullable String label) {
        for (KeyStatus.Effect each : KeyStatus.Effect.values()) if (each.label().equalsIgnoreCase(label)) return each;
        throw FileRequests.invalid(
                "effect: not understood (expected: live, restart_required, overridden, not_read, failed or unknown)");
    }
}
