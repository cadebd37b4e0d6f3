/**
 * The program behind {@code attune demo}. It starts a cluster and three instances of the sample service as separate
 * processes.
 */
@NullMarked
package dev.attune.examples.demo;

import org.jspecify.annotations.NullMarked;
