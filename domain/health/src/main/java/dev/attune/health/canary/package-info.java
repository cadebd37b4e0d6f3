/** Decides the canary stage of a protected write, from the guards and the rule of the bake time. */
@NullMarked
package dev.attune.health.canary;

import org.jspecify.annotations.NullMarked;
