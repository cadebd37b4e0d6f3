/** The interface between a node and the module that ingests metrics, analyzes canaries and tunes values. */
@NullMarked
package dev.attune.services.node.autopilot;

import org.jspecify.annotations.NullMarked;
