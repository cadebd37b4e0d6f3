package dev.attune.autopilot.signals;

import dev.attune.config.instance.FleetView;
import dev.attune.harness.load.SpringMeters;
import dev.attune.http.memory.MemoryPool;
import dev.attune.model.signal.LogLine;
import dev.attune.model.signal.Measurement;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.instances.InstanceQuery.Sender;
import dev.attune.signals.series.Steps;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Spring services that report to a leader's store in virtual time. Not thread-safe. */
public final class SimulatedCompany {
    public static final long STEP_MILLIS = Steps.DEFAULT.millis();

    public final MemoryPool memory;
    public final LeaderSignalStore store;
    public final SortedMap<SignalScope, List<Instance>> applications = new TreeMap<>();
    /** The time that passes between two checks of a query's timeout. */
    public long nanosPerCheck;

    private long nanos;
    private long nowMillis = 1_700_000_400_000L;

    /** One instance. Tests set its behaviour. */
    public static final class Instance {
        public final String id;
        public boolean broken;
        /** Whether the leader refuses its reports, as an overloaded one does. */
        public boolean refused;

        public int poolSize = 4;
        public int poolNeeded;
        private final SpringMeters meters;

        Instance(String id, long seed) {
            this.id = id;
            this.meters = new SpringMeters(seed);
        }
    }

    public SimulatedCompany(int applicationCount, int instanceCount, long poolBytes, long seed) {
        memory = new MemoryPool("signals", () -> poolBytes);
        Roster roster = new Roster(new MemoryPool("connections", () -> Long.MAX_VALUE / 100));
        store = new LeaderSignalStore(roster, Steps.DEFAULT, memory, () -> nanos += nanosPerCheck);
        store.begin(nowMillis);
        for (int app = 0; app < applicationCount; app++) {
            List<Instance> instances = new ArrayList<>();
            for (int i = 0; i < instanceCount; i++)
                instances.add(new Instance("app" + app + "-" + i, (seed * applicationCount + app) * instanceCount + i));
            Sender[] senders = instances.stream()
                    .map(each -> new Sender(each.id, "", Map.of(), Map.of()))
                    .toArray(Sender[]::new);
            SignalScope scope = new SignalScope("prod", "app" + app);
            roster.replace(
                    scope,
                    new FleetView<>(List.of(new InstanceDirectory.Part<>("n1", senders)), Map.of(), Set.of(), 0));
            applications.put(scope, instances);
        }
    }

    public long nowMillis() {
        return nowMillis;
    }

    /** Lets every instance report once, and begins the next step. */
    public void step() {
        applications.forEach((scope, instances) -> {
            for (int i = 0; i < instances.size(); i++) {
                SignalBatch report = collect(scope, instances.get(i));
                long atMillis = nowMillis + STEP_MILLIS * i / instances.size();
                if (instances.get(i).refused) store.noteRefusedReport(atMillis);
                else store.take(List.of(report), atMillis);
            }
        });
        finishStep();
    }

    /** Ingests a report that arrives some time into the present step. */
    public void report(SignalScope scope, String instance, List<Measurement> measurements, long offsetMillis) {
        SignalOrigin origin = new SignalOrigin(scope, instance, new TreeMap<>(), "sdk");
        store.take(List.of(new SignalBatch(origin, measurements, List.of())), nowMillis + offsetMillis);
    }

    /** Begins the next step. */
    public void finishStep() {
        nowMillis += STEP_MILLIS;
        store.step(nowMillis);
    }

    private static SignalBatch collect(SignalScope scope, Instance instance) {
        List<Measurement> all = new ArrayList<>();
        List<LogLine> lines = new ArrayList<>();
        instance.meters.report(instance.broken, instance.poolSize, instance.poolNeeded, new SpringMeters.Report() {
            @Override
            public void gauge(String name, SortedMap<String, String> labels, double value) {
                all.add(new Measurement(name, labels, 0, Measurement.Gauge.of(value)));
            }

            @Override
            public void counter(String name, SortedMap<String, String> labels, double total) {
                all.add(new Measurement(name, labels, 0, Measurement.Counter.of(total)));
            }

            @Override
            public void histogram(String name, SortedMap<String, String> labels, double[] values, double[] counts) {
                all.add(new Measurement(name, labels, 0, Measurement.Histogram.of(values, counts, false)));
            }

            @Override
            public void log(String level, String text) {
                lines.add(new LogLine(0, level, text));
            }
        });
        return new SignalBatch(new SignalOrigin(scope, instance.id, new TreeMap<>(), "sdk"), all, lines);
    }
}
