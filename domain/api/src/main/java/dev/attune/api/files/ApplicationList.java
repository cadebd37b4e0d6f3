package dev.attune.api.files;

import java.util.List;

/** The names of an environment's applications. */
public record ApplicationList(long revision, List<String> applications) {}
