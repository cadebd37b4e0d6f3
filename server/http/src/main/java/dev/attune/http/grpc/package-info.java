/**
 * gRPC calls and streams on the HTTP listener, for any service.
 *
 * <p>The wire format is implemented here, so that gRPC and REST share one port, with its TLS, permissions and limits. Vert.x's gRPC
 * server buffers a message before Attune could reserve memory for it, and limits queued bytes only per stream. An unknown outcome has the
 * status UNKNOWN, because clients retry UNAVAILABLE and could write twice.
 */
@NullMarked
package dev.attune.http.grpc;

import org.jspecify.annotations.NullMarked;
