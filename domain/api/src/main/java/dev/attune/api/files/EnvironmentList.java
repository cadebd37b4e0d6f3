package dev.attune.api.files;

import java.util.List;

/** The names of the environments. */
public record EnvironmentList(long revision, List<String> environments) {}
