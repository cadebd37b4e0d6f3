package dev.attune.autopilot.tuning.engine;

import dev.attune.autopilot.signals.SignalScope;
import dev.attune.autopilot.signals.SimulatedCompany;
import dev.attune.autopilot.tuning.state.DecisionEntry;
import dev.attune.autopilot.tuning.state.PolicyId;
import dev.attune.harness.load.SpringMeters;
import java.util.List;
import java.util.Objects;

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

    private final TuningHost host;

    public PoolPolicyTrial(SimulatedCompany company, SignalScope scope) {
        this.company = company;
        this.scope = scope;
        host = fixture.hostOn(company, scope);
        fixture.put(TuningFixture.FILE, SpringMeters.POOL_KEY + ": 4\n");
        fixture.put(TuningFixture.POLICIES, POLICY);
        setPoolNeeded(8);
    }

    /** Runs the policy once, and returns whether it has made the pool larger. */
    public boolean hasGrown() {
        fixture.millis.set(company.nowMillis());
        host.runIteration();
        return !"4".equals(fixture.value(SpringMeters.POOL_KEY));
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
        new LeaderSignals(company.store, fixture.clock).want(scope.environment(), scope.application(), List.of());
        fixture.close();
    }
}
