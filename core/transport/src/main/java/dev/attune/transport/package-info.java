/**
 * The connections between nodes. Each pair of nodes shares one connection for calls and one-way messages. Messages are
 * versioned protobuf envelopes, and mutual TLS is optional. No message is deserialized by Java class name.
 */
@NullMarked
package dev.attune.transport;

import org.jspecify.annotations.NullMarked;
