/** Tuning policies, their decisions, and manual overrides. */
@NullMarked
package dev.attune.api.tuning;

import org.jspecify.annotations.NullMarked;
