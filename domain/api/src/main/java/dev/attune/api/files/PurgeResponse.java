package dev.attune.api.files;

/** The revision at which a release was deleted. */
public record PurgeResponse(long revision) {}
