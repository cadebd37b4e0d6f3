package dev.attune.api.apply;

import java.util.List;

/** The files that a source manages, and the IDs of the changes that it tracks. */
public record SourceState(List<ManagedPath> files, List<String> changes) {}
