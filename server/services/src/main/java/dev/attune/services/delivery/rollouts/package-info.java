/**
 * Starts, reads and controls rollouts.
 *
 * <p>A rollout starts by storing its new releases and a record of its state. It also locks the pointer of each file, which is the key that
 * names the current release. {@link dev.attune.services.delivery.rollouts.execution} runs it from there.
 */
@NullMarked
package dev.attune.services.delivery.rollouts;

import org.jspecify.annotations.NullMarked;
