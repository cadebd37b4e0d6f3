/**
 * The services of the key-value store and its cluster, on which all others are built: transactions, raw keys, members, the audit log and the
 * list of problems. Code belongs here if it neither reads nor writes a config file.
 *
 * <p>May use no other package of the services.
 */
@NullMarked
package dev.attune.services.base;

import org.jspecify.annotations.NullMarked;
