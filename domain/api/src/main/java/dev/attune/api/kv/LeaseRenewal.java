package dev.attune.api.kv;

/** The new time to live of a lease. */
public record LeaseRenewal(long ttlMillis) {}
