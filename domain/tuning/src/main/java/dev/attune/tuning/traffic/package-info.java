/** Compares the HTTP responses of groups of instances, route by route. */
@NullMarked
package dev.attune.tuning.traffic;

import org.jspecify.annotations.NullMarked;
