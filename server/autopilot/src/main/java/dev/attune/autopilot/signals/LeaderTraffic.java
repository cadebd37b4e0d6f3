package dev.attune.autopilot.signals;

import dev.attune.config.instance.InstanceScope;
import dev.attune.config.release.ReadingApplication;
import dev.attune.health.work.TrafficLog;
import dev.attune.services.instances.traffic.TrafficSource;
import dev.attune.signals.series.ExternalQuery;
import dev.attune.signals.series.Reading;
import dev.attune.signals.series.Steps;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Gives the bake time the traffic in the leader's store. Thread-safe. */
public final class LeaderTraffic implements TrafficSource {
    // Senders commonly report once a minute or more often.
    private static final int SILENT_STEPS_MAX = 9;
    private static final int POLLED_STEPS = 3;

    private final LeaderSignalStore signals;

    public LeaderTraffic(LeaderSignalStore signals) {
        this.signals = signals;
    }

    @Override
    public Steps steps() {
        return signals.steps();
    }

    @Override
    public long sinceMillis() {
        return signals.sinceMillis();
    }

    @Override
    public List<InstanceScope> listReporting(long nowMillis) {
        return signals.applications().stream()
                .filter(each ->
                        signals.application(each).reportedMillis() > nowMillis - steps().times(SILENT_STEPS_MAX))
                .map(LeaderTraffic::toApplication)
                .toList();
    }

    @Override
    public List<InstanceScope> listConnected() {
        return signals.listConnected().stream()
                .map(LeaderTraffic::toApplication)
                .toList();
    }

    @Override
    public long countRefreshing(InstanceScope application) {
        return signals.listNames(toScope(application)).stream()
                .filter(each -> ReadingApplication.needsRefresh(each.id()))
                .count();
    }

    @Override
    public boolean isImported(InstanceScope application, long nowMillis) {
        return signals.imports().covers(toScope(application), nowMillis);
    }

    @Override
    public boolean follow(InstanceScope application, long nowMillis) {
        return signals.imports().follow(toScope(application), nowMillis);
    }

    @Override
    public long readDelayMillis(InstanceScope application) {
        return signals.imports().readDelayMillis(toScope(application));
    }

    @Override
    public Optional<String> findGap(InstanceScope application, long sinceMillis, long nowMillis) {
        return signals.imports().findGap(toScope(application), sinceMillis, nowMillis);
    }

    @Override
    public Reading poll(InstanceScope application, ExternalQuery query, long nowMillis) {
        SignalScope scope = toScope(application);
        // An application that reports nothing has no store yet.
        signals.want(scope, "guards", List.of(), List.of());
        return signals.application(scope).ask(store -> {
            store.external().register(query, nowMillis + steps().times(POLLED_STEPS));
            return store.external().read(query, nowMillis);
        });
    }

    @Override
    public <T> T read(InstanceScope application, long nowMillis, Function<TrafficLog, T> reader) {
        SignalScope scope = toScope(application);
        if (signals.sinceMillis(scope) == Long.MAX_VALUE)
            return reader.apply(new TrafficLog(steps(), steps().at(nowMillis)));
        return signals.application(scope).readTraffic(nowMillis, reader);
    }

    @Override
    public Optional<String> findDeployment(InstanceScope application, long sinceMillis) {
        return signals.deployedSince(toScope(application), sinceMillis);
    }

    private static InstanceScope toApplication(SignalScope scope) {
        return new InstanceScope(scope.environment(), scope.application());
    }

    private static SignalScope toScope(InstanceScope application) {
        return new SignalScope(application.environment(), application.application());
    }
}
