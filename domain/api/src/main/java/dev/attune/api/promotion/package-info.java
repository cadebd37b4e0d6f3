/** Comparison and promotion between environments. */
@NullMarked
package dev.attune.api.promotion;

import org.jspecify.annotations.NullMarked;
