/** Evaluates the alerts and PromQL conditions that a team adds to the protection, for the test and the bake time of a write. */
@NullMarked
package dev.attune.services.instances.guards;

import org.jspecify.annotations.NullMarked;
