package dev.attune.api.apply;

/** @param ended false while the instances return to their earlier values; repeat the request to wait for that */
public record SourceStopResponse(boolean ended) {}
