package dev.attune.services.write.effect;

import dev.attune.config.diff.KeyDiff;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.model.AttuneException;
import dev.attune.services.files.policies.PolicyRollout;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The result of a dry run of a release.
 *
 * @param current the current release; 0 for none
 * @param problem why the content would be refused
 * @param keys the keys whose values would change; secrets are masked
 * @param overwrites the changed keys that somebody else has modified since the base
 * @param unresolved the placeholders without a default that no file of the application defines
 * @param rules the settings of the environment, with the approvals that the release needs
 * @param policy the rollout policy that applies
 * @param rollout the rollout that is changing the file; 0 for none
 */
public record CheckResult(
        long current,
        Optional<AttuneException> problem,
        List<KeyDiff.Entry> keys,
        List<KeyDiff.Entry> overwrites,
        Set<String> unresolved,
        EnvironmentSettings rules,
        Optional<PolicyRollout> policy,
        long rollout) {
    public CheckResult {
        keys = List.copyOf(keys);
        overwrites = List.copyOf(overwrites);
        unresolved = Collections.unmodifiableSet(new TreeSet<>(unresolved));
    }
}
