package dev.attune.autopilot.tuning.state;

import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.wire.Decoder;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ListLimit;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.policies.ManualOverride;
import dev.attune.services.files.policies.PolicySizeLimit;
import dev.attune.services.files.policies.PolicyTexts;
import dev.attune.store.ResultMeter;
import dev.attune.tuning.guard.Budget;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** All keys of {@link TuneKeys#all} at one revision, with the conditions for transactions that depend on them. */
public final class TuningSnapshot {
    private final SortedMap<Bytes, KeyValue> found = new TreeMap<>();
    private final Set<Coordinate> skipped;
    // Null until it is first needed.
    private @Nullable Map<PolicyId, PolicyState> decodedStates;

    private TuningSnapshot(List<KeyValue> all, Set<Coordinate> skipped) {
        this.skipped = skipped;
        for (KeyValue each : all) found.put(each.key(), each);
    }

    public static TuningSnapshot read(KeyspaceClient reads, ReadLevel level) {
        KeyRange sources = PolicyTexts.sources();
        List<KeyValue> all = reads.range(TuneKeys.all(), level);
        Set<Coordinate> skipped = PolicySizeLimit.findSkipped(
                reads, all.stream().filter(each -> sources.contains(each.key())).toList());
        return new TuningSnapshot(all, skipped);
    }

    /** Returns whether the {@link PolicySizeLimit} keeps the tuning policies of a file from running. */
    public boolean isSkipped(Coordinate file) {
        return skipped.contains(file);
    }

    /** Returns whether the policy states are so large that those of deleted policies must go. */
    public boolean hasTooManyStates() {
        KeyRange states = TuneKeys.states();
        return found.subMap(states.start(), states.end()).values().stream()
                        .mapToLong(each -> (long) ResultMeter.KEY_OVERHEAD_BYTES
                                + each.key().size()
                                + each.value().size())
                        .sum()
                > ListLimit.readableBytes() / 10;
    }

    public Set<Coordinate> skipped() {
        return Set.copyOf(skipped);
    }

    public Optional<KeyValue> find(Bytes key) {
        return Optional.ofNullable(found.get(key));
    }

    /** Returns the condition that a key has not changed since it was read. */
    public Compare unchanged(Bytes key) {
        return Compare.modRevisionIs(key, find(key).map(KeyValue::modRevision).orElse(0L));
    }

    /** Returns the files that contain or once contained policies, by environment and application. */
    public SortedMap<String, List<Coordinate>> sources() {
        SortedMap<String, List<Coordinate>> files = new TreeMap<>();
        for (Bytes key : found.keySet()) {
            if (!PolicyTexts.sources().contains(key)) continue;
            Coordinate file = PolicyTexts.source(key);
            files.computeIfAbsent(file.environment() + "/" + file.application(), none -> new ArrayList<>())
                    .add(file);
        }
        return files;
    }

    /** Describes the kill switch or pause that covers the policy, with its scope and author; empty if there is none. */
    public String killed(PolicyId policy, long nowMillis) {
        for (Bytes key : switches(policy)) {
            Optional<ManualOverride> set = hold(key, nowMillis);
            if (set.isPresent())
                return TuneKeys.scopeOfSwitch(key) + ", " + set.get().words();
        }
        return hold(TuneKeys.pause(policy), nowMillis)
                .map(each -> "policy, " + each.words())
                .orElse("");
    }

    /** Returns whether a kill switch covers the policy. */
    public boolean isSwitchedOff(PolicyId policy, long nowMillis) {
        return switches(policy).stream().anyMatch(key -> hold(key, nowMillis).isPresent());
    }

    /** Returns the keys of the kill switches that would cover the policy. */
    private static List<Bytes> switches(PolicyId policy) {
        return List.of(
                TuneKeys.killSwitch("", ""),
                TuneKeys.killSwitch(policy.environment(), ""),
                TuneKeys.killSwitch(policy.environment(), policy.application()));
    }

    /** Describes the pin on a key; empty if there is none. */
    public String pinned(PolicyId policy, String key, long nowMillis) {
        return findPin(policy, key, nowMillis).map(ManualOverride::words).orElse("");
    }

    public Optional<ManualOverride> findPin(PolicyId policy, String key, long nowMillis) {
        return hold(TuneKeys.pin(policy.environment(), policy.application(), key), nowMillis);
    }

    private Optional<ManualOverride> hold(Bytes key, long nowMillis) {
        return find(key).map(each -> ManualOverride.decode(each.value())).filter(each -> each.holds(nowMillis));
    }

    /** Returns the conditions that no kill switch, pause or pin has changed since this snapshot. */
    public List<Compare> requireNoNewOverride(PolicyId policy, String key) {
        List<Compare> compares = new ArrayList<>();
        for (Bytes each : switches(policy)) compares.add(unchanged(each));
        compares.add(unchanged(TuneKeys.pause(policy)));
        compares.add(unchanged(TuneKeys.pin(policy.environment(), policy.application(), key)));
        return compares;
    }

    public Optional<PolicyState> state(PolicyId policy) {
        return find(TuneKeys.state(policy)).map(each -> PolicyState.decode(each.value()));
    }

    /** Returns the states of all policies. They are decoded once, because each application and each decision needs them. */
    public synchronized Map<PolicyId, PolicyState> states() {
        if (decodedStates == null) decodedStates = Collections.unmodifiableMap(decodeStates());
        return decodedStates;
    }

    private Map<PolicyId, PolicyState> decodeStates() {
        Map<PolicyId, PolicyState> states = new TreeMap<>();
        found.forEach((key, each) -> {
            if (TuneKeys.states().contains(key))
                states.put(TuneKeys.policyOfState(key), PolicyState.decode(each.value()));
        });
        return states;
    }

    /** Returns what is left of a budget. A changed limit applies at once. */
    public Budget budget(Bytes key, int perHour, long nowMillis) {
        return find(key)
                .map(each -> Budget.read(new Decoder(each.value())))
                .map(stored -> new Budget(
                        perHour, Math.max(-1, stored.tokens() + perHour - stored.perHour()), stored.atMillis()))
                .orElseGet(() -> Budget.full(perHour, nowMillis))
                .at(nowMillis);
    }
}
