package dev.attune.services.instances.flags;

import dev.attune.config.instance.InstanceScope;
import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.flags.FlagOrigin;
import dev.attune.model.flags.FlagReport;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.SystemKeys;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The flags that one application has evaluated in the last 30 days. */
public record EvaluatedFlags(String application, List<Entry> entries) {
    private static final long RETAINED_MILLIS = Duration.ofDays(30).toMillis();
    private static final int ENTRIES_MAX = FlagReport.FLAGS_MAX + FlagReport.MISSING_MAX;

    /** @param lastMillis in epoch milliseconds */
    public record Entry(String flag, FlagOrigin origin, long lastMillis) {}

    public EvaluatedFlags {
        entries = List.copyOf(entries);
    }

    /** Returns the key of an application's record, or the prefix of an environment's records. */
    public static Bytes key(InstanceScope scope) {
        return SystemKeys.of("flag-evaluated/" + scope.toPrefix());
    }

    /** Returns the keys of the applications that can read the flags of one application. */
    public static KeyRange ofReaders(InstanceScope owner) {
        return KeyRange.prefix(key(FlagReaders.of(owner)));
    }

    public static EvaluatedFlags decode(KeyValue stored) {
        return Records.read(stored.value(), EvaluatedFlags.class);
    }

    /** Returns this record with further entries, and without those that are too old. Missing flags are the first to go at the limit. */
    public EvaluatedFlags merge(List<Entry> further, long nowMillis) {
        Map<FlagReport.Use, Long> times = toMap();
        further.forEach(each -> times.merge(new FlagReport.Use(each.flag, each.origin), each.lastMillis, Math::max));
        return new EvaluatedFlags(
                application,
                times.entrySet().stream()
                        .filter(each -> nowMillis - each.getValue() < RETAINED_MILLIS)
                        .map(each ->
                                new Entry(each.getKey().flag(), each.getKey().origin(), each.getValue()))
                        .sorted(Comparator.comparing((Entry each) -> each.origin == FlagOrigin.MISSING)
                                .thenComparingLong(each -> -each.lastMillis)
                                .thenComparing(Entry::flag))
                        .limit(ENTRIES_MAX)
                        .toList());
    }

    /** Returns the time of each entry, in a new map. */
    public Map<FlagReport.Use, Long> toMap() {
        Map<FlagReport.Use, Long> times = new HashMap<>();
        entries.forEach(each -> times.put(new FlagReport.Use(each.flag, each.origin), each.lastMillis));
        return times;
    }

    /** Returns the entries of the flags that one application's file defines. */
    public List<Entry> listOwnedBy(String owner) {
        return entries.stream()
                .filter(each -> each.origin != FlagOrigin.MISSING
                        && FlagReaders.findOwner(application, each.origin).equals(owner))
                .toList();
    }
}
