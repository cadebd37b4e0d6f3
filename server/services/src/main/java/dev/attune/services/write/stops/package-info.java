/** Remembers the edits that were stopped, and keeps a pipeline from repeating them. */
@NullMarked
package dev.attune.services.write.stops;

import org.jspecify.annotations.NullMarked;
