/**
 * Asks the connected instances about a write without storing anything.
 *
 * <p>The node that takes the write runs a {@link dev.attune.services.votes.Poll}. It opens a {@code VoteRound} on every
 * member, unless the {@link dev.attune.services.votes.VoterCensus} finds no voter.
 * Each node sends the directives of a rollout to its own instances, and reports their responses as one {@code NodeTally}.
 */
@NullMarked
package dev.attune.services.votes;

import org.jspecify.annotations.NullMarked;
