package dev.attune.client.rollout;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The receipts of an instance, one for each open write that it has received. Not thread-safe. */
final class ReceiptBook {

    private final Map<Long, Receipt> byWrite = new LinkedHashMap<>();
    // The writes whose update was rejected for a cause that is older than they are.
    private final Set<Long> excused = new LinkedHashSet<>();

    /** Issues a receipt for those of the writes that have none. No later update changes it, unless it is an excused rejection. */
    void issue(Collection<Long> writes, Receipt receipt, boolean excuse) {
        for (Long each : writes) if (byWrite.putIfAbsent(each, receipt) == null && excuse) excused.add(each);
    }

    /** Drops the excused rejections, because the instance is about to apply their writes after all. */
    void withdrawExcused() {
        byWrite.keySet().removeAll(excused);
        excused.clear();
    }

    Optional<Receipt> find(long write) {
        return Optional.ofNullable(byWrite.get(write));
    }

    boolean isExcused(long write) {
        return excused.contains(write);
    }

    void retain(Set<Long> openWrites) {
        byWrite.keySet().retainAll(openWrites);
        excused.retainAll(openWrites);
    }
}
