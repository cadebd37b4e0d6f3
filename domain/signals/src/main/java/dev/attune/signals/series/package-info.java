/** Stores instance metrics as fixed-step time series, and queries them. */
@NullMarked
package dev.attune.signals.series;

import org.jspecify.annotations.NullMarked;
