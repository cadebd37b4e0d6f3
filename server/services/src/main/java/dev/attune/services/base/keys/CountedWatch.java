package dev.attune.services.base.keys;

import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.Reservation;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.store.WatchMessage;
import dev.attune.store.WatchSink;
import dev.attune.store.WatchSpec;
import java.util.function.Function;

/** A caller's watch, which counts against the memory budget until the keyspace has removed it. Thread-safe. */
record CountedWatch(Keyspace.Watch target, Reservation held) implements Keyspace.Watch {
    private static final int FIXED_BYTES = 800;
    // The protocol may retain the request with its own copy of the keys.
    private static final int KEY_COPIES = 2;

    /** Returns a watch that starts when it is given its sink, or fails with {@code OVERLOADED}. */
    static Function<WatchSink, Keyspace.Watch> admit(Keyspace keyspace, WatchSpec spec, MemoryPool memory) {
        long bytes = FIXED_BYTES
                + KEY_COPIES
                        * ((long) spec.range().start().size()
                                + spec.range().end().size());
        memory.requireRoom(bytes);
        return sink -> {
            Reservation held = memory.reservation();
            held.resize(bytes);
            WatchSink releasing = message -> {
                if (message instanceof WatchMessage.Cancelled) held.close();
                return sink.offer(message);
            };
            return new CountedWatch(keyspace.watch(spec, releasing), held);
        };
    }

    @Override
    public void resume() {
        target.resume();
    }

    @Override
    public void requestProgress() {
        target.requestProgress();
    }

    @Override
    public void close() {
        target.close(held::close);
    }
}
