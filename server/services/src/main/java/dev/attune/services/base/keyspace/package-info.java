/** The reads, writes and watches on which all services are built. */
@NullMarked
package dev.attune.services.base.keyspace;

import org.jspecify.annotations.NullMarked;
