package dev.attune.api.kv;

/** A new lease. */
public record GrantedLease(String id, long ttlMillis) {}
