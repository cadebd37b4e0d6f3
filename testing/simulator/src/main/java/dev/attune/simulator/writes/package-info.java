/**
 * Simulates checked writes. The decision, the rollout that takes a write over, the store and the SDK's participation are production code. The
 * classes here stand in for the threaded code that hosts them, and one shared log stands in for consensus.
 */
@NullMarked
package dev.attune.simulator.writes;

import org.jspecify.annotations.NullMarked;
