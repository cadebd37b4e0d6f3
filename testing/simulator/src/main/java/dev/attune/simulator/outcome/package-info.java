/** Compares what writers were told with what instances did. The simulator and the chaos test both use it. Pure. */
@NullMarked
package dev.attune.simulator.outcome;

import org.jspecify.annotations.NullMarked;
