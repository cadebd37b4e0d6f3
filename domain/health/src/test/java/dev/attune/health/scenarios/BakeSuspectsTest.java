package dev.attune.health.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.health.bake.Bake;
import dev.attune.health.bake.BakeVerdict;
import dev.attune.health.bake.WriteExcuse;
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

    private SimulatedShop shop;
    private TrafficLog log;
    private Bake bake;

    private void start(Consumer<ShopSecond> effect) {
        shop = new SimulatedShop(
                new RouteScenario("", 3, effect), new SimulatedShop.Size(3, 20, 0), new SplittableRandom(1));
        log = shop.writeWithoutCanary(600);
        bake = new Bake(log, log.step(), null);
    }

    private void runUntil(int seconds) {
        while (shop.seconds() < seconds) {
            shop.advance();
            bake.check(log, Bake.Deaths.NONE, Bake.Reaction.PROTECT);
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
        bake.takeEffect(log, RELEASED, log.step(), Bake.DEFAULT_STEPS, false, WriteExcuse.INTENDED);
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
    void writeThatPassedItsCanary_staysASuspectBesideAnEarlierOne() {
        start(x -> x.when(x.time > 90, () -> x.answer("", 500, 1)));
        bake.begin(log, ON_CANARY, log.step(), true);
        runUntil(70);
        release();
        runUntil(90);
        bake.takeEffect(log, ON_CANARY, log.step(), Bake.DEFAULT_STEPS, false);
        runUntil(170);

        assertThat(listSuspects()).containsExactly(RELEASED, ON_CANARY);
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
