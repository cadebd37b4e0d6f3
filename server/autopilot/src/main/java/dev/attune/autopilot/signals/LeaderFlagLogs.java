package dev.attune.autopilot.signals;

import dev.attune.config.instance.InstanceScope;
import dev.attune.health.flags.FlagLog;
import dev.attune.model.flags.FlagVersion;
import java.util.List;
import java.util.function.Function;

/** The reports about flags in the leader's store. Thread-safe. A call can wait for a query of the application's metrics. */
public final class LeaderFlagLogs {
    private final LeaderSignalStore signals;

    public LeaderFlagLogs(LeaderSignalStore signals) {
        this.signals = signals;
    }

    public List<InstanceScope> listApplications() {
        return signals.applications().stream()
                .map(each -> new InstanceScope(each.environment(), each.application()))
                .toList();
    }

    /** Runs a function on an application's log. The function must not block, or retain the log. */
    public <T> T read(InstanceScope application, Function<FlagLog, T> reader) {
        return signals.application(new SignalScope(application.environment(), application.application()))
                .readFlags(reader);
    }

    /** See {@link FlagLog#forget}. */
    public void forget(InstanceScope application, FlagVersion version) {
        read(application, log -> {
            log.forget(version);
            return version;
        });
    }
}
