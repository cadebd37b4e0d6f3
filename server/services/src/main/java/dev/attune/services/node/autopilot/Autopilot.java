package dev.attune.services.node.autopilot;

import dev.attune.http.RouteTable;
import dev.attune.http.metrics.MetricsText;
import dev.attune.services.base.problems.ProblemSource;
import dev.attune.services.delivery.rollouts.GuardCheck;
import dev.attune.services.delivery.rollouts.RolloutParts;
import dev.attune.services.delivery.rollouts.execution.MeasuredInstances;
import dev.attune.services.instances.guards.GuardProbe;
import dev.attune.services.instances.traffic.TrafficSource;
import dev.attune.services.instances.traffic.TrafficSurvey;
import dev.attune.services.node.upgrade.MigrationStep;
import java.util.List;
import java.util.Map;

/** Metric ingestion, canary analysis and tuning on one node. The thread that starts the node calls these methods. */
public interface Autopilot {
    /** Returns the check that a rollout's guards must pass before it starts. */
    GuardCheck guardCheck();

    GuardProbe guardProbe();

    InstanceMetricSink metricSink();

    /** Returns the check for applications whose series this node has dropped, or cannot read from Prometheus. */
    ProblemSource metricProblems();

    /** Returns the data of the bake time. */
    TrafficSource traffic();

    /** Returns what protected environments need to know about traffic. */
    TrafficSurvey survey();

    MeasuredInstances measuredInstances();

    /** Sets the servers that run the PromQL of guards and policies, by environment. */
    void usePrometheus(Map<String, PrometheusServer> servers);

    /** Creates the part that depends on the node's rollouts, which in turn need {@link #guardCheck}. Call this once. */
    Engine createEngine(RolloutParts rollouts);

    /** Evaluates the guards of rollouts, and runs the tuning policies. Thread-safe. */
    interface Engine {
        Proposals proposals();

        Decisions decisions();

        TuningSteps tuningSteps();

        /** Returns the check for stored policies that cannot run. */
        ProblemSource policyProblems();

        /** Returns the steps that migrate the tuning state. */
        List<MigrationStep> listMigrationSteps();

        /** Mounts all routes of the autopilot, and starts its background work. Call this once. */
        void start(RouteTable table, LeaderScheduler leader);

        void writeMetrics(MetricsText out);
    }

    /** Runs periodic tasks while the node is the leader. */
    @FunctionalInterface
    interface LeaderScheduler {
        /** Schedules a task, which may block. Two runs of one task never overlap. */
        void every(long seconds, String name, Runnable task);
    }
}
