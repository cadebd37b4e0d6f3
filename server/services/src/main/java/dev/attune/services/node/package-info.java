/**
 * What a node plugs in when it starts: the migration of old data, and the interfaces of the modules that it loads at run time. Code belongs
 * here if only the node's wiring and those modules need it.
 *
 * <p>May use {@code base}, {@code files}, {@code auth}, {@code instances}, {@code notify}, {@code write} and {@code delivery}.
 */
@NullMarked
package dev.attune.services.node;

import org.jspecify.annotations.NullMarked;
