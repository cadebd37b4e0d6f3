package dev.attune.store;

/**
 * A lease. Its remaining time is not replicated state: the leader's host measures it.
 *
 * @param id never 0
 * @param ttlMillis time to live without keep-alive, in milliseconds
 */
public record Lease(long id, long ttlMillis) {}
