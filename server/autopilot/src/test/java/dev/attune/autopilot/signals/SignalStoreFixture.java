package dev.attune.autopilot.signals;

import dev.attune.http.memory.MemoryPool;
import dev.attune.signals.series.Steps;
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
}
