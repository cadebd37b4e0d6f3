package dev.attune.autopilot.tuning.state;

import dev.attune.model.config.Coordinate;
import dev.attune.services.files.policies.PolicyCache;
import dev.attune.tuning.decision.Decider;
import dev.attune.tuning.policy.Policy;
import dev.attune.tuning.policy.TuningPolicy;
import java.util.ArrayList;
import java.util.List;

/**
 * A tuning policy and the release from which it was loaded.
 *
 * @param spec the parsed policy
 * @param file the file that contains the policy
 * @param release the release of that file
 * @param sha256 the hash of that release's content
 */
public record LoadedPolicy(PolicyId id, TuningPolicy spec, Coordinate file, long release, String sha256) {
    private static final int HASH_SHOWN = 8;

    /** Returns the tuning policies of a file. */
    public static List<LoadedPolicy> in(PolicyCache.Page page, Coordinate file) {
        List<LoadedPolicy> found = new ArrayList<>();
        for (Policy each : page.policies())
            if (each instanceof TuningPolicy policy)
                found.add(new LoadedPolicy(
                        new PolicyId(
                                file.environment(),
                                file.application(),
                                policy.metadata().name()),
                        policy,
                        file,
                        page.release().number(),
                        page.release().sha256()));
        return found;
    }

    /** Returns the release number and the start of the content hash. */
    public String version() {
        return "r" + release + "-" + sha256.substring(0, HASH_SHOWN);
    }

    /** Returns the file that contains the policy's keys. */
    public Coordinate target() {
        return new Coordinate(
                file.environment(),
                file.application(),
                file.cluster(),
                spec.action().file());
    }

    public String key() {
        return spec.keys().get(0);
    }

    /** Returns the decision function. Throws {@link IllegalArgumentException} as {@link TuningPolicy#decider} does. */
    public Decider decider() {
        return spec.decider(version());
    }

    /** Returns the source that this policy's decisions record. */
    public DecisionEntry.Source source() {
        return new DecisionEntry.Source(file.cluster(), file.file(), release, null);
    }
}
