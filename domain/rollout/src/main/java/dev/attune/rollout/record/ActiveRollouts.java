package dev.attune.rollout.record;

import dev.attune.model.kv.Event;
import dev.attune.model.kv.KeyValue;
import dev.attune.rollout.plan.FileMove;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The rollouts that have not ended, kept current by a watch of {@link RolloutKeys#all}. At startup, pass in each
 * existing key, a record before its targets, and then every change in order. Not thread-safe.
 */
public final class ActiveRollouts {
    private final TreeMap<RolloutId, Rollout> active = new TreeMap<>();
    private final Map<RolloutId, VerdictRecord> verdicts = new TreeMap<>();
    // The targets again, for lookups in constant time.
    private final Map<RolloutId, Map<InstanceRef, Target>> targetIndex = new LinkedHashMap<>();
    private long revision;

    /** Returns all active rollouts. Their targets are updated in place, so use {@link Rollout#copy} to retain one. */
    public SortedMap<RolloutId, Rollout> all() {
        return Collections.unmodifiableSortedMap(active);
    }

    public boolean isEmpty() {
        return active.isEmpty();
    }

    /** Returns the rollout; null if it has ended or does not exist. */
    public @Nullable Rollout find(RolloutId id) {
        return active.get(id);
    }

    /** Returns a target of an active rollout, or null. */
    public @Nullable Target findTarget(RolloutId id, InstanceRef instance) {
        return targetIndex.getOrDefault(id, Map.of()).get(instance);
    }

    /** Returns the latest verdict on a rollout; null if there is none. */
    public @Nullable VerdictRecord verdict(RolloutId id) {
        return verdicts.get(id);
    }

    /** Returns the revision up to which all changes have been applied. */
    public long revision() {
        return revision;
    }

    /** Records that there was no further change up to revision {@code to}. */
    public void advance(long to) {
        revision = Math.max(revision, to);
    }

    public void clear() {
        active.clear();
        targetIndex.clear();
        verdicts.clear();
        revision = 0;
    }

    /**
     * Applies the change of a key.
     *
     * @return the parsed key; empty unless it is a rollout's record, target or verdict
     */
    public Optional<RolloutKeys.Address> changed(Event event) {
        KeyValue stored = event.keyValue();
        advance(stored.modRevision());
        Optional<RolloutKeys.Address> address = RolloutKeys.parse(stored.key());
        address.ifPresent(of -> changed(of, stored));
        return address;
    }

    private void changed(RolloutKeys.Address address, KeyValue stored) {
        RolloutId id = address.rollout();
        Rollout rollout = active.get(id);
        if (address instanceof RolloutKeys.Address.OfRecord) {
            moved(id, rollout, stored);
        } else if (rollout != null && address instanceof RolloutKeys.Address.OfInstance of) {
            Target target = stored.isDeleted() ? null : Target.decode(stored);
            rollout.targets().compute(of.instance(), (instance, before) -> target);
            targetIndex
                    .computeIfAbsent(id, none -> new LinkedHashMap<>())
                    .compute(of.instance(), (instance, before) -> target);
        } else if (rollout != null) {
            if (stored.isDeleted()) verdicts.remove(id);
            else verdicts.put(id, RolloutRecordCodec.decodeVerdict(stored.value()));
        }
    }

    private void moved(RolloutId id, @Nullable Rollout before, KeyValue stored) {
        RolloutRecord record = stored.isDeleted() ? null : RolloutRecordCodec.decodeRecord(stored.value());
        if (record == null || record.phase().isEnd()) {
            active.remove(id);
            targetIndex.remove(id);
            verdicts.remove(id);
        } else {
            SortedMap<InstanceRef, Target> targets = before == null ? new TreeMap<>() : before.targets();
            active.put(id, new Rollout(record, stored.modRevision(), targets));
        }
    }

    /**
     * Returns whether a rollout must wait for another one. A queued rollout waits for an earlier one that moves one of its files. A
     * running rollout waits with its restarts, and with replacing canaries, while another one restarts instances of the same application.
     */
    public boolean waits(RolloutRecord record) {
        if (record.phase() != Phase.QUEUED)
            return isRestartingElsewhere(new RolloutId(record.environment(), record.number()));
        Set<String> files = new TreeSet<>();
        for (FileMove each : record.plan().files()) files.add(each.file().toString());
        RolloutId first = new RolloutId(record.environment(), 0);
        RolloutId own = new RolloutId(record.environment(), record.number());
        for (Rollout earlier : active.subMap(first, own).values())
            for (FileMove each : earlier.record().plan().files())
                if (files.contains(each.file().toString())) return true;
        return false;
    }

    private boolean isRestartingElsewhere(RolloutId own) {
        if (active.size() == 1) return false;
        Set<String> applications = findApplications(own, InstanceState.RESTART_PENDING);
        Rollout rollout = active.get(own);
        if (rollout != null && rollout.isFleetChanging())
            rollout.targets().keySet().forEach(each -> applications.add(each.application()));
        if (applications.isEmpty()) return false;
        for (Map.Entry<RolloutId, Rollout> each : active.entrySet()) {
            RolloutId other = each.getKey();
            if (other.equals(own) || !other.environment().equals(own.environment())) continue;
            Set<String> busy = findApplications(other, InstanceState.RESTARTING);
            if (other.number() < own.number() && !each.getValue().record().paused())
                busy.addAll(findApplications(other, InstanceState.RESTART_PENDING));
            if (!Collections.disjoint(applications, busy)) return true;
        }
        return false;
    }

    private Set<String> findApplications(RolloutId id, InstanceState state) {
        Set<String> applications = new TreeSet<>();
        targetIndex.getOrDefault(id, Map.of()).forEach((instance, target) -> {
            if (target.progress().state() == state) applications.add(instance.application());
        });
        return applications;
    }
}
