package dev.attune.e2e.model;

import java.util.Set;

/**
 * The two lower layers at one time.
 *
 * @param stable what an instance without a rule or a rollout gets: the declared values, and the tuned ones over them
 * @param byPolicy whether the policy has set its key, possibly back to the declared value
 */
record Snapshot(Content declared, Content stable, boolean byPolicy) {
    boolean hasSameText(Snapshot other, App app) {
        return stable.describe(app).equals(other.stable.describe(app))
                && declared.diff(other.declared, Set.of(app)).isEmpty();
    }

    boolean isTuned(Key key) {
        return declared.get(key) != stable.get(key);
    }
}
