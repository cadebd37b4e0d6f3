package dev.attune.tuning.policy;

import dev.attune.health.guards.GuardSpec;
import dev.attune.model.config.Names;
import java.util.List;

/** A tuning or rollout policy. */
public sealed interface Policy permits TuningPolicy, RolloutPolicy {
    Metadata metadata();

    /** Returns the guards that the policy itself lists. */
    List<GuardSpec> guards();

    /**
     * The identity of a policy.
     *
     * @param name unique within the application
     * @param namespace the application's namespace; a policy never acts outside of it
     * @param owner the responsible person or team; may be empty
     */
    record Metadata(String name, String namespace, String app, String owner) {
        public Metadata {
            Names.require("name", name);
            Names.require("namespace", namespace);
            Names.require("app", app);
            if (owner.length() > Names.LENGTH_MAX)
                throw new IllegalArgumentException("owner: " + owner.length() + " characters (expected: <= 128)");
        }
    }
}
