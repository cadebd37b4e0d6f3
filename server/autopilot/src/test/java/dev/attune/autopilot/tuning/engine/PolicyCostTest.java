package dev.attune.autopilot.tuning.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PolicyCostTest {
    private final TuningFixture fixture = new TuningFixture();

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void policyPastItsTimeout_isRetriedOnceAMinute() {
        fixture.put(TuningFixture.FILE, "queue.size: 256");
        fixture.put(TuningFixture.POLICIES, TuningFixture.POLICY);
        AtomicInteger queries = new AtomicInteger();
        fixture.signals.beforeQuery = () -> {
            queries.incrementAndGet();
            throw new AttuneException(ErrorCode.TOO_LARGE, "timeout");
        };

        fixture.steps(fixture.host(1), 12);

        assertThat(queries).hasValue(2);
    }

    @Test
    void backtest_seesItsChangesWithoutEditingTheFile() {
        // An edit of this key would fail, because it also changes the alias.
        fixture.put(TuningFixture.FILE, "k: &k 8\nother: *k\n");
        String policy = """
                kind: TuningPolicy
                metadata: {name: queue, app: orders}
                spec:
                  key: k
                  steps: {when: 'current("k") < 9', for: 0s, set: 10, clear: 'current("k") > 9'}
                  return: {for: 0s, to: 8}
                """;

        var tried = fixture.lab.backtest(TuningFixture.ANA, TuningFixture.POLICIES, policy, 86_400_000);

        assertThat(tried.get(0).report().changes()).isGreaterThan(1);
    }
}
