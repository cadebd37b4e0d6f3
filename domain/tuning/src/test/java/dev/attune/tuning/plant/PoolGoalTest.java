package dev.attune.tuning.plant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import dev.attune.signals.expression.Facts;
import dev.attune.signals.series.ConnectedInstances;
import dev.attune.signals.series.SignalQuery;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.decision.Decider;
import dev.attune.tuning.decision.Decision;
import dev.attune.tuning.decision.Explanation;
import dev.attune.tuning.decision.Memory;
import dev.attune.tuning.decision.Mode;
import dev.attune.tuning.decision.Replay;
import dev.attune.tuning.decision.Tick;
import dev.attune.tuning.guard.GuardFacts;
import dev.attune.tuning.policy.PolicyInputs;
import dev.attune.tuning.policy.TuningPolicy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Goal policies, from their text to the pools of a {@link PoolFleet}. */
@Tag("full")
class PoolGoalTest {
    private static final String P95 =
            "metric: 'quantile(0.95, http_server_requests_seconds, 30s)', below: 1, helps: higher,"
                    + " throughput: 'rate(http_server_requests_seconds{outcome=\"SUCCESS\"}, 30s)'";
    private static final String WITH_USAGE = P95 + ", proxy: 'max(pool_active, 30s)'";
    private static final String WITH_GAIN = P95 + ", kind: hard, gain: -0.5";
    private static final String PENDING = "metric: 'avg(pool_pending, 30s)', below: 10, helps: higher";

    @ParameterizedTest
    @ValueSource(strings = {P95, WITH_USAGE})
    void whenTheLoadDoubles_theGoalIsMetAgainWithinTwoMinutes(String goal) {
        for (int seed = 0; seed < 5; seed++) {
            Loop loop = new Loop(new PoolFleet(seed, 6, 20), goal, "");
            loop.run(3);
            loop.fleet.load = 40;
            loop.run(2);

            assertThat(loop.changes).as("seed %d", seed).isPositive();
            assertThat(loop.goodShare(1)).as("seed %d", seed).isGreaterThan(0.98);
            assertThat(loop.last()).contains("the goal is met: measured", "goal below 1");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {P95, WITH_USAGE, WITH_GAIN})
    void onSteadyLoad_thereIsAtMostOneChangeAnHour(String goal) {
        Loop loop = new Loop(new PoolFleet(1, 4, 50), goal, "");
        loop.run(goal.equals(WITH_GAIN) ? 180 : 10);
        loop.changes = 0;

        assertThat(loop.goodShare(180)).isGreaterThan(0.98);
        assertThat(loop.changes).as("%s", loop.changed).isLessThanOrEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {P95, WITH_USAGE, WITH_GAIN})
    void whenTheLoadFalls_capacityIsGivenBack(String goal) {
        Loop loop = new Loop(new PoolFleet(2, 4, 50), goal, "limits: {perHour: 60}");
        loop.run(6);
        double high = loop.value;
        loop.fleet.load = 10;
        loop.run(10);
        assertThat(loop.value).as("it is kept for the next peak").isEqualTo(high);
        loop.run(60);

        assertThat(high).isGreaterThan(10);
        assertThat(loop.value).as("%s", loop.changed).isBetween(4.0, 6.0);
    }

    @Test
    void withoutASignOfTheLoad_aSmallerValueIsProbed_andAFailureIsRemembered() {
        Loop loop = new Loop(new PoolFleet(1, 4, 50), PENDING, "");
        loop.run(10);

        assertThat(loop.goodShare(180)).isGreaterThan(0.98);
        assertThat(loop.changed)
                .filteredOn(each -> each.contains("missed since the last change"))
                .hasSize(1);
    }

    @Test
    void afterTheDeclaredValueWasRestored_thePoolGrowsInSteps() {
        Loop loop = new Loop(new PoolFleet(1, 3, 50), WITH_USAGE, "");
        loop.run(10);
        assertThat(loop.value).isGreaterThan(6);

        loop.value = 3;
        loop.fleet.instances.forEach(each -> each.pool = 3);
        loop.changed.clear();
        loop.run(3);

        assertThat(loop.changed.get(0)).contains("from 3 to 6");
    }

    @Test
    void onlyWithReclaim_aPoolShrinksBelowItsDeclaredSize() {
        Loop plain = new Loop(new PoolFleet(2, 20, 10), WITH_USAGE, "");
        Loop reclaiming = new Loop(new PoolFleet(2, 20, 10), WITH_USAGE + ", reclaim: true", "");
        plain.run(20);
        reclaiming.run(20);

        assertThat(plain.changes).isZero();
        assertThat(reclaiming.value).isLessThan(20);
    }

    @ParameterizedTest
    @ValueSource(strings = {P95, WITH_USAGE, WITH_GAIN, PENDING})
    void aKeyThatIsNotApplied_isRestored_andRarelyTriedAgain(String goal) {
        Loop loop = new Loop(new PoolFleet(4, 4, 50), goal, "");
        loop.applied = false;
        loop.run(20);
        loop.changes = 0;
        loop.run(60);

        assertThat(loop.value).as("%s", loop.changed).isEqualTo(4);
        assertThat(loop.changes).as("%s", loop.changed).isLessThanOrEqualTo(8);
        assertThat(loop.last()).contains("the goal cannot be held");
    }

    @ParameterizedTest
    @CsvSource({"lock,3", "lock,15", "silence,15", "saturation,3", "saturation,15"})
    void inADatabaseIncident_thePoolGrowsByOneStepAtMost_whichIsUndoneWithinTwoMinutes(String incident, int minutes) {
        for (int seed = 0; seed < 5; seed++) {
            Loop loop = new Loop(new PoolFleet(seed, 10, 35), WITH_USAGE, "limits: {tick: 10s}");
            loop.run(10);
            assertThat(loop.value).isEqualTo(10);
            if (!incident.equals("lock")) loop.fleet.databaseCapacity = 15;
            else loop.fleet.locked = true;

            int stepsAbove = 0;
            for (int step = 0; step < minutes * 6; step++) {
                loop.step();
                if (incident.equals("silence") && loop.value > 10)
                    loop.fleet.instances.forEach(each -> each.hangs = true);
                stepsAbove = loop.value > 10 ? stepsAbove + 1 : 0;
                assertThat(loop.value).as("%s", loop.changed).isLessThanOrEqualTo(20);
                assertThat(stepsAbove).as("%s", loop.changed).isLessThanOrEqualTo(12);
            }
            if (minutes > 3 && !incident.equals("silence"))
                assertThat(loop.sentences)
                        .anyMatch(each -> each.contains(
                                incident.equals("lock")
                                        ? "no work completes"
                                        : "a higher value completed no more work"));

            loop.fleet.databaseCapacity = 1_000;
            loop.fleet.locked = false;
            loop.fleet.instances.forEach(each -> each.hangs = false);
            loop.run(minutes > 3 ? 10 : 4);
            assertThat(loop.goodShare(5))
                    .as("the goal is a 95th percentile: %s", loop.changed)
                    .isGreaterThan(0.95);
            assertThat(loop.memory.tripped()).isEmpty();
        }
    }

    @Test
    void withNoisyThroughput_aSaturatedDatabaseGetsTheDeclaredSize() {
        for (int seed = 0; seed < 4; seed++) {
            Loop loop = new Loop(new PoolFleet(seed, 14, 50), WITH_USAGE.replace("30s", "20s"), "");
            loop.fleet.reportNoise = 0.35;
            loop.run(10);
            loop.fleet.databaseCapacity = 12;

            int stepsAbove = 0;
            for (int step = 0; step < 120; step++) {
                loop.step();
                if (loop.value > 14) stepsAbove++;
                assertThat(loop.value).as("%s", loop.changed).isGreaterThanOrEqualTo(14);
            }

            assertThat(stepsAbove).as("%s", loop.changed).isLessThan(60);
        }
    }

    @Test
    void whileATableIsLocked_thePoolDoesNotGrow() {
        for (int seed = 0; seed < 4; seed++) {
            Loop loop = new Loop(new PoolFleet(seed, 20, 50), WITH_USAGE.replace("30s", "20s"), "limits: {tick: 10s}");
            loop.run(5);
            loop.fleet.locked = true;
            loop.run(15);

            assertThat(loop.changed).isEmpty();
            assertThat(loop.sentences).last().asString().contains("no work completes");
        }
    }

    @Test
    void withNoisyThroughput_thePoolGrowsWhenALockEnds() {
        for (int seed = 0; seed < 8; seed++) {
            Loop loop = new Loop(new PoolFleet(seed, 14, 50), WITH_USAGE.replace("30s", "20s"), "limits: {tick: 10s}");
            loop.fleet.reportNoise = 0.35;
            loop.run(5);
            loop.fleet.databaseCapacity = 12;
            loop.run(18);
            loop.fleet.locked = true;
            loop.run(4);
            double before = loop.value;

            loop.fleet.locked = false;
            loop.fleet.databaseCapacity = 1_000;
            for (int step = 0; step < 24; step++) {
                loop.step();
                assertThat(loop.value).as("%s", loop.changed).isGreaterThanOrEqualTo(before);
            }

            assertThat(loop.value).as("%s", loop.changed).isGreaterThanOrEqualTo(10);
        }
    }

    @Test
    void whenQueriesGetTenTimesSlower_theGoalIsMetAgainWithinFiveMinutes() {
        for (int seed = 0; seed < 5; seed++) {
            Loop loop = new Loop(new PoolFleet(seed, 2, 30), WITH_USAGE, "limits: {tick: 10s}");
            loop.fleet.querySeconds = 0.05;
            loop.run(10);
            loop.fleet.querySeconds = 0.5;
            loop.run(5);

            assertThat(loop.last()).as("%s", loop.changed).contains("the goal is met");
            assertThat(loop.goodShare(15)).as("%s", loop.changed).isGreaterThan(0.95);
            assertThat(loop.changed.get(0)).contains(" s for quantile(").doesNotContain("predicts");
            assertThat(loop.sentences).anyMatch(each -> each.contains("; the throughput per instance went from "));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {P95, WITH_GAIN})
    void oneSlowInstance_isNamed_andDoesNotRaiseEveryPool(String goal) {
        Loop loop = new Loop(new PoolFleet(5, 12, 40), goal, "");
        loop.fleet.instances.get(1).slowdown = 8;
        loop.run(3);

        assertThat(loop.sentences).anyMatch(each -> each.contains("ignores the outlier b ("));
        assertThat(loop.changed).noneMatch(each -> each.contains("(+"));
    }

    @Test
    void aTotal_limitsTheSumOverAllInstances_alsoWhenOneIsAdded() {
        Loop loop = new Loop(new PoolFleet(6, 4, 60), P95, "total: 30");
        loop.run(10);
        assertThat(loop.value).as("%s", loop.changed).isEqualTo(10);
        assertThat(loop.last()).contains("the goal cannot be held");

        loop.fleet.instances.add(new PoolFleet.Instance("d", 10));
        loop.run(1);
        assertThat(loop.value).isEqualTo(7);
    }

    @Test
    void aTarget_isTrackedWithoutAGain() {
        Loop loop = new Loop(new PoolFleet(7, 3, 200), "metric: 'avg(pool_active, 30s)', track: 14", "");
        loop.run(15);

        assertThat(loop.value).as("%s", loop.changed).isBetween(13.0, 15.0);
    }

    /** A policy and a fleet in a closed loop. The memory passes through its stored form, and every change is replayed. */
    private static final class Loop {
        final PoolFleet fleet;
        final List<String> sentences = new ArrayList<>();
        final List<String> changed = new ArrayList<>();
        private final TuningPolicy policy;
        private final Decider decider;
        private final Setting declared;
        Memory memory;
        double value;
        int changes;
        boolean applied = true;

        Loop(PoolFleet fleet, String goal, String more) {
            this.fleet = fleet;
            policy = (TuningPolicy) PoolFleet.READER
                    .read("kind: TuningPolicy\nmetadata: {name: pool, app: orders}\nspec:\n  key: pool.size\n"
                            + "  envelope: [2, 30]\n  goal: {" + goal + "}\n  " + more)
                    .get(0);
            decider = policy.decider("r1");
            memory = Memory.start(policy.rhythm().changesPerHour(), fleet.nowMillis);
            value = fleet.instances.get(0).pool;
            declared = Setting.of(value);
        }

        void run(int minutes) {
            for (int step = 0; step < minutes * 6; step++) step();
        }

        void step() {
            fleet.step();
            if (fleet.nowMillis % decider.tickMillis() == 0) tick();
        }

        /** Runs on, and returns the share of requests that succeed within a second. */
        double goodShare(int minutes) {
            double before = fleet.good;
            run(minutes);
            return (fleet.good - before) / (fleet.load * fleet.instances.size() * minutes * 60);
        }

        String last() {
            return sentences.get(sentences.size() - 1);
        }

        private void tick() {
            long now = fleet.nowMillis;
            SignalQuery query = new SignalQuery(
                    fleet.store,
                    ConnectedInstances.of(fleet.ids()),
                    policy.rhythm().quality(),
                    now);
            PolicyInputs inputs = PolicyInputs.read(policy, query, Facts.NONE).withDeclared(declared);
            Setting current = Setting.of(value);
            Decision decision = decider.decide(
                    new Tick(
                            now,
                            decider.tickMillis(),
                            Mode.AUTO,
                            current,
                            current,
                            1,
                            inputs.signals(),
                            GuardFacts.none(now)),
                    memory);
            Encoder stored = new Encoder();
            decision.after().write(stored);
            memory = Memory.read(new Decoder(stored.toBytes()));
            sentences.add(Explanation.sentence(decision));
            if (!decision.applies()) return;
            assertThat(Replay.holds(decider, decision.toBytes())).isTrue();
            changes++;
            changed.add(last().substring(11));
            value = decision.guards().to().number();
            if (applied) for (PoolFleet.Instance each : fleet.instances) each.pool = value;
        }
    }
}
