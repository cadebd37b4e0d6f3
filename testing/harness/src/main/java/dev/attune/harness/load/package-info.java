/** Simulated applications for tests and benchmarks. */
@NullMarked
package dev.attune.harness.load;

import org.jspecify.annotations.NullMarked;
