package dev.attune.api.apply;

/** The reason why a file cannot be released. */
public record FileProblem(String path, String problem) {}
