/** Compares the work of groups of instances, route by route. */
@NullMarked
package dev.attune.health.routes;

import org.jspecify.annotations.NullMarked;
