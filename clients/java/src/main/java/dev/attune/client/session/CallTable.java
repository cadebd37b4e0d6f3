package dev.attune.client.session;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/** The pending calls. A call's slot is the low bits of its id, so a response finds it without a map. Thread-safe. */
final class CallTable {
    private static final int SLOT_TRIES = 64;

    private final AtomicReferenceArray<@Nullable Call<?>> slots;
    // The number of occupied slots, which lets a scan stop early.
    private final AtomicInteger count = new AtomicInteger();
    private final AtomicLong ids = new AtomicLong();

    /** @param size a power of two */
    CallTable(int size) {
        slots = new AtomicReferenceArray<>(size);
    }

    /** Adds a call and assigns its id and deadline. Returns false if the table is full. */
    boolean add(Call<?> call, long now) {
        // Old calls may occupy a long run of slots while most others are free.
        for (int i = 0; i < SLOT_TRIES + slots.length(); i++) {
            long id = ids.incrementAndGet();
            if (slots.get(slot(id)) != null) continue;
            call.prepare(id, now);
            if (!slots.compareAndSet(slot(id), null, call)) continue;
            count.incrementAndGet();
            return true;
        }
        return false;
    }

    @Nullable Call<?> find(long id) {
        Call<?> call = slots.get(slot(id));
        return call != null && call.id == id ? call : null;
    }

    /** Removes a call. Returns true to exactly one caller, which must complete the call. */
    boolean take(Call<?> call) {
        if (!slots.compareAndSet(slot(call.id), call, null)) return false;
        count.decrementAndGet();
        return true;
    }

    boolean isEmpty() {
        return count.get() == 0;
    }

    /** Returns all calls that were added before this method began and are still pending, oldest first. */
    List<Call<?>> all() {
        return newest(slots.length());
    }

    /** A cheaper {@link #all} for callers that poll: it may miss an old call if another is added concurrently. */
    List<Call<?>> most() {
        return newest(count.get());
    }

    private List<Call<?>> newest(int wanted) {
        List<Call<?>> found = new ArrayList<>();
        long newest = ids.get();
        for (int i = 0; found.size() < wanted && i < slots.length(); i++) {
            Call<?> call = slots.get(slot(newest - i));
            if (call != null) found.add(call);
        }
        Collections.reverse(found);
        return found;
    }

    private int slot(long id) {
        return (int) id & (slots.length() - 1);
    }
}
