/**
 * Evaluates the stages of guarded rollouts by comparing the metrics of instances with and without the release. The
 * baseline for the comparison omits the periods in which other rollouts ran. It also omits log lines that only canary
 * instances wrote.
 */
@NullMarked
package dev.attune.autopilot.verdicts;

import org.jspecify.annotations.NullMarked;
