/**
 * Reads the work of applications that send no metrics from Prometheus. {@code WorkQueries} finds an application's targets, {@code TargetMatcher}
 * assigns them to instances, and {@code ScrapeHistory} turns their raw samples into reports, which the leader ingests as if they had been sent.
 */
@NullMarked
package dev.attune.autopilot.imports;

import org.jspecify.annotations.NullMarked;
