/**
 * The connected instances of all nodes: their subscriptions, their reports, and what their metrics have shown. Code belongs here if it
 * serves or describes instances, and decides nothing about a write.
 *
 * <p>May use {@code base}, {@code files} and {@code auth}.
 */
@NullMarked
package dev.attune.services.instances;

import org.jspecify.annotations.NullMarked;
