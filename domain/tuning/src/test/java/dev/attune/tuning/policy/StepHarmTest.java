package dev.attune.tuning.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.health.work.Symptom;
import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.Work;
import dev.attune.health.work.WorkOutcome;
import dev.attune.signals.series.Steps;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Before the step, each of two instances completes 100 reports a step, in a second each, and 1,000 quick pages. */
class StepHarmTest {
    private static final long CHANGED = 1_000;
    private static final Work USUAL = toWork(100, 1, 0);

    @Test
    void slowerOrFailingWork_isHarmAfterOneStep() {
        assertThat(find(toWork(100, 2, 0)).map(each -> each.harm().symptom())).contains(Symptom.SLOWS);
        assertThat(find(toWork(20, 1, 80)).map(each -> each.harm().symptom())).contains(Symptom.FAILS);
    }

    @Test
    void workThatHardlyChanges_isNoHarm() {
        assertThat(find(toWork(90, 1.2, 2))).isEmpty();
    }

    @Test
    void aRouteThatWorksOffItsBacklog_isNoHarm_althoughTheTotalHardlyRises() {
        assertThat(find(toWork(130, 4, 0))).isEmpty();
    }

    @Test
    void failuresThatBeganJustBeforeTheStep_areNoHarm() {
        TrafficLog log = new TrafficLog(Steps.DEFAULT, CHANGED - 30);
        add(log, 27, USUAL, USUAL);
        add(log, 5, toWork(20, 1, 80), toWork(20, 1, 80));

        assertThat(StepHarm.find(log, CHANGED, UnaryOperator.identity())).isEmpty();
    }

    @Test
    void aNewLeader_hasNoReference() {
        TrafficLog log = new TrafficLog(Steps.DEFAULT, CHANGED);
        add(log, 3, toWork(20, 5, 80), toWork(20, 5, 80));

        assertThat(StepHarm.find(log, CHANGED, UnaryOperator.identity())).isEmpty();
    }

    @Test
    void anInstanceThatIsLeftOut_doesNoHarm() {
        TrafficLog log = startLog();
        add(log, 2, USUAL, toWork(100, 9, 0));

        assertThat(StepHarm.find(log, CHANGED, UnaryOperator.identity())).isPresent();
        assertThat(StepHarm.find(log, CHANGED, all -> all.limitTo(List.of("a"))))
                .isEmpty();
    }

    private static Optional<StepHarm> find(Work after) {
        TrafficLog log = startLog();
        add(log, 2, after, after);
        return StepHarm.find(log, CHANGED, UnaryOperator.identity());
    }

    private static TrafficLog startLog() {
        TrafficLog log = new TrafficLog(Steps.DEFAULT, CHANGED - 3);
        add(log, 3, USUAL, USUAL);
        return log;
    }

    private static void add(TrafficLog log, int steps, Work ofA, Work ofB) {
        for (int i = 0; i < steps; i++) {
            log.add("a", "/report", ofA);
            log.add("b", "/report", ofB);
            for (String id : List.of("a", "b")) log.add(id, "/page", toWork(1_000, 0.005, 0));
            log.advanceTo(log.step() + 1);
        }
    }

    private static Work toWork(double done, double secondsEach, double failed) {
        return Work.of(WorkOutcome.DONE, done, done * secondsEach).plus(Work.of(WorkOutcome.FAILED, failed, 0));
    }
}
