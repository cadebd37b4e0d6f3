package dev.attune.autopilot.verdicts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.autopilot.signals.SimulatedCompany;
import dev.attune.model.rollout.Judgement;
import dev.attune.rollout.record.StoredReasons;
import dev.attune.signals.series.Steps;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StageWatchTest {
    @Test
    void guardsThatTimeOut_saySo_andDecideOnceTheyAreInTime() {
        SimulatedCompany company = new SimulatedCompany(1, 2, 8 << 20, 0);
        for (int i = 0; i < 6; i++) company.step();
        company.nanosPerCheck = TimeUnit.SECONDS.toNanos(11);
        ReleaseTrial release =
                new ReleaseTrial(company, new RolloutTimes(Steps.DEFAULT), company.applications.firstKey(), 1, false);

        for (int i = 0; i < 15; i++) {
            company.step();
            assertThat(release.isDecided()).isFalse();
            assertThat(release.reason())
                    .matches(StoredReasons::isUnevaluated)
                    .contains("more than 10 seconds", "CPU time")
                    .doesNotContain("fewer points");
        }
        company.nanosPerCheck = 0;
        for (int i = 0; i < 6; i++) company.step();

        release.isDecided();
        assertThat(release.judgement()).as(release.reason()).isEqualTo(Judgement.PASSED);
    }

    @Test
    void reportsThatTheLeaderRefuses_neitherFailNorPassTheCanary() {
        SimulatedCompany company = new SimulatedCompany(1, 2, 8 << 20, 0);
        for (int i = 0; i < 6; i++) company.step();
        ReleaseTrial release =
                new ReleaseTrial(company, new RolloutTimes(Steps.DEFAULT), company.applications.firstKey(), 1, false);

        for (int i = 0; i < 18; i++) {
            release.canary.refused = i >= 8;
            company.step();
            assertThat(release.isDecided()).as(release.reason()).isFalse();
        }

        assertThat(release.evidence()).contains("the leader was overloaded");
    }
}
