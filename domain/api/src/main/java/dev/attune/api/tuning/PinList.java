package dev.attune.api.tuning;

import java.util.List;

/** The pinned keys of an application. */
public record PinList(List<OverrideEntry> pins) {}
