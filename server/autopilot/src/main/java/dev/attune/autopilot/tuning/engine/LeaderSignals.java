package dev.attune.autopilot.tuning.engine;

import dev.attune.autopilot.signals.LeaderSignalStore;
import dev.attune.autopilot.signals.LeaderTraffic;
import dev.attune.autopilot.signals.SignalScope;
import dev.attune.config.instance.InstanceScope;
import dev.attune.health.work.TrafficLog;
import dev.attune.signals.series.Selector;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Gives policies access to the leader's metric store. */
public final class LeaderSignals implements PolicySignals {
    private static final String OWNER = "policies";

    private final LeaderSignalStore signals;

    private final Clock clock;

    public LeaderSignals(LeaderSignalStore signals, Clock clock) {
        this.signals = signals;

        this.clock = clock;
    }

    @Override
    public void want(String environment, String application, List<Selector> selectors) {
        signals.want(new SignalScope(environment, application), OWNER, selectors, List.of());
    }

    @Override
    public long sinceMillis() {
        return signals.sinceMillis();
    }

    @Override
    public <T> Optional<T> readTraffic(
            String environment, String application, Function<TrafficLog, Optional<T>> reader) {
        return new LeaderTraffic(signals).read(new InstanceScope(environment, application), clock.millis(), reader);
    }

    @Override
    public <T> T ask(String environment, String application, Question<T> question) {
        SignalScope scope = new SignalScope(environment, application);
        return signals.ask(scope, clock.millis(), view -> question.answer(view.store(), view.fleet()));
    }
}
