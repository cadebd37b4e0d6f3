package dev.attune.health.bake;

import dev.attune.health.routes.Responses;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The responses of some routes or instances, by name. It is packed, because the leader holds thousands. Immutable. */
final class ResponseTable {
    static final ResponseTable EMPTY = new ResponseTable(new TreeMap<>());

    private static final int FIELDS = 6;
    private static final int BASE_BYTES = 64;

    // Sorted.
    private final String[] names;
    private final float[] values;

    ResponseTable(SortedMap<String, Responses> rows) {
        names = rows.keySet().stream().map(String::intern).toArray(String[]::new);
        values = new float[FIELDS * names.length];
        int at = 0;
        for (Responses each : rows.values()) {
            values[at++] = (float) each.succeeded();
            values[at++] = (float) each.redirected();
            values[at++] = (float) each.rejected();
            values[at++] = (float) each.failed();
            values[at++] = (float) each.abandoned();
            values[at++] = (float) each.seconds();
        }
    }

    /** Adds up tables. Names beyond a limit are left out. */
    static ResponseTable sum(List<ResponseTable> tables, int namesMax) {
        SortedMap<String, Responses> rows = new TreeMap<>();
        for (ResponseTable table : tables)
            for (int i = 0; i < table.names.length; i++)
                if (rows.size() < namesMax || rows.containsKey(table.names[i]))
                    rows.merge(table.names[i], table.read(i), Responses::plus);
        return rows.isEmpty() ? EMPTY : new ResponseTable(rows);
    }

    List<String> names() {
        return List.of(names);
    }

    boolean contains(String name) {
        return Arrays.binarySearch(names, name) >= 0;
    }

    Responses get(String name) {
        int index = Arrays.binarySearch(names, name);
        return index < 0 ? Responses.NONE : read(index);
    }

    private Responses read(int index) {
        int at = FIELDS * index;
        return new Responses(
                values[at], values[at + 1], values[at + 2], values[at + 3], values[at + 4], values[at + 5]);
    }

    /** Estimates the memory, without the names, which the tables of an application share. */
    long bytes() {
        return this == EMPTY ? 0 : BASE_BYTES + (long) Float.BYTES * (FIELDS + 1) * names.length;
    }
}
