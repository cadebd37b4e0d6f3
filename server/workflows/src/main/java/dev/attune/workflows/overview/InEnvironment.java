package dev.attune.workflows.overview;

import dev.attune.api.tuning.PolicyInfo;
import dev.attune.config.change.Change;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.rollout.record.RolloutRecord;
import java.util.List;

/**
 * What waits or is under way in one environment.
 *
 * @param outdated the IDs of the changes that conflict with a newer release
 * @param rollouts the unfinished ones, newest first
 * @param changes that wait for approval or release
 * @param policies that wait for an answer, as the API shows them
 */
public record InEnvironment(
        String name,
        List<String> applications,
        EnvironmentSettings rules,
        List<RolloutRecord> rollouts,
        List<Change> changes,
        List<String> outdated,
        List<PolicyInfo> policies,
        List<Rejection> rejections) {}
