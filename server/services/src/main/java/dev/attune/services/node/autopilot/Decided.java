package dev.attune.services.node.autopilot;

import dev.attune.model.config.Coordinate;

/**
 * A decision of a tuning policy.
 *
 * @param number the number of the decision
 * @param file the file that holds the key
 * @param release the release that the decision created; 0 for none
 */
public record Decided(
        String policy,
        long number,
        long atMillis,
        Coordinate file,
        String key,
        String outcome,
        String sentence,
        long release) {}
