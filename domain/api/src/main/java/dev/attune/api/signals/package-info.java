/**
 * Metrics, logs, alerts and deployments. The field {@code since} is the time at which the leader's data for the
 * application begins.
 */
@NullMarked
package dev.attune.api.signals;

import org.jspecify.annotations.NullMarked;
