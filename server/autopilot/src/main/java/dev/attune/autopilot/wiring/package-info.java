/** Wires the autopilot, and offers it to a node as an {@link dev.attune.services.node.autopilot.AutopilotProvider}. */
@NullMarked
package dev.attune.autopilot.wiring;

import org.jspecify.annotations.NullMarked;
