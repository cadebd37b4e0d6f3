/** The guards of rollouts and policies: reads the series of the compared instances, and evaluates them. Start with {@link dev.attune.health.guards.StageAnalysis}. */
@NullMarked
package dev.attune.health.guards;

import org.jspecify.annotations.NullMarked;
