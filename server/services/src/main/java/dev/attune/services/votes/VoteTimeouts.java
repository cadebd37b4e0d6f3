package dev.attune.services.votes;

/**
 * How long a vote waits.
 *
 * @param firstMillis for the first vote of each application
 * @param othersMillis for the other instances of an application, after its first vote
 */
public record VoteTimeouts(long firstMillis, long othersMillis) {}
