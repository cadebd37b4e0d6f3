package dev.attune.store;

import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.Operation.Filter;
import dev.attune.model.kv.Operation.Sort;
import dev.attune.model.kv.Operation.View;
import dev.attune.model.kv.OperationResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/** Reads ranges, as etcd does. */
final class Ranges {
    private static final int SMALL_VALUE_BYTES = 4 << 10;

    private static final OperationResult.Range NO_KEYS = new OperationResult.Range(List.of(), false, 0);

    private Ranges() {}

    /** The revision must be readable. */
    static OperationResult.Range read(Operation.Range range, Versions versions, ResultMeter meter) {
        // The result is discarded, so the further ranges of its transaction need no work.
        if (meter.measuresFirst() && meter.exceeded()) return new OperationResult.Range(List.of(), true, 0);
        boolean values = range.view() == View.FULL;
        long at = revisionOf(range, versions);
        // Most reads of a write find one key, or none.
        KeyHistory only = null;
        if (range.range().isSingleKey()) {
            only = versions.history(range.range().start());
            if (only == null || !versions.existsAt(only, at)) return NO_KEYS;
        } else if (!versions.mayHaveAny(range.range(), at)) {
            return NO_KEYS;
        }
        boolean lazy = values && meter.measuresFirst() && (only == null || !isSmall(only, at));
        if (only != null && values && !lazy && range.filter().equals(Filter.NONE)) {
            KeyValue found = Objects.requireNonNull(versions.at(only, at));
            boolean fits = meter.add(found);
            return new OperationResult.Range(fits ? List.of(found) : List.of(), !fits, 1);
        }
        List<KeyValue> keys = new ArrayList<>();
        Page page = new Page(
                range,
                key -> lazy
                        ? meter.add(ResultMeter.sizeOf(key) + versions.valueBytesAt(key.key(), at))
                                && keys.add(load(key, versions, at))
                        : meter.add(key) && keys.add(key));
        long count = fill(page, range, versions, values && !lazy, meter);
        return new OperationResult.Range(keys, page.more, count);
    }

    /** Returns whether a key is current, and its value is loaded sooner than it is measured. */
    private static boolean isSmall(KeyHistory key, long at) {
        return key.modRevision() <= at && key.valueBytes() <= SMALL_VALUE_BYTES;
    }

    private static KeyValue load(KeyValue key, Versions versions, long at) {
        return Objects.requireNonNull(versions.at(Objects.requireNonNull(versions.history(key.key())), at));
    }

    /** Counts what {@link #read} would return, from the sizes in the index. */
    static void measure(Operation.Range range, Versions versions, ResultMeter meter) {
        long at = revisionOf(range, versions);
        Page page = new Page(
                range,
                key -> meter.add(ResultMeter.sizeOf(key)
                        + (range.view() == View.FULL ? versions.valueBytesAt(key.key(), at) : 0)));
        fill(page, range, versions, false, meter);
    }

    private static long revisionOf(Operation.Range range, Versions versions) {
        return range.revision() == 0 ? versions.readRevision() : range.revision();
    }

    /** Returns the number of keys in the range. */
    private static long fill(Page page, Operation.Range range, Versions versions, boolean values, ResultMeter meter) {
        long at = revisionOf(range, versions);
        if (range.sort().target() == Sort.Target.KEY && range.sort().order() != Sort.Order.DESCENDING)
            return visit(range, versions, at, values, page::add);
        SortedKeys sorted = new SortedKeys(
                range.sort(), Math.min(saturatedNext(page.remaining), meter.keysTooMany()), versions, at);
        long count = visit(range, versions, at, false, key -> {
            sorted.add(key);
            return true;
        });
        for (KeyValue each : sorted.first()) if (!page.add(values ? sorted.load(each) : each)) break;
        return count;
    }

    /** Passes the keys that match the filter to {@code take} until it returns false. Returns the number of keys in the range. */
    private static long visit(
            Operation.Range range, Versions versions, long at, boolean values, Predicate<KeyValue> take) {
        // As in etcd: an explicit order or a filter looks at every key, else the limit applies before sorting.
        boolean wholeRange =
                range.sort().order() != Sort.Order.NONE || !range.filter().equals(Filter.NONE);
        // One more than the limit, which shows whether there is more and takes part in sorting.
        long most = range.view() == View.COUNT_ONLY
                ? 0
                : wholeRange || range.limit() == 0 ? Long.MAX_VALUE : saturatedNext(range.limit());
        long count = 0;
        for (KeyHistory each : versions.in(range.range(), at)) {
            if (!versions.existsAt(each, at)) continue;
            count++;
            if (count <= most) {
                KeyValue kv = values ? versions.at(each, at) : versions.withoutValueAt(each, at);
                if (kv != null && passes(kv, range.filter()) && !take.test(kv)) most = 0;
            } else if (at >= versions.readRevision() && !range.range().isSingleKey()) {
                // The rest is only counted, which the index can do for the newest state without reading it.
                return versions.liveCount(range.range());
            }
        }
        return count;
    }

    private static long saturatedNext(long limit) {
        return limit == Long.MAX_VALUE ? limit : limit + 1;
    }

    private static boolean passes(KeyValue kv, Filter filter) {
        return (filter.modRevisionMin() == 0 || kv.modRevision() >= filter.modRevisionMin())
                && (filter.modRevisionMax() == 0 || kv.modRevision() <= filter.modRevisionMax())
                && (filter.createRevisionMin() == 0 || kv.createRevision() >= filter.createRevisionMin())
                && (filter.createRevisionMax() == 0 || kv.createRevision() <= filter.createRevisionMax());
    }

    /** The keys of a result, up to the caller's limit and the meter's. */
    private static final class Page {
        private final Predicate<KeyValue> take;
        private long remaining;
        private boolean more;

        Page(Operation.Range range, Predicate<KeyValue> take) {
            this.remaining = range.limit() == 0 ? Long.MAX_VALUE : range.limit();
            this.take = take;
        }

        boolean add(KeyValue kv) {
            more = remaining-- <= 0 || !take.test(kv);
            return !more;
        }
    }
}
