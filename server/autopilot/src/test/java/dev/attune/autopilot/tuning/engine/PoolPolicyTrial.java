package dev.attune.autopilot.tuning.engine;

import dev.attune.autopilot.signals.SignalScope;
import dev.attune.autopilot.signals.SimulatedCompany;
import dev.attune.autopilot.tuning.state.DecisionEntry;
import dev.attune.autopilot.tuning.state.PolicyId;
import dev.attune.config.format.Documents;
import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.consensus.Membership;
import dev.attune.harness.load.SpringMeters;
import dev.attune.signals.series.Selector;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** A new {@code connection-pool} policy of a simulated application whose pool has become too small. Not thread-safe. */
public final class PoolPolicyTrial implements AutoCloseable {
    private static final String POLICY = """
            kind: TuningPolicy
            metadata: {name: pool, app: orders}
            spec: {preset: connection-pool, mode: auto, envelope: [4, 16]}
            """;

    private final TuningFixture fixture = new TuningFixture();
    private final SimulatedCompany company;
    private final SignalScope scope;
    private final PolicySignals signals;
    private final TuningHost host;

    public PoolPolicyTrial(SimulatedCompany company, SignalScope scope) {
        this.company = company;
        this.scope = scope;
        fixture.millis.set(company.nowMillis());
        fixture.put(TuningFixture.FILE, SpringMeters.POOL_KEY + ": 4\n");
        fixture.put(TuningFixture.POLICIES, POLICY);
        signals = new RedirectedSignals(new LeaderSignals(company.store, fixture.clock), scope);
        TuningServices own = fixture.services;
        MemberId self = new MemberId("n1");
        host = new TuningHost(
                new TuningServices(
                        own.reads(),
                        own.instances(),
                        own.pipeline(),
                        own.rollouts(),
                        own.audit(),
                        signals,
                        own.cachedPolicies(),
                        own.metrics(),
                        own.clock()),
                () -> new LogStatus(
                        self, LogStatus.Role.LEADER, Optional.of(self), 1, 1, 1, 1, 1, Membership.voters(self)));
        setPoolNeeded(8);
    }

    /** Gives the fixture's application the metrics of a simulated one. */
    private record RedirectedSignals(PolicySignals leader, SignalScope scope) implements PolicySignals {
        @Override
        public void want(String environment, String application, List<Selector> selectors) {
            leader.want(scope.environment(), scope.application(), selectors);
        }

        @Override
        public long sinceMillis() {
            return leader.sinceMillis();
        }

        @Override
        public <T> T ask(String environment, String application, Question<T> question) {
            return leader.ask(scope.environment(), scope.application(), question);
        }
    }

    /** Runs the policy once, and returns whether it has made the pool larger. */
    public boolean hasGrown() {
        fixture.millis.set(company.nowMillis());
        host.runIteration();
        Map<String, String> keys = Documents.keys(
                TuningFixture.FILE.file(), fixture.read().release().text());
        return !"4".equals(Objects.requireNonNull(keys).get(SpringMeters.POOL_KEY));
    }

    public DecisionEntry newestDecision() {
        return fixture.newest(new PolicyId("prod", "orders", "pool"));
    }

    private void setPoolNeeded(int size) {
        Objects.requireNonNull(company.applications.get(scope)).forEach(each -> each.poolNeeded = size);
    }

    @Override
    public void close() {
        setPoolNeeded(0);
        signals.want("", "", List.of());
        fixture.close();
    }
}
