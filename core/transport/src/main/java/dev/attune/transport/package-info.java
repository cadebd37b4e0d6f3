/**
 * The connections between nodes. A node has one outgoing connection to each peer, for calls and one-way messages.
 * Messages are versioned protobuf envelopes, and mutual TLS is optional. No message is deserialized by Java class name.
 *
 * <p>JRaft's own transport, Bolt, lets anyone who reaches the port run administrative commands, and accepts serialized objects. This one
 * is a module of its own so that Paxos shares it.
 */
@NullMarked
package dev.attune.transport;

import org.jspecify.annotations.NullMarked;
