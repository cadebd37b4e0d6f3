package dev.attune.api.apply;

import java.util.List;

/** One entry for each file of the request, in the same order. */
public record DriftResponse(List<FileDrift> files) {}
