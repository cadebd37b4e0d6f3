package dev.attune.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;

/**
 * Finds the slot of a request record by client and sequence, and orders the slots by arrival. It consists of primitive arrays, because
 * a million requests must fit in a small heap. Not thread-safe.
 */
final class RequestIndex {
    /** Stands for no slot. */
    static final int NONE = -1;

    private static final int PAGE_SLOTS = 256;
    private static final int BLOCK_SLOTS_MAX = 128;

    // The fields of a slot. FLOOR is valid only in the slot with a client's lowest sequence.
    private static final int CLIENT = 0;
    private static final int SEQUENCE = 1;
    private static final int FLOOR = 2;
    // The next older and the next newer slot. Between load and finishLoading, the arrival number.
    private static final int LINKS = 3;
    private static final int FIELDS = 4;

    private final List<long[]> pages = new ArrayList<>();
    // All slots, sorted by client and sequence. No block is empty.
    private final List<int[]> blocks = new ArrayList<>();
    private int oldest = NONE;
    private int newest = NONE;
    private int size;

    int size() {
        return size;
    }

    long heapBytes() {
        return (long) pages.size() * PAGE_SLOTS * (FIELDS * Long.BYTES + Integer.BYTES);
    }

    int oldest() {
        return oldest;
    }

    int newer(int slot) {
        return (int) get(slot, LINKS);
    }

    long client(int slot) {
        return get(slot, CLIENT);
    }

    long sequence(int slot) {
        return get(slot, SEQUENCE);
    }

    /** Returns the highest floor that was added for the client, or 0 if it has no request. */
    long floor(long client) {
        int first = findFrom(client, 0);
        return first == NONE ? 0 : get(first, FLOOR);
    }

    /** Returns the slot of the client's first request with this sequence or a higher one, or {@link #NONE}. */
    int findFrom(long client, long sequence) {
        if (size == 0) return NONE;
        int[] block = blocks.get(findBlock(client, sequence));
        int at = findPosition(block, client, sequence);
        return at < block.length && client(block[at]) == client ? block[at] : NONE;
    }

    /** Adds the newest request. */
    void add(int slot, long client, long sequence, long floor) {
        insert(slot, client, sequence, floor);
        append(slot);
    }

    /** Adds a stored request. Requests may be loaded in any order, and {@link #finishLoading} follows the last. */
    void load(int slot, long client, long sequence, long floor, long arrival) {
        insert(slot, client, sequence, floor);
        set(slot, LINKS, arrival);
    }

    void finishLoading() {
        long[] arrivals = new long[size];
        int count = 0;
        for (int[] block : blocks) for (int slot : block) arrivals[count++] = get(slot, LINKS);
        Arrays.sort(arrivals);
        int[] ordered = new int[size];
        for (int[] block : blocks)
            for (int slot : block) ordered[Arrays.binarySearch(arrivals, get(slot, LINKS))] = slot;
        for (int slot : ordered) append(slot);
    }

    void remove(int slot) {
        long client = client(slot);
        long floor = floor(client);
        int number = findBlock(client, sequence(slot));
        int[] block = blocks.get(number);
        int at = findPosition(block, client, sequence(slot));
        int[] shorter = Arrays.copyOf(block, block.length - 1);
        System.arraycopy(block, at + 1, shorter, at, shorter.length - at);
        if (shorter.length == 0) blocks.remove(number);
        else blocks.set(number, shorter);
        size--;
        setFloor(client, floor);
        link(older(slot), newer(slot));
    }

    private void insert(int slot, long client, long sequence, long floor) {
        long highestFloor = Math.max(floor, floor(client));
        while (pages.size() <= slot / PAGE_SLOTS) pages.add(new long[PAGE_SLOTS * FIELDS]);
        set(slot, CLIENT, client);
        set(slot, SEQUENCE, sequence);
        if (size++ == 0) blocks.add(new int[0]);
        int number = findBlock(client, sequence);
        int[] block = blocks.get(number);
        int at = findPosition(block, client, sequence);
        int[] longer = Arrays.copyOf(block, block.length + 1);
        System.arraycopy(block, at, longer, at + 1, block.length - at);
        longer[at] = slot;
        if (longer.length > BLOCK_SLOTS_MAX) {
            blocks.add(number + 1, Arrays.copyOfRange(longer, BLOCK_SLOTS_MAX / 2, longer.length));
            longer = Arrays.copyOf(longer, BLOCK_SLOTS_MAX / 2);
        }
        blocks.set(number, longer);
        setFloor(client, highestFloor);
    }

    private void setFloor(long client, long floor) {
        int first = findFrom(client, 0);
        if (first != NONE) set(first, FLOOR, floor);
    }

    private void append(int slot) {
        link(newest, slot);
        link(slot, NONE);
    }

    private void link(int older, int newer) {
        if (older == NONE) oldest = newer;
        else setLinks(older, older(older), newer);
        if (newer == NONE) newest = older;
        else setLinks(newer, older, newer(newer));
    }

    private int older(int slot) {
        return (int) (get(slot, LINKS) >> Integer.SIZE);
    }

    private void setLinks(int slot, int older, int newer) {
        set(slot, LINKS, (long) older << Integer.SIZE | Integer.toUnsignedLong(newer));
    }

    /** Returns the first block that does not end before the request, or the last block. */
    private int findBlock(long client, long sequence) {
        return countBefore(blocks.size() - 1, i -> blocks.get(i)[blocks.get(i).length - 1], client, sequence);
    }

    private int findPosition(int[] block, long client, long sequence) {
        return countBefore(block.length, i -> block[i], client, sequence);
    }

    /** Returns how many of {@code count} sorted slots come before the request. */
    private int countBefore(int count, IntUnaryOperator slotAt, long client, long sequence) {
        int low = 0;
        int high = count;
        while (low < high) {
            int middle = (low + high) >>> 1;
            int slot = slotAt.applyAsInt(middle);
            if (client(slot) == client ? sequence(slot) < sequence : client(slot) < client) low = middle + 1;
            else high = middle;
        }
        return low;
    }

    private long get(int slot, int field) {
        return pages.get(slot / PAGE_SLOTS)[slot % PAGE_SLOTS * FIELDS + field];
    }

    private void set(int slot, int field, long value) {
        pages.get(slot / PAGE_SLOTS)[slot % PAGE_SLOTS * FIELDS + field] = value;
    }
}
