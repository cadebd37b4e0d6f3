/** The interfaces through which any node asks the leader's autopilot about the metrics of an application. */
@NullMarked
package dev.attune.services.instances.traffic;

import org.jspecify.annotations.NullMarked;
