/** The adapter for the pools inside a routing data source. */
@NullMarked
package dev.attune.spring.adapter.routing;

import org.jspecify.annotations.NullMarked;
