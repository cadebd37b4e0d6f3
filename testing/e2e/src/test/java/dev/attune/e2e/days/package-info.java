/**
 * Days of a protected application in virtual time. A {@link dev.attune.e2e.days.VirtualLeader} has the product's own admission, votes,
 * rollouts, judges and undo. Simulated processes subscribe to it and report metrics, and the outcomes are read from the history and the
 * harm reports. Each {@link dev.attune.e2e.days.DayKind} says which of its writes are harmful.
 */
@NullMarked
package dev.attune.e2e.days;

import org.jspecify.annotations.NullMarked;
