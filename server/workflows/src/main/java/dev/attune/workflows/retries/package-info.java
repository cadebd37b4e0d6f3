/**
 * Gives a retry with a request id the outcome of the write that an earlier attempt has stored. The transaction of that write has stored a {@link
 * dev.attune.services.base.keyspace.RequestMarker}.
 */
@NullMarked
package dev.attune.workflows.retries;

import org.jspecify.annotations.NullMarked;
