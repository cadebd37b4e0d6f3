/**
 * The one list of what stays wrong, for the doctor, the console, the metric {@code attune_problems} and the event {@code problem}.
 *
 * <p>Nothing opens or closes a problem. Each node's {@code ProblemMonitor} asks every {@code ProblemSource} again in each round, so a problem
 * ends with its cause. A round needs no majority. Sources are in the packages of their features, and this package imports none of them.
 */
@NullMarked
package dev.attune.services.base.problems;

import org.jspecify.annotations.NullMarked;
