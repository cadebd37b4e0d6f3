package dev.attune.health.work;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** The figures of some operations or instances, by name. It is packed, because the leader holds thousands. Immutable. */
public final class PackedTable<R extends PackedTable.Row> {
    public static final PackedTable<Work> NO_WORK = new PackedTable<>(Work.NONE, Work::of, new TreeMap<>());
    public static final PackedTable<InstanceReadings> NO_STATES =
            new PackedTable<>(InstanceReadings.NONE, InstanceReadings::of, new TreeMap<>());

    private static final int BASE_BYTES = 80;

    private final R none;
    private final Function<double[], R> reader;
    private final int width;
    // Sorted.
    private final String[] names;
    private final float[] values;

    /** Figures that can be added up. */
    public interface Row {
        double[] toArray();
    }

    private PackedTable(R none, Function<double[], R> reader, SortedMap<String, double[]> rows) {
        this.none = none;
        this.reader = reader;
        width = none.toArray().length;
        names = rows.keySet().toArray(String[]::new);
        values = new float[width * names.length];
        int at = 0;
        for (double[] row : rows.values()) for (double each : row) values[at++] = (float) each;
    }

    /** Returns a table of the same type with other rows. Tables share the memory of equal names. */
    public PackedTable<R> with(Map<String, R> rows) {
        SortedMap<String, double[]> figures = new TreeMap<>();
        rows.forEach((name, row) -> figures.put(name.intern(), row.toArray()));
        return pack(figures);
    }

    private PackedTable<R> pack(SortedMap<String, double[]> rows) {
        return rows.isEmpty() && isEmpty() ? this : new PackedTable<>(none, reader, rows);
    }

    /** Adds other tables to this one. Names beyond a limit are left out. */
    PackedTable<R> plus(List<PackedTable<R>> others, int namesMax) {
        if (others.stream().allMatch(PackedTable::isEmpty)) return this;
        SortedMap<String, double[]> rows = new TreeMap<>();
        addTo(rows, namesMax);
        others.forEach(each -> each.addTo(rows, namesMax));
        return pack(rows);
    }

    private void addTo(SortedMap<String, double[]> rows, int namesMax) {
        for (int i = 0; i < names.length; i++) {
            double[] sum = rows.computeIfAbsent(names[i], name -> rows.size() < namesMax ? new double[width] : null);
            if (sum != null) for (int k = 0; k < width; k++) sum[k] += values[width * i + k];
        }
    }

    /** Returns the rows that have one of these names. */
    public PackedTable<R> select(Collection<String> wanted) {
        SortedMap<String, double[]> rows = new TreeMap<>();
        for (String each : wanted) if (contains(each)) rows.put(each, get(each).toArray());
        return pack(rows);
    }

    public boolean isEmpty() {
        return names.length == 0;
    }

    public List<String> names() {
        return List.of(names);
    }

    public boolean contains(String name) {
        return Arrays.binarySearch(names, name) >= 0;
    }

    /** Returns zeros for an absent name. */
    public R get(String name) {
        int index = Arrays.binarySearch(names, name);
        if (index < 0) return none;
        double[] figures = new double[width];
        for (int k = 0; k < width; k++) figures[k] = values[width * index + k];
        return reader.apply(figures);
    }

    /** Estimates the memory, without the names. */
    long bytes() {
        return isEmpty() ? 0 : BASE_BYTES + (long) Float.BYTES * (width + 1) * names.length;
    }
}
