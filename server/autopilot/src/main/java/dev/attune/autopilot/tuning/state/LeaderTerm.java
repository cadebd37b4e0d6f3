package dev.attune.autopilot.tuning.state;

import dev.attune.model.kv.Compare;

/**
 * The term in which this node is the leader.
 *
 * @param fence a transaction condition that holds until a later leader stores its term
 * @param sinceMillis since when this node may decide
 */
public record LeaderTerm(Compare fence, long term, long sinceMillis) {}
