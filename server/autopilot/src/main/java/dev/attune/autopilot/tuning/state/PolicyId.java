package dev.attune.autopilot.tuning.state;

import dev.attune.model.config.Names;

/**
 * Identifies a policy.
 *
 * @param name unique within the application
 */
public record PolicyId(String environment, String application, String name) implements Comparable<PolicyId> {
    public PolicyId {
        Names.require("environment", environment);
        Names.require("application", application);
        Names.require("policy", name);
    }

    /** Returns the author name for releases and audit records. */
    public String principal() {
        return "policy " + name;
    }

    @Override
    public int compareTo(PolicyId other) {
        return toString().compareTo(other.toString());
    }

    @Override
    public String toString() {
        return environment + "/" + application + "/" + name;
    }
}
