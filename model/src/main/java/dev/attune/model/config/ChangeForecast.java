package dev.attune.model.config;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What one instance expects the changed keys of a dry run to do. It travels between versions, so its fields must stay compatible.
 *
 * @param omitted the number of further keys
 */
public record ChangeForecast(List<Entry> entries, int omitted) {
    /** The maximum number of entries. */
    public static final int ENTRIES_MAX = 500;

    /** The maximum number of changed keys that an instance checks in a dry run, because real updates wait for the check. */
    public static final int CHANGED_KEYS_MAX = 2_000;

    /** Starts the detail of a key with the warning {@link Warning#REMOVED}. */
    public static final String REMOVED_BUT_READ = "removed, but the application reads it";

    /** Why a key deserves the writer's attention. The ordinal is the wire number. */
    public enum Warning {
        NONE,
        /** The key is set, but nothing reads it. */
        NOT_READ,
        /** The key is still read, but has a replacement. */
        DEPRECATED,
        /** The key is removed, although the application reads it. */
        REMOVED,
        /** The value cannot be checked safely. The effect of the status has no meaning. */
        UNCHECKED
    }

    /** The status that a key is expected to have after the release. */
    public record Entry(KeyStatus status, Warning warning) {
        /** Returns the entry of a key that is set or removed, with the warning that follows from its status. */
        public static Entry of(KeyStatus status, boolean removed) {
            return new Entry(
                    status,
                    switch (status.effect()) {
                        case NOT_READ -> removed ? Warning.NONE : Warning.NOT_READ;
                        case OVERRIDDEN -> Warning.NONE;
                        default -> removed ? Warning.REMOVED : Warning.NONE;
                    });
        }

        /** Returns the status with the warning in its detail. */
        public KeyStatus toStatus() {
            if (warning != Warning.REMOVED) return status;
            String detail = REMOVED_BUT_READ + (status.detail().isEmpty() ? "" : "; " + status.detail());
            return new KeyStatus(status.key(), status.effect(), detail);
        }
    }

    public ChangeForecast {
        entries = List.copyOf(entries);
        if (entries.size() > ENTRIES_MAX)
            throw new IllegalArgumentException("entries: " + entries.size() + " (expected: <= " + ENTRIES_MAX + ")");
    }

    /** Returns a forecast with as many entries as fit, those with a warning first. */
    public static ChangeForecast of(Collection<Entry> all) {
        return new ChangeForecast(
                all.stream()
                        .sorted(Comparator.comparing(Entry::warning).reversed())
                        .limit(ENTRIES_MAX)
                        .toList(),
                Math.max(0, all.size() - ENTRIES_MAX));
    }

    /** Returns the first key that was not checked. */
    public Optional<KeyStatus> findUnchecked() {
        return entries.stream()
                .filter(each -> each.warning == Warning.UNCHECKED)
                .map(Entry::status)
                .findFirst();
    }
}
