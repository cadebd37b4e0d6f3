package dev.attune.autopilot.tuning.state;

import dev.attune.config.instance.FleetView;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Lookup;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.RolloutLock;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.KeyReport;
import dev.attune.model.config.KeyStatus;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.policies.InstanceReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The current state of an application: its files, the settings of its environment, and its instances.
 *
 * @param pointers the pointers of its files, by their coordinates as text
 * @param rules the settings of the environment; {@link PolicyContext#approvals} has the number for a policy
 * @param unknown the number of further instances, on unreachable nodes
 */
public record AppView(
        String environment,
        String application,
        Map<String, Pointer> pointers,
        EnvironmentSettings rules,
        List<InstanceRecord> instances,
        int unknown) {
    public static AppView read(
            KeyspaceClient reads, InstanceReader fleet, String environment, String application, ReadLevel readLevel) {
        Operation.Range files = Operation.Range.of(FileKeys.pointers(environment, application));
        Operation.Range rules = Operation.Range.of(KeyRange.key(EnvironmentSettings.key(environment)));
        KeyspaceClient.Found found = reads.found(files, readLevel);
        KeyspaceClient.Found settings = reads.found(rules, ReadLevel.atLeast(found.revision()));
        FleetView<List<InstanceRecord>> live =
                fleet.list(environment, application, ReadLevel.atLeast(found.revision()));
        Map<String, Pointer> pointers = new TreeMap<>();
        for (KeyValue each : found.keyValues())
            pointers.put(
                    FileKeys.parse(each.key()).file().toString(),
                    Pointer.decode(each).withoutAudiences());
        EnvironmentSettings rule = settings.keyValues().isEmpty()
                ? EnvironmentSettings.NONE
                : EnvironmentSettings.decode(settings.keyValues().get(0).value());
        return new AppView(environment, application, pointers, rule, live.value(), live.unknown());
    }

    /** Returns the pointer of a file, unless the file is absent or deleted. */
    public Optional<Pointer> present(Coordinate file) {
        return Optional.ofNullable(pointers.get(file.toString())).filter(each -> !each.isDeleted());
    }

    /** Returns the rollout that locks a file; 0 for none. */
    public long lockedBy(Coordinate file) {
        Pointer pointer = pointers.get(file.toString());
        return pointer == null ? 0 : pointer.findRollout();
    }

    /** Returns the instances that have the release of a rollout which has not reached all instances yet. */
    public List<String> listCanaries() {
        List<String> canaries = new ArrayList<>();
        pointers.forEach((name, pointer) -> {
            RolloutLock lock = pointer.hold();
            if (lock == null || lock.release() == pointer.stable()) return;
            String[] parts = name.split("/", 4);
            Coordinate file = new Coordinate(environment, application, parts[2], parts[3]);
            canaries.addAll(listRunning(file, lock.release()));
        });
        return canaries;
    }

    /** Returns the instances that report this release of a file. */
    public List<String> listRunning(Coordinate file, long release) {
        List<String> ids = new ArrayList<>();
        for (InstanceRecord each : instances) {
            InstanceRecord.State state = each.states().get(file.file());
            if (follows(each, file) && state != null && state.release() == release)
                ids.add(each.spec().id());
        }
        return ids;
    }

    /** Returns the instances that run this release of a file, unless another source overrides the key there. */
    public List<String> listUsing(Coordinate file, long release, String key) {
        List<String> ids = listRunning(file, release);
        for (InstanceRecord each : instances)
            if (findStatus(each, file, key)
                    .filter(status -> status.effect() == KeyStatus.Effect.OVERRIDDEN)
                    .isPresent()) ids.remove(each.spec().id());
        return ids;
    }

    /** Returns the reason of the environment's active freeze; empty if there is none. */
    public String frozen(long nowMillis) {
        for (EnvironmentSettings.Freeze each : rules.freezes())
            if (nowMillis >= each.fromMillis() && nowMillis < each.toMillis()) return each.reason();
        return "";
    }

    /** Returns the share of the file's subscribers that have applied this release, a newer one or that of a canary; 1 without any. */
    public double acknowledged(Coordinate file, long release) {
        Set<Long> served = present(file).map(Pointer::served).orElse(Set.of());
        int all = unknown;
        int have = 0;
        for (InstanceRecord each : instances) {
            if (!follows(each, file)) continue;
            all++;
            InstanceRecord.State state = each.states().get(file.file());
            if (state != null && state.applied() && (state.release() >= release || served.contains(state.release())))
                have++;
        }
        return all == 0 ? 1 : (double) have / all;
    }

    /** Returns how many instances subscribe to the file. */
    public int countSubscribers(Coordinate file) {
        return unknown
                + (int) instances.stream().filter(each -> follows(each, file)).count();
    }

    /** Returns why an instance rejected this release; null if none did. */
    public @Nullable String refused(Coordinate file, long release) {
        for (InstanceRecord each : instances) {
            InstanceRecord.State state = each.states().get(file.file());
            if (follows(each, file) && state != null && !state.applied() && state.release() == release)
                return each.spec().id() + " refused it: " + state.reason();
        }
        return null;
    }

    /**
     * Returns why more than half of the instances do not use a key's value; empty if they may.
     *
     * @param mustBeRead whether a key that nothing has read counts as not used
     */
    public String notInEffect(Coordinate file, String key, boolean mustBeRead) {
        List<KeyStatus> reports = new ArrayList<>();
        for (InstanceRecord each : instances) {
            findStatus(each, file, key)
                    .filter(status -> switch (status.effect()) {
                        case RESTART_REQUIRED, OVERRIDDEN, FAILED -> true;
                        case NOT_READ -> mustBeRead;
                        case LIVE, UNKNOWN -> false;
                    })
                    .ifPresent(reports::add);
        }
        if (reports.size() * 2 <= countSubscribers(file)) return "";
        return reports.size() + " of " + countSubscribers(file) + " instances do not apply " + key + " ("
                + reports.get(0).effect().label() + ")";
    }

    private Optional<KeyStatus> findStatus(InstanceRecord instance, Coordinate file, String key) {
        InstanceRecord.State state = instance.states().get(file.file());
        KeyReport keys = state == null || !follows(instance, file) ? null : state.keys();
        if (keys == null) return Optional.empty();
        return keys.all().stream().filter(status -> status.key().equals(key)).findFirst();
    }

    private boolean follows(InstanceRecord instance, Coordinate file) {
        if (instance.follower()) return false;
        boolean subscribed = instance.files().isEmpty() || instance.files().contains(file.file());
        if (!subscribed) return false;
        for (String overlay :
                Lookup.order(instance.spec().cluster(), instance.spec().dataCentre())) {
            if (overlay.equals(file.cluster())) return true;
            if (present(new Coordinate(environment, application, overlay, file.file()))
                    .isPresent()) return false;
        }
        return false;
    }
}
