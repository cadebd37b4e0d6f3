package dev.attune.api.apply;

import java.util.List;

/**
 * Files that can be released as one change.
 *
 * @param rolloutPolicy the policy that demands a rollout; empty for none
 */
public record ValidChange(List<String> paths, String rolloutPolicy) {}
