/**
 * Decides which directives (rollout instructions) a node sends to its instances, and which responses the node stores.
 * Pure.
 */
@NullMarked
package dev.attune.rollout.agent;

import org.jspecify.annotations.NullMarked;
