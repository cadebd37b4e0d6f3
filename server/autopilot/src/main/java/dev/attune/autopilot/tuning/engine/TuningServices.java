package dev.attune.autopilot.tuning.engine;

import dev.attune.services.audit.Audit;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.pipeline.WritePipeline;
import dev.attune.services.policies.InstanceReader;
import dev.attune.services.policies.PolicyCache;
import dev.attune.services.rollouts.RolloutOperations;
import java.time.Clock;

/**
 * The services that run policies.
 *
 * @param pipeline plans releases
 * @param rollouts runs the changes that are not immediate
 * @param cachedPolicies reads and caches releases and their policies
 */
public record TuningServices(
        KeyspaceClient reads,
        InstanceReader instances,
        WritePipeline pipeline,
        RolloutOperations rollouts,
        Audit audit,
        PolicySignals signals,
        PolicyCache cachedPolicies,
        TuningMetrics metrics,
        Clock clock) {}
