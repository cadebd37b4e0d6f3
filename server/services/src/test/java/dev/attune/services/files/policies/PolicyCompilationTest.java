package dev.attune.services.files.policies;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class PolicyCompilationTest {
    @Test
    void onlyALongText_leavesTheCallingThread() {
        assertThat(PolicyTexts.compile(1_000, Thread::currentThread).join()).isSameAs(Thread.currentThread());
        assertThat(PolicyTexts.compile(10_000, Thread::currentThread).join()).isNotSameAs(Thread.currentThread());
    }
}
