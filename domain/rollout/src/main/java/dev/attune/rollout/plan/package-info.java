/**
 * The plan of a rollout: files, strategy and limits. After the plan is created, only one part can change: the list of
 * releases that the rollout replaces.
 */
@NullMarked
package dev.attune.rollout.plan;

import org.jspecify.annotations.NullMarked;
