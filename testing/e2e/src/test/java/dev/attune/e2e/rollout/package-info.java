/** Tests of rollouts, with many SDK instances in separate processes. */
@NullMarked
package dev.attune.e2e.rollout;

import org.jspecify.annotations.NullMarked;
