/**
 * Acts on what applications report about feature flags. On the leader, {@link dev.attune.autopilot.flags.FlagGuard} takes a harmful variant back,
 * and {@link dev.attune.autopilot.flags.EvaluatedFlagRecorder} stores which flags are used. The verdicts come from {@link dev.attune.health.flags}.
 */
@NullMarked
package dev.attune.autopilot.flags;

import org.jspecify.annotations.NullMarked;
