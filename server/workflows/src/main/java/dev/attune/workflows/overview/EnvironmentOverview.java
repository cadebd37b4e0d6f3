package dev.attune.workflows.overview;

import dev.attune.api.instances.CrashInfo;
import dev.attune.api.overview.OverviewResponse;
import dev.attune.api.tuning.PolicyInfo;
import dev.attune.config.change.Change;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.rollout.record.RolloutRecord;
import java.util.List;

/**
 * The pending and in-progress items of one environment.
 *
 * @param outdated the IDs of the changes that conflict with a newer release
 * @param rollouts the unfinished rollouts, newest first
 * @param changes the changes that wait for approval or release
 * @param policies the policies that wait for a person's decision
 */
public record EnvironmentOverview(
        String name,
        List<String> applications,
        EnvironmentSettings rules,
        List<RolloutRecord> rollouts,
        List<Change> changes,
        List<String> outdated,
        List<PolicyInfo> policies,
        List<Rejection> rejections,
        List<CrashInfo> crashes,
        List<OverviewResponse.UnsetSecret> unsetSecrets) {}
