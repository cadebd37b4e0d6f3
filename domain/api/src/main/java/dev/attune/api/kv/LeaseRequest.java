package dev.attune.api.kv;

/** Grants a lease. */
public record LeaseRequest(long ttlMillis) {}
