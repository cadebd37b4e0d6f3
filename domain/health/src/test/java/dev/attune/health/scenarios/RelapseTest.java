package dev.attune.health.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.health.bake.Bake;
import dev.attune.health.bake.WriteExcuse;
import dev.attune.health.bake.WriteFacts;
import dev.attune.health.work.TrafficLog;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Write 1 has failed its first test on the instance {@code i0}. Write 2 follows it, and harm begins 50 seconds after that. */
final class RelapseTest {
    private SimulatedShop shop;
    private TrafficLog log;
    private Bake bake;

    @ParameterizedTest
    @CsvSource({"1, 1", "3, 2"})
    void earlierWrite_isBlamedOnlyForHarmToItsCanary(int harmedInstances, long blamed) {
        release(harmedInstances);
        advanceTo(340);

        assertThat(bake.finding().orElseThrow().suspects()).containsExactly(blamed);
    }

    @Test
    void outageThatOutlastsTheUndo_isNotBlamedOnTheEarlierWrite() {
        release(3);
        bake.withdraw(2);
        bake.takeEffect(log, 3, log.step(), Bake.DEFAULT_STEPS, true);
        advanceTo(shop.seconds() + 40);
        bake.takeEffect(log, 4, log.step(), Bake.DEFAULT_STEPS, false);

        advanceTo(shop.seconds() + 120);

        assertThat(bake.finding().orElseThrow().suspects()).containsExactly(2L);
        assertThat(bake.finding().orElseThrow().outlastsUndo()).isTrue();
    }

    private void release(int harmedInstances) {
        var harm = new RouteScenario(
                "", 3, x -> x.when(x.time > 170 && x.instance < harmedInstances, () -> x.answer("", 500, 0.6)));
        shop = new SimulatedShop(harm, new SimulatedShop.Size(3, 20, 0), new SplittableRandom(1));
        log = shop.writeWithoutCanary(600);
        bake = new Bake(log, log.step(), null);
        var failure = new WriteFacts.Failure(List.of("i0"), log.step() - 20, log.step() - 15);
        var facts = new WriteFacts(WriteExcuse.NONE, false, WriteFacts.Test.PASSED, failure, null);
        bake.takeEffect(log, 1, log.step(), Bake.DEFAULT_STEPS, false, facts);
        advanceTo(120);
        bake.takeEffect(log, 2, log.step(), Bake.DEFAULT_STEPS, false);
        while (bake.finding().isEmpty() && shop.seconds() < 340) advanceTo(shop.seconds() + 1);
    }

    private void advanceTo(int seconds) {
        while (shop.seconds() < seconds) {
            shop.advance();
            bake.check(log, Bake.Deaths.NONE);
        }
    }
}
