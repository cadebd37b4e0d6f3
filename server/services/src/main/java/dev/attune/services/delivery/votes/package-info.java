/**
 * Asks the connected instances about a write without storing anything.
 *
 * <p>The node that takes the write runs a {@link dev.attune.services.delivery.votes.Poll}. It opens a {@code VoteRound} on every
 * member, unless the {@link dev.attune.services.delivery.votes.VoterCensus} finds no voter.
 * Each node sends the directives of a rollout to its own instances, and reports their responses as one {@code NodeTally}.
 *
 * <p>{@code Voters} lists the instances of a node that take part in votes and rollouts, also those that use plain HTTP.
 */
@NullMarked
package dev.attune.services.delivery.votes;

import org.jspecify.annotations.NullMarked;
