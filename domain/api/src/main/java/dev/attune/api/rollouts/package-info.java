/** Rollouts. */
@NullMarked
package dev.attune.api.rollouts;

import org.jspecify.annotations.NullMarked;
