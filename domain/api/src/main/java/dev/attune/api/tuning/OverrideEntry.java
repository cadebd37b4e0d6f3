package dev.attune.api.tuning;

import com.fasterxml.jackson.annotation.JsonUnwrapped;

/** An override and the key or scope that it applies to. */
public record OverrideEntry(@JsonUnwrapped OverrideInfo info, String at) {}
