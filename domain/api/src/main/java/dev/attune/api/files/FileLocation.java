package dev.attune.api.files;

/** The full address of a file. */
public record FileLocation(String environment, String application, String cluster, String file) {}
