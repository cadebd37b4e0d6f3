package dev.attune.api.apply;

import java.util.List;

/** The IDs of the changes that were withdrawn. */
public record WithdrawnChanges(List<String> withdrawn) {}
