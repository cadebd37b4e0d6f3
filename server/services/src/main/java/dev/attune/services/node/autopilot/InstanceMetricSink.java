package dev.attune.services.node.autopilot;

import dev.attune.access.Principal;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.session.ClientFrame;

/** Accepts the metrics and log lines that SDK sessions report. Thread-safe; never blocks. */
@FunctionalInterface
public interface InstanceMetricSink {
    /** Discards all reports. */
    InstanceMetricSink NONE = (caller, instance, report) -> {};

    /** Drops the report if the caller may not report, the node is overloaded, or there is no leader. */
    void accept(Principal caller, InstanceSpec instance, ClientFrame.Measured report);
}
