package dev.attune.signals.series;

import java.util.ArrayList;
import java.util.List;

/** The {@link Bins} of the newest steps or minutes. */
final class BinRing {
    private static final int BASE_BYTES = 88;
    private static final int SLOT_BYTES = 6;
    private static final int ARRAY_BYTES = 20;

    private final ArrayList<byte[]> slots = new ArrayList<>();
    private final int capacity;
    private long first;
    private long retainedFrom = Long.MIN_VALUE;
    private int binBytes;

    BinRing(int capacity) {
        this.capacity = capacity;
    }

    byte[] get(long period) {
        return period < first || period >= first + slots.size() ? Bins.NONE : slots.get((int) (period - first));
    }

    /** Returns the oldest period whose bins have not been removed. */
    long retainedFrom() {
        return retainedFrom;
    }

    void add(long period, byte[] bins) {
        if (bins.length == 0 || period < retainedFrom) return;
        removeBefore(period - capacity + 1);
        if (slots.isEmpty()) first = period;
        for (; first > period; first--) slots.add(0, Bins.NONE);
        while (first + slots.size() <= period) slots.add(Bins.NONE);
        byte[] merged = Bins.merge(get(period), bins);
        binBytes += measure(merged) - measure(slots.set((int) (period - first), merged));
    }

    /** Removes the earlier periods, and frees their slots. */
    void keepFrom(long period) {
        removeBefore(period);
        slots.trimToSize();
    }

    private void removeBefore(long period) {
        retainedFrom = Math.max(retainedFrom, period);
        if (period <= first) return;
        List<byte[]> old = slots.subList(0, (int) Math.min(slots.size(), period - first));
        for (byte[] each : old) binBytes -= measure(each);
        old.clear();
        first = period;
    }

    private static int measure(byte[] bins) {
        return bins.length == 0 ? 0 : ARRAY_BYTES + bins.length;
    }

    long bytes() {
        return BASE_BYTES + (long) SLOT_BYTES * slots.size() + binBytes;
    }
}
