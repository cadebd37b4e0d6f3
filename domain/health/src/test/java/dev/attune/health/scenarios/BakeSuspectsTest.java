package dev.attune.health.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.health.bake.Bake;
import dev.attune.health.bake.BakeVerdict;
import dev.attune.health.bake.WriteExcuse;
import dev.attune.health.bake.WriteFacts;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.TrafficLog;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which of several changes a protected environment blames. Instance 0 of three is the canary. */
final class BakeSuspectsTest {
    private static final long RELEASED = 1;
    private static final long ON_CANARY = 2;
    private static final long TUNING_STEP = 3;
    private static final long EARLIER = 4;
    private static final String ITEM = "GET /items/{id}";

    private SimulatedShop shop;
    private TrafficLog log;
    private Bake bake;

    private void start(Consumer<ShopSecond> effect) {
        start(effect, SimulatedShop.Gauges.NONE);
    }

    private void start(Consumer<ShopSecond> effect, SimulatedShop.Gauges gauges) {
        shop = new SimulatedShop(
                        new RouteScenario("", 3, effect), new SimulatedShop.Size(3, 20, 0), new SplittableRandom(1))
                .with(gauges);
        log = shop.writeWithoutCanary(600);
        bake = new Bake(log, log.step(), null);
    }

    private void runUntil(int seconds) {
        while (shop.seconds() < seconds) {
            shop.advance();
            bake.check(log, Bake.Deaths.NONE);
        }
    }

    private void release() {
        bake.takeEffect(log, RELEASED, log.step(), Bake.DEFAULT_STEPS, false);
    }

    private List<Long> listSuspects() {
        return bake.finding().orElseThrow().suspects();
    }

    @Test
    void earlierWriteOnACanary_isNoSuspectForHarmToAllInstances() {
        start(x -> x.when(x.time > 30, () -> x.answer("", 401, 1)));
        bake.begin(log, ON_CANARY, log.step(), true);
        runUntil(30);
        release();
        runUntil(120);

        assertThat(listSuspects()).containsExactly(RELEASED);
    }

    @ParameterizedTest
    @ValueSource(doubles = {1, 0.6, 0.2})
    void laterWriteOnACanary_isNoSuspectForHarmToAllInstances(double share) {
        start(x -> x.when(x.time > 0, () -> x.answer("", 500, share)));
        release();
        bake.begin(log, ON_CANARY, log.step(), true);
        runUntil(140);

        assertThat(listSuspects()).containsExactly(RELEASED);
    }

    @Test
    void harmToOneInstance_isLeftToTheStage_andReportedAfterIt() {
        start(x -> x.when(x.time > 0 && x.instance == 0, () -> x.answer("", 500, 1)));
        release();
        bake.begin(log, ON_CANARY, log.step(), true);
        runUntil(140);
        assertThat(bake.finding()).isEmpty();

        bake.rollBack(ON_CANARY, log.step(), Bake.DEFAULT_STEPS);
        runUntil(290);
        assertThat(bake.finding().orElseThrow().harm().instances()).containsExactly("i0");
    }

    @ParameterizedTest
    @CsvSource({"10, false", "30, false", "10, true", "30, true"})
    void twoCanariesOfALaterWrite_areNoHarmOfTheWriteBeforeIt(int pause, boolean followsRollback) {
        int second = 240 + pause;
        start(x -> x.when(
                x.instance == 0
                        ? x.time > 170 && x.time < 240
                        : x.instance == 1 && x.time > second && x.time < second + 60,
                () -> x.answer("", 500, 1)));
        if (followsRollback) rollBackEarlierWrite();
        runUntil(150);
        release();
        runUntil(170);
        bake.begin(log, ON_CANARY, log.step(), true);
        while (shop.seconds() < 550) {
            if (shop.seconds() == second + 60) bake.rollBack(ON_CANARY, log.step(), Bake.DEFAULT_STEPS);
            runUntil(shop.seconds() + 10);
            assertThat(bake.finding()).isEmpty();
        }
    }

    @Test
    void instanceThatStopsLongAfterARollback_isNoHarmOfALaterWrite() {
        start(x -> x.when(x.time > 170 && x.instance == 1, () -> x.multiplyLoad(0)));
        rollBackEarlierWrite();
        runUntil(150);
        release();
        runUntil(400);

        assertThat(bake.finding()).isEmpty();
    }

    @Test
    void canaryThatStaysSilentAfterItsRollback_isReportedBesideALaterWrite() {
        start(x -> x.when(x.time > 0 && x.instance == 0, () -> x.multiplyLoad(0)));
        rollBackEarlierWrite();
        runUntil(30);
        release();
        runUntil(200);

        assertThat(bake.finding().orElseThrow().harm().instances()).containsExactly("i0");
    }

    @ParameterizedTest
    @ValueSource(ints = {302, 403, 503})
    void intendedRepetition_isNoHarmOnTheInstancesThatShowItFirst(int status) {
        start(x -> x.when(x.time > (x.instance == 0 ? 40 : 20), () -> x.answer("", status, 1)));
        repeatAsIntended();

        while (shop.seconds() < 320) {
            runUntil(shop.seconds() + 10);
            assertThat(bake.finding()).isEmpty();
        }
    }

    @Test
    void canaryThatKeepsFailing_isReportedBesideAnIntendedRepetition() {
        start(x -> x.when(x.time > 0, () -> x.answer("", x.instance == 0 ? 500 : 302, 1)));
        repeatAsIntended();
        runUntil(200);

        assertThat(bake.finding().orElseThrow().harm().symptom()).isEqualTo(Symptom.FAILS);
    }

    private void repeatAsIntended() {
        rollBackEarlierWrite();
        runUntil(20);
        bake.takeEffect(log, RELEASED, log.step(), Bake.DEFAULT_STEPS, false, WriteFacts.of(WriteExcuse.INTENDED));
    }

    private void rollBackEarlierWrite() {
        bake.begin(log, EARLIER, log.step(), true);
        bake.rollBack(EARLIER, log.step(), Bake.DEFAULT_STEPS);
    }

    @Test
    void writeThatPassedItsCanary_isASuspectOnlyIfUndoingAnUntestedOneDoesNotHelp() {
        start(x -> x.when(x.time > 90, () -> x.answer("", 500, 1)));
        passCanary();
        release();
        runUntil(170);
        assertThat(bake.chooseUndo().write()).hasValue(RELEASED);
        assertThat(bake.takeVerdicts().get(ON_CANARY).result()).isEqualTo(BakeVerdict.Result.BAKING);

        bake.takeEffect(log, EARLIER, log.step(), Bake.DEFAULT_STEPS, true);
        bake.withdraw(RELEASED);
        runUntil(310);
        assertThat(listSuspects()).containsExactly(ON_CANARY);
    }

    @Test
    void writeThatPassedItsCanary_isTheFirstSuspectBesideAnEarlierOne() {
        start(x -> x.when(x.time > 90, () -> x.answer("", 500, 1)));
        bake.begin(log, ON_CANARY, log.step(), true);
        runUntil(70);
        release();
        runUntil(90);
        bake.takeEffect(log, ON_CANARY, log.step(), Bake.DEFAULT_STEPS, false);
        runUntil(170);

        assertThat(listSuspects()).containsExactly(ON_CANARY);
        assertThat(bake.listOthers()).containsExactly(RELEASED);
    }

    @ParameterizedTest
    @CsvSource({"0.4, '', 0.3", "1, '', 0.5", "0.2, " + ITEM + ", 1", "1, " + ITEM + ", 1"})
    void harmThatStaysWhenAnIncidentEnds_undoesTheWriteMadeInIt(double incident, String route, double share) {
        start(x -> {
            x.when(x.time > -40 && x.time < 400, () -> x.answer("", 500, incident));
            x.when(x.time > 60, () -> x.answer(route, 500, share));
        });
        release();
        runUntil(400);
        assertThat(bake.finding()).isEmpty();

        runUntil(570);
        assertThat(bake.chooseUndo().write()).hasValue(RELEASED);
    }

    @Test
    void incidentThatEndsGraduallyOrNever_blamesNoWriteMadeInIt() {
        for (int seconds : List.of(60, 240, 100_000)) {
            start(x ->
                    x.when(x.time > -40, () -> x.answer("", 500, Math.clamp(1.2 - (double) x.time / seconds, 0, 0.8))));
            release();
            while (shop.seconds() < 500) {
                runUntil(shop.seconds() + 10);
                assertThat(bake.finding()).isEmpty();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"500, 401, true", "0, 504, false"})
    void writeThatChangesHowEveryRequestFails_isUndone_unlessItEndsAHang(int before, int after, boolean isUndone) {
        start(
                x -> x.when(x.time > -60, () -> {
                    if (x.time > 0) x.answer("", after, 1);
                    else if (before == 0) x.hang("");
                    else x.answer("", before, 1);
                }),
                SimulatedShop.Gauges.OF_THE_STARTER);
        release();
        runUntil(180);

        assertThat(bake.chooseUndo().write().isPresent()).isEqualTo(isUndone);
    }

    @Test
    void routeThatStaysBrokenWhenAnIncidentEndsWithAWrite_namesIt_butItMayBeARepair() {
        start(x -> x.when(x.time > -40, () -> x.answer(x.time < 15 ? "" : ITEM, 500, 1)));
        release();
        runUntil(240);

        assertThat(listSuspects()).containsExactly(RELEASED);
        assertThat(bake.chooseUndo().objection()).isEqualTo("the write may be a repair");
    }

    @ParameterizedTest
    @CsvSource({"i0, true", "i1, false"})
    void harmToOneInstance_isUndoneIfItHasFailedATestThere(String canary, boolean isUndone) {
        start(x -> x.when(x.time > 40 && x.instance == 0, () -> x.answer("", 500, 0.5)));
        releaseAfterFailure(canary, log.step() - 10);
        runUntil(200);

        assertThat(listSuspects()).containsExactly(RELEASED);
        assertThat(bake.chooseUndo().write().isPresent()).isEqualTo(isUndone);
    }

    @ParameterizedTest
    @CsvSource({"0, 0, true", "0, 1, false", "10, 0, false"})
    void errorThatReturns_isUndoneIfItBeganInAFailedTest_andPausedUntilTheRelease(
            int firstStep, int linesBetween, boolean isUndone) {
        start(_ -> {});
        long testStep = log.step();
        bake.begin(log, RELEASED, testStep, true);
        for (int step = 0; step < 36; step++) {
            if (step == 20) releaseAfterFailure("i0", testStep);
            int lines = step < firstStep ? 0 : step < firstStep + 3 || step >= 20 ? 1 : linesBetween;
            for (int i = 0; i < lines; i++) log.addError("ab12");
            runUntil(shop.seconds() + 10);
        }

        assertThat(bake.chooseUndo().write().isPresent()).isEqualTo(isUndone);
    }

    @ParameterizedTest
    @CsvSource({"68, false", "75, false", "80, true", "85, true"})
    void incidentThatJumps_isBlamedOnARepairOnlyAfterItsRelease(int jumpSeconds, boolean isUndone) {
        start(x -> x.when(x.time >= 0, () -> x.answer("", 500, x.time < jumpSeconds ? 0.2 : 0.8)));
        runUntil(50);
        bake.begin(log, RELEASED, log.step(), true);
        runUntil(80);
        var release = new WriteFacts.Release(List.of("i0"), log.step());
        var facts = new WriteFacts(WriteExcuse.NONE, true, WriteFacts.Test.NOT_JUDGED, null, release);
        bake.takeEffect(log, RELEASED, log.step(), Bake.DEFAULT_STEPS, false, facts);
        runUntil(260);

        assertThat(bake.chooseUndo().write().isPresent()).isEqualTo(isUndone);
    }

    private void releaseAfterFailure(String canary, long testStep) {
        var failure = new WriteFacts.Failure(List.of(canary), testStep, testStep + 5);
        bake.takeEffect(
                log,
                RELEASED,
                log.step(),
                Bake.DEFAULT_STEPS,
                false,
                new WriteFacts(WriteExcuse.NONE, false, WriteFacts.Test.PASSED, failure, null));
    }

    @ParameterizedTest
    @CsvSource({"90, false", "900, true"})
    void lesserHarmLongAfterAPassedTest_mustLastTwoMinutes(int seconds, boolean isUndone) {
        start(x -> x.when(x.time > 160 && x.time < 160 + seconds, () -> x.answer("", 500, 0.3)));
        bake.takeEffect(
                log,
                RELEASED,
                log.step(),
                Bake.DEFAULT_STEPS,
                false,
                new WriteFacts(WriteExcuse.NONE, false, WriteFacts.Test.PASSED, null, null));
        runUntil(300);

        assertThat(bake.chooseUndo().write().isPresent()).isEqualTo(isUndone);
    }

    @Test
    void lastingOutage_costsOnlyTheNewestOfTheTestedWrites() {
        start(x -> x.when(x.time > 150, () -> x.answer("", 500, 1)));
        var passed = new WriteFacts(WriteExcuse.NONE, false, WriteFacts.Test.PASSED, null, null);
        bake.takeEffect(log, EARLIER, log.step(), Bake.DEFAULT_STEPS, false, passed);
        runUntil(100);
        bake.takeEffect(log, RELEASED, log.step(), Bake.DEFAULT_STEPS, false, passed);
        runUntil(220);
        assertThat(bake.chooseUndo().write()).hasValue(RELEASED);

        bake.takeEffect(log, 5, log.step(), Bake.DEFAULT_STEPS, true);
        bake.withdraw(RELEASED);
        runUntil(360);
        assertThat(bake.takeVerdicts()).containsEntry(RELEASED, BakeVerdict.CLEARED);
        assertThat(bake.chooseUndo().write()).isEmpty();
        assertThat(bake.listOthers()).containsExactly(EARLIER);
    }

    @Test
    void hangThatBeganWithARelease_isNotBlamedOnTheNextCanary() {
        start(x -> x.when(x.time > 0, () -> x.hang("")), SimulatedShop.Gauges.OF_THE_STARTER);

        release();
        runUntil(10);
        bake.begin(log, ON_CANARY, log.step(), true);
        runUntil(150);

        assertThat(listSuspects()).containsExactly(RELEASED);
    }

    private void passCanary() {
        bake.begin(log, ON_CANARY, log.step(), true);
        runUntil(90);
        bake.begin(log, ON_CANARY, log.step(), false);
        bake.takeEffect(log, ON_CANARY, log.step(), Bake.DEFAULT_STEPS, false);
    }

    @Test
    void canaryThatTakesASharedDatabaseDownAtOnce_clearsAWriteThatHasRunForMinutes() {
        start(x -> x.when(x.time > 200, () -> x.answer("", 500, 1)));
        release();
        runUntil(200);
        bake.begin(log, ON_CANARY, log.step(), true);
        runUntil(280);

        assertThat(listSuspects()).containsExactly(ON_CANARY);
    }

    @Test
    void rollbackOfACanary_doesNotHideTheHarmOfTheWriteBeforeIt() {
        start(x -> x.when(x.time > 0, () -> x.answer("", 500, 1)));
        release();
        bake.begin(log, ON_CANARY, log.step(), true);
        runUntil(40);
        bake.rollBack(ON_CANARY, log.step(), Bake.DEFAULT_STEPS);
        runUntil(120);

        assertThat(listSuspects()).containsExactly(RELEASED);
        assertThat(bake.finding().orElseThrow().outlastsUndo()).isFalse();
    }

    @Test
    void tuningStepDuringAStage_isTheSuspectForHarmToAllInstances() {
        start(x -> x.when(x.time > 10, () -> x.answer("", 500, 0.6)));
        bake.begin(log, ON_CANARY, log.step(), true);
        runUntil(10);
        bake.noteTuningStep(TUNING_STEP, log.step());
        runUntil(150);

        assertThat(listSuspects()).containsExactly(TUNING_STEP);
    }
}
