package dev.attune.health.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.health.bake.Bake;
import dev.attune.health.work.TrafficLog;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which of several changes a protected environment blames. Instance 0 of three is the canary. */
final class BakeSuspectsTest {
    private static final long RELEASED = 1;
    private static final long ON_CANARY = 2;
    private static final long TUNING_STEP = 3;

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
    @ValueSource(ints = {10, 30})
    void twoCanariesOfALaterWrite_areNoHarmOfTheWriteBeforeIt(int pause) {
        int second = 90 + pause;
        start(x -> x.when(
                x.instance == 0
                        ? x.time > 20 && x.time < 90
                        : x.instance == 1 && x.time > second && x.time < second + 60,
                () -> x.answer("", 500, 1)));
        release();
        runUntil(20);
        bake.begin(log, ON_CANARY, log.step(), true);
        while (shop.seconds() < 400) {
            if (shop.seconds() == second + 60) bake.rollBack(ON_CANARY, log.step(), Bake.DEFAULT_STEPS);
            runUntil(shop.seconds() + 10);
            assertThat(bake.finding()).isEmpty();
        }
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
