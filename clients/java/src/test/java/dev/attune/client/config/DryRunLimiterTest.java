package dev.attune.client.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class DryRunLimiterTest {
    private long millis;
    private final DryRunLimiter limiter = new DryRunLimiter(() -> millis * 1_000_000);

    private boolean completes(long durationMillis) {
        limiter.start();
        millis += durationMillis;
        limiter.shouldStop();
        return limiter.finish();
    }

    @Test
    void waitingVote_cancelsTheRunningAndTheQueuedDryRuns() {
        Runnable vote = limiter.prioritize(() -> {});
        assertThat(completes(300)).isTrue();
        assertThat(completes(300)).isFalse();
        assertThat(completes(0)).isFalse();
        vote.run();
        assertThat(completes(5_000)).isTrue();
    }

    @Test
    void waitForOtherWrites_doesNotCount() {
        limiter.prioritize(() -> {});
        millis += 5_000;
        assertThat(completes(100)).isTrue();
    }

    @Test
    void updateOfAPausedSubscription_countsOnlyOnceItIsResumed() {
        DecisionQueue queue = new DecisionQueue(neverRun -> {});
        Config.Registration pause = queue.hold();
        queue.executeUrgently(() -> {}, limiter);

        assertThat(completes(5_000)).isTrue();
        pause.close();
        assertThat(completes(5_000)).isFalse();
    }
}
