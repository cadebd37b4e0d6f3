/** Statistics and change detectors. A fixed summation order and StrictMath make results bit-identical. */
@NullMarked
package dev.attune.signals.statistic;

import org.jspecify.annotations.NullMarked;
