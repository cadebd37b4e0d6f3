/** The request and response bodies of the rollout routes. */
@NullMarked
package dev.attune.api.rollouts;

import org.jspecify.annotations.NullMarked;
