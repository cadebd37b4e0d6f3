package dev.attune.autopilot.signals;

import dev.attune.config.instance.FleetView;
import dev.attune.http.memory.MemoryPool;
import dev.attune.model.signal.Measurement;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.InstanceQuery.Sender;
import dev.attune.signals.series.Steps;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** Creates a leader's store for the tests of other packages. */
public final class SignalStoreFixture {
    private SignalStoreFixture() {}

    public static LeaderSignalStore create(LongSupplier nanoTime) {
        return new LeaderSignalStore(
                new Roster(new MemoryPool("settings", () -> 0)),
                Steps.DEFAULT,
                new MemoryPool("signals", () -> 1 << 20),
                nanoTime);
    }

    /** Returns the store of a node that has just become the leader, with the instances of one application. */
    public static LeaderSignalStore createLeader(SignalScope scope, List<Sender> instances, long nowMillis) {
        Roster roster = new Roster(new MemoryPool("connections", () -> 1 << 20));
        var part = new InstanceDirectory.Part<>("n1", instances.toArray(Sender[]::new));
        roster.replace(scope, new FleetView<>(List.of(part), Map.of(), Set.of(), 0));
        LeaderSignalStore store =
                new LeaderSignalStore(roster, Steps.DEFAULT, new MemoryPool("signals", () -> 32 << 20), () -> 0);
        store.begin(nowMillis);
        return store;
    }

    /** Sets the application's own timer. */
    public static void nameWork(LeaderSignalStore store, SignalScope scope, String work) {
        store.want(scope, "settings", List.of(), List.of());
        store.nameWork(scope, new SignalSettings(List.of(), new TreeMap<>(), "", "", work));
    }

    public static void step(LeaderSignalStore store, long nowMillis) {
        store.step(nowMillis);
    }

    /** Sends one gauge. */
    public static void report(
            LeaderSignalStore store, SignalScope scope, String sender, Map<String, String> attributes, long nowMillis) {
        SignalOrigin origin = new SignalOrigin(scope, sender, new TreeMap<>(attributes), "otlp");
        Measurement gauge = Measurement.now("queue_size", Map.of(), Measurement.Gauge.of(1));
        store.take(List.of(new SignalBatch(origin, List.of(gauge), List.of())), nowMillis);
    }
}
