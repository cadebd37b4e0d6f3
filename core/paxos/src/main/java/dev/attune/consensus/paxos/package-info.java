/**
 * The Multi-Paxos implementation of {@link dev.attune.consensus.ReplicatedLog}. It connects the pure core to threads,
 * the disk and the network.
 */
@NullMarked
package dev.attune.consensus.paxos;

import org.jspecify.annotations.NullMarked;
