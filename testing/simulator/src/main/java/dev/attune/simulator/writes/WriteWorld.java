package dev.attune.simulator.writes;

import dev.attune.rollout.record.InstanceRef;
import dev.attune.simulator.fault.FaultCounts;
import dev.attune.simulator.outcome.InstanceEvent;
import dev.attune.simulator.outcome.RecordedWrite;
import dev.attune.simulator.random.SeededRandom;
import dev.attune.simulator.reach.MarkerCoverage;
import dev.attune.simulator.reach.WriteMarker;
import dev.attune.simulator.time.EventHeap;
import dev.attune.simulator.time.RunTrace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What all parts of one run share. Its times are milliseconds. */
final class WriteWorld {
    final EventHeap time = new EventHeap();
    final MarkerCoverage reach = new MarkerCoverage();
    final List<VotingNode> nodes = new ArrayList<>();
    final List<InstanceEvent> events = new ArrayList<>();
    final List<RecordedWrite> writes = new ArrayList<>();
    final List<SimWrite> requests = new ArrayList<>();
    final Map<InstanceRef, VoterProcess> processes = new TreeMap<>();
    final List<Long> crashMillis = new ArrayList<>();
    final FaultCounts faults = new FaultCounts();
    final SeededRandom random;
    final RunTrace trace;
    final WriteParts parts;
    final SharedLog log = new SharedLog(this);
    boolean healed;
    private long lastNumber;

    WriteWorld(long seed, WriteParts parts, @Nullable Consumer<String> lines) {
        this.random = new SeededRandom(SeededRandom.mix(seed));
        this.parts = parts;
        this.trace = new RunTrace(time, lines);
    }

    long now() {
        return time.now() / 1_000;
    }

    void after(long millis, Runnable event) {
        time.after(millis * 1_000, event);
    }

    /** Returns the time that a message or a commit takes. */
    long drawDelay() {
        return random.heavyTail(4, 300);
    }

    long nextNumber() {
        return ++lastNumber;
    }

    void mark(WriteMarker marker) {
        reach.mark(marker);
    }

    void note(String where, String what) {
        trace.note(where, what, 0, 0);
    }

    /** Returns one direction of a connection, which delays its messages and keeps their order. */
    Consumer<Runnable> openChannel() {
        long[] lastMillis = {0};
        return message -> {
            lastMillis[0] = Math.max(lastMillis[0], now() + drawDelay());
            after(lastMillis[0] - now(), message);
        };
    }
}
