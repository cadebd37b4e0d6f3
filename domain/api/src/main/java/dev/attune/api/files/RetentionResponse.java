package dev.attune.api.files;

/** The number of old releases that were removed. */
public record RetentionResponse(int removed) {}
