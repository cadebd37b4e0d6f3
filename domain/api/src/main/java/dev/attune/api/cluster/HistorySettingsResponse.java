package dev.attune.api.cluster;

/** The retention of old key values. */
public record HistorySettingsResponse(long keepMinutes, long keepRevisions) {}
