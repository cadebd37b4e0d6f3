package dev.attune.store;

import dev.attune.model.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * A {@link RevisionStore} in memory, for tests and simulation. A frozen view is a copy of the references, so freezing
 * takes time in proportion to the number of records.
 */
public final class InMemoryRevisionStore implements RevisionStore {
    private final ConcurrentSkipListMap<Position, Bytes> records = new ConcurrentSkipListMap<>();
    // The undo log of the open batch: the previous record at each written position, oldest first.
    private final List<Former> uncommitted = new ArrayList<>();

    @Override
    public void put(long revision, int sub, @Nullable Bytes record) {
        Position position = new Position(revision, sub);
        Bytes former = record == null ? records.remove(position) : records.put(position, record);
        uncommitted.add(new Former(position, former));
    }

    @Override
    public @Nullable Bytes get(long revision, int sub) {
        return records.get(new Position(revision, sub));
    }

    @Override
    public void scan(long fromRevision, long toRevision, Visitor visitor) {
        if (fromRevision >= toRevision) return;
        visit(
                records.subMap(
                        new Position(fromRevision, Integer.MIN_VALUE), new Position(toRevision, Integer.MIN_VALUE)),
                visitor);
    }

    @Override
    public void commit() {
        uncommitted.clear();
    }

    /** Undoes everything since the last commit, as a crash does. */
    public void rollback() {
        undo(records);
        uncommitted.clear();
    }

    @Override
    public View freeze() {
        TreeMap<Position, Bytes> copy = new TreeMap<>(records);
        undo(copy);
        return new FrozenRecords(copy);
    }

    @Override
    public void clear() {
        for (Map.Entry<Position, Bytes> each : records.entrySet())
            uncommitted.add(new Former(each.getKey(), each.getValue()));
        records.clear();
    }

    @Override
    public void close() {}

    private void undo(Map<Position, Bytes> map) {
        for (int i = uncommitted.size() - 1; i >= 0; i--) {
            Former former = uncommitted.get(i);
            if (former.record() == null) map.remove(former.position());
            else map.put(former.position(), former.record());
        }
    }

    private static void visit(Map<Position, Bytes> map, Visitor visitor) {
        for (Map.Entry<Position, Bytes> each : map.entrySet()) {
            Position at = each.getKey();
            if (!visitor.visit(at.revision(), at.sub(), each.getValue())) return;
        }
    }

    private record Position(long revision, int sub) implements Comparable<Position> {
        @Override
        public int compareTo(Position other) {
            int byRevision = Long.compare(revision, other.revision);
            return byRevision != 0 ? byRevision : Integer.compare(sub, other.sub);
        }
    }

    private record Former(Position position, @Nullable Bytes record) {}

    private record FrozenRecords(TreeMap<Position, Bytes> records) implements View {
        @Override
        public void scan(Visitor visitor) {
            visit(records, visitor);
        }

        @Override
        public void close() {}
    }
}
