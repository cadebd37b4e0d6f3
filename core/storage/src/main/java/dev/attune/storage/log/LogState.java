package dev.attune.storage.log;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The state that results from the records written so far: the entries and their positions, the registers, and the
 * number of entries in each segment. Recovery and normal writes use the same code. Not thread-safe.
 */
final class LogState {
    static final int REGISTERS = 16;

    final PositionIndex positions = new PositionIndex();
    final NavigableMap<Integer, byte[]> registers = new TreeMap<>();
    final NavigableSet<Long> special = new TreeSet<>();

    /** Oldest first, numbered without a gap. */
    final List<Segment> segments = new ArrayList<>();

    DurableLog.Bounds bounds() {
        return new DurableLog.Bounds(positions.first(), positions.last());
    }

    Segment segmentOf(long position) {
        long oldest = segments.get(0).number;
        return segments.get((int) (Segment.numberOf(position) - oldest));
    }

    /** An entry was written at {@code position}; its index must be legal. */
    void entryWritten(long index, int kind, long position) {
        if (kind >= LogRecord.SPECIAL_KIND) special.add(index);
        else if (!special.isEmpty()) special.remove(index);
        if (index == positions.last() + 1) {
            positions.add(position);
        } else {
            forget(index);
            positions.set(index, position);
        }
        segmentOf(position).live++;
    }

    void truncated(long first, long last) {
        special.headSet(first, false).clear();
        special.tailSet(last, false).clear();
        if (last < first) {
            for (long index = positions.first(); index <= positions.last(); index++) forget(index);
            positions.reset(first, last);
            return;
        }
        while (positions.first() < first) {
            forget(positions.first());
            positions.dropFirst();
        }
        while (positions.last() > last) {
            forget(positions.last());
            positions.dropLast();
        }
    }

    /** Whether {@link #truncated} may be called with these bounds. */
    static boolean legalTruncation(DurableLog.Bounds bounds, long first, long last) {
        return first >= 1 && (last == first - 1 || last >= first && first >= bounds.first() && last <= bounds.last());
    }

    /** Removes and returns the oldest segments that have no live entries, but never the newest segment. */
    List<Segment> takeDead() {
        int dead = 0;
        while (dead < segments.size() - 1 && segments.get(dead).live == 0) dead++;
        List<Segment> head = segments.subList(0, dead);
        List<Segment> taken = List.copyOf(head);
        head.clear();
        return taken;
    }

    /** Returns the size of a checkpoint's body, in bytes. */
    int checkpointBytes() {
        int bytes = 16;
        for (byte[] value : registers.values()) bytes += 5 + value.length;
        return bytes;
    }

    void putCheckpoint(ByteBuffer target, long first, long last) {
        target.putLong(first).putLong(last);
        registers.forEach(
                (id, value) -> target.put(id.byteValue()).putInt(value.length).put(value));
    }

    private void forget(long index) {
        long position = positions.get(index);
        if (position != 0) segmentOf(position).live--;
    }
}
