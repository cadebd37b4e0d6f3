package dev.attune.api.kv;

import java.util.List;

/** The ids of all leases. */
public record LeaseList(List<String> leases) {}
