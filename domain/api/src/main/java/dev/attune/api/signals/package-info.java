/** Metrics, logs, alerts and deployments. {@code since} is the time from which the leader has data of the application. */
@NullMarked
package dev.attune.api.signals;

import org.jspecify.annotations.NullMarked;
