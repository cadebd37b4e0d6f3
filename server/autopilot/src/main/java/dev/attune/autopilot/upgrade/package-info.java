/** The tuning steps of the one-time migration; see {@link dev.attune.services.node.upgrade}. */
@NullMarked
package dev.attune.autopilot.upgrade;

import org.jspecify.annotations.NullMarked;
