package dev.attune.workflows.history;

/**
 * A filter for writes.
 *
 * @param application selects its files and those that they import; empty for all
 * @param file selects only this file of the application, in all overlays; empty for all
 * @param key selects the writes of this key and of the keys below it; empty for all
 * @param sinceMillis selects the writes that began or were in progress since this time, in epoch milliseconds
 * @param beforeRevision the start of the page
 */
public record HistoryQuery(
        String environment,
        String application,
        String file,
        String key,
        long sinceMillis,
        long beforeRevision,
        int limit) {}
