/**
 * Brings a write to the instances, and rolls it back: votes, the queue, rollouts and change requests. Code belongs here if it waits for
 * instances, for other writes or for people.
 *
 * <p>The course of a write: it waits for its turn, and is then stored, voted on, or tested on a canary.
 *
 * <p>{@code CourseChooser} chooses a {@code Course} from what the {@code CourseFactsReader} finds, and {@link dev.attune.services.delivery.CheckedDelivery} carries
 * it out. {@code PolledVotes} holds the vote, and {@code CheckedWrite} publishes. Only a write that is tested, whose outcome stays open, or that
 * restarts instances becomes a rollout.
 *
 * <p>{@code WriteTurn} finds what a write is behind, and waits for it. In a protected environment, {@code WriteQueue} stores the order of arrival.
 *
 * <p>May use {@code base}, {@code files}, {@code auth}, {@code instances}, {@code notify} and {@code write}.
 */
@NullMarked
package dev.attune.services.delivery;

import org.jspecify.annotations.NullMarked;
