/** Reads, edits and validates feature flag files in flagd's format. */
@NullMarked
package dev.attune.config.flags;

import org.jspecify.annotations.NullMarked;
