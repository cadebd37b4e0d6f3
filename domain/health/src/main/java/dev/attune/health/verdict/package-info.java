/** Canary analysis: compares instances with and without a change, and returns a verdict. */
@NullMarked
package dev.attune.health.verdict;

import org.jspecify.annotations.NullMarked;
