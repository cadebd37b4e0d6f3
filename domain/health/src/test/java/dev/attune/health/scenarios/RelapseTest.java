package dev.attune.health.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.health.bake.Bake;
import dev.attune.health.bake.WriteExcuse;
import dev.attune.health.bake.WriteFacts;
import dev.attune.health.work.TrafficLog;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Write 1 has failed its first test on the instance {@code i0}. Write 2 follows it, and harm begins 50 seconds after that. */
final class RelapseTest {
    @ParameterizedTest
    @CsvSource({"1, 1", "3, 2"})
    void earlierWrite_isBlamedOnlyForHarmToItsCanary(int harmedInstances, long blamed) {
        var harm = new RouteScenario(
                "", 3, x -> x.when(x.time > 170 && x.instance < harmedInstances, () -> x.answer("", 500, 0.6)));
        var shop = new SimulatedShop(harm, new SimulatedShop.Size(3, 20, 0), new SplittableRandom(1));
        TrafficLog log = shop.writeWithoutCanary(600);
        Bake bake = new Bake(log, log.step(), null);
        var failure = new WriteFacts.Failure(List.of("i0"), log.step() - 20, log.step() - 15);
        var facts = new WriteFacts(WriteExcuse.NONE, false, WriteFacts.Test.PASSED, failure, null);
        bake.takeEffect(log, 1, log.step(), Bake.DEFAULT_STEPS, false, facts);

        while (shop.seconds() < 340) {
            shop.advance();
            if (shop.seconds() >= 120 && !bake.concerns(2))
                bake.takeEffect(log, 2, log.step(), Bake.DEFAULT_STEPS, false);
            bake.check(log, Bake.Deaths.NONE);
        }

        assertThat(bake.finding().orElseThrow().suspects()).containsExactly(blamed);
    }
}
