package dev.attune.e2e.model;

/**
 * The two lower layers at one time.
 *
 * @param stable what an instance without a rule or a rollout gets: the declared values, and the tuned ones over them
 */
record Snapshot(Content declared, Content stable) {
    boolean hasSameText(Snapshot other, App app) {
        return stable.describe(app).equals(other.stable.describe(app));
    }

    boolean isTuned(Key key) {
        return declared.get(key) != stable.get(key);
    }
}
