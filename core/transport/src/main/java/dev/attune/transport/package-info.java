/**
 * The connections between nodes. A node has one outgoing connection to each peer, for calls and one-way messages.
 * Messages are versioned protobuf envelopes, and mutual TLS is optional. No message is deserialized by Java class name.
 */
@NullMarked
package dev.attune.transport;

import org.jspecify.annotations.NullMarked;
