/**
 * The pure Multi-Paxos core. {@code step(input)} returns the actions to perform, such as messages to send. The caller,
 * a node or the simulator, supplies time and randomness and performs all I/O.
 */
@NullMarked
package dev.attune.consensus.paxos.core;

import org.jspecify.annotations.NullMarked;
