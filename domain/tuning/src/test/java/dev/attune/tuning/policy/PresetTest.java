package dev.attune.tuning.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.signals.expression.Facts;
import dev.attune.signals.expression.Language;
import dev.attune.signals.series.ConnectedInstances;
import dev.attune.signals.series.Sample;
import dev.attune.signals.series.Selector;
import dev.attune.signals.series.SeriesId;
import dev.attune.signals.series.SignalLimits;
import dev.attune.signals.series.SignalQuery;
import dev.attune.signals.series.SignalStore;
import dev.attune.signals.series.Steps;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.decision.Decider;
import dev.attune.tuning.decision.Decision;
import dev.attune.tuning.decision.Explanation;
import dev.attune.tuning.decision.Memory;
import dev.attune.tuning.decision.Mode;
import dev.attune.tuning.decision.Tick;
import dev.attune.tuning.guard.GuardFacts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Presets, from their text to their decisions in virtual time. */
@Tag("full")
class PresetTest {
    private static final PolicyReader READER = new PolicyReader(new Language());
    private static final String NIGHT_AND_DAY = "preset: schedule, key: size, tz: Europe/Berlin, schedule:"
            + " [{cron: '0 7 * * *', set: 40}, {cron: '0 22 * * *', set: 10}]";

    private static String file(String spec) {
        return "kind: TuningPolicy\nmetadata: {name: p, app: orders}\nspec: {" + spec + "}\n";
    }

    private static TuningPolicy read(String text) {
        return (TuningPolicy) READER.read(text).get(0);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "preset: connection-pool, envelope: [4, 30], total: 60, maxWait: 20ms, pool: main",
                "preset: web-threads, envelope: [10, 400]",
                "preset: web-threads, envelope: [10, 400], server: jetty",
                "preset: executor, envelope: [2, 32], maxWaiting: 10",
                "preset: cache-size, envelope: [100, 9000], hitRatio: 80%",
                "preset: flag-off, key: feature, alert: Errors",
                "preset: debug-logging, key: logging.level.shop, duration: 2m",
                NIGHT_AND_DAY
            })
    void theExpansion_isAnOrdinaryPolicyWithTheSameMeaning(String spec) {
        String expanded = PresetExpander.describe(file(spec), "p", Steps.DEFAULT);
        TuningPolicy preset = read(file(spec));
        TuningPolicy plain = read(expanded);
        assertThat(expanded).doesNotContain("preset", "!!", "&id");
        assertThat(plain.keys()).isEqualTo(preset.keys());
        assertThat(plain.action()).isEqualTo(preset.action());
        assertThat(plain.rhythm()).isEqualTo(preset.rhythm());
        assertThat(plain.signals().toString()).isEqualTo(preset.signals().toString());
    }

    @Test
    void theAuthorsFields_takePrecedence_andMistakesAreNamed() {
        TuningPolicy policy = read(file("preset: executor, envelope: [2, 8], key: own, limits: {perHour: 2}"));
        assertThat(policy.keys()).containsExactly("own");
        assertThat(policy.rhythm().changesPerHour()).isEqualTo(2);
        assertThat(policy.rhythm().tickMillis()).isEqualTo(10_000);
        Map.of(
                        "preset: pool",
                        "one of connection-pool",
                        "preset: executor",
                        "envelope: 0 values",
                        "preset: flag-off",
                        "missing: key",
                        "preset: flag-off, key: k, maxWait: 1s",
                        "unknown field: maxWait",
                        "preset: flag-off, key: k, errorRate: 5",
                        "a share",
                        NIGHT_AND_DAY.replace("22 * *", "22 30 2"),
                        "never occurs",
                        NIGHT_AND_DAY.replace("Berlin", "Bonn"),
                        "tz: Europe/Bonn")
                .forEach((spec, problem) ->
                        assertThatThrownBy(() -> read(file(spec))).hasMessageContainingAll("line 3", problem));
    }

    @Test
    void aSchedule_followsLocalTime_acrossTheStartOfSummerTime() {
        Loop loop = new Loop(NIGHT_AND_DAY + ", limits: {tick: 30m}", "25");
        loop.run(96, () -> {});
        assertThat(loop.changes)
                .containsExactly(
                        "2026-03-28T12:30:00Z 40",
                        "2026-03-28T21:00:00Z 10",
                        "2026-03-29T05:00:00Z 40",
                        "2026-03-29T20:00:00Z 10",
                        "2026-03-30T05:00:00Z 40");
        assertThat(loop.sentences.get(1)).contains("entry 2 of the schedule is active");
    }

    @Test
    void errorsOnOneInstanceOfThree_turnTheFlagOffWithinAMinute_andItStaysOff() {
        Loop loop = new Loop("preset: flag-off, key: feature", "true");
        Runnable healthy = () -> Loop.IDS.forEach(
                id -> loop.observe("http_server_requests_seconds", id, Map.of("status", "200"), 0.1, 20));
        loop.run(30, healthy);
        assertThat(loop.changes).isEmpty();
        loop.run(6, () -> {
            healthy.run();
            loop.observe("http_server_requests_seconds", "a", Map.of("status", "500"), 0.1, 10);
        });
        assertThat(loop.value.text()).isEqualTo("false");
        loop.run(200, healthy);
        assertThat(loop.changes).hasSize(1);
        assertThat(loop.sentences.get(0)).containsPattern("the share of failed requests is 0[.]\\d+ [(]limit: 0.05");
    }

    @ParameterizedTest
    @CsvSource({"10, 0.01", "40, 0.025", "3, 0.01"})
    void randomErrorsBelowTheLimit_leaveTheFlagOn(int requests, double errorRate) {
        Loop loop = new Loop("preset: flag-off, key: feature", "true");
        Random random = new Random(requests);
        loop.run(
                1_500,
                () -> Loop.IDS.forEach(id -> {
                    long failed = random.doubles(requests)
                            .filter(each -> each < errorRate)
                            .count();
                    loop.observe(
                            "http_server_requests_seconds",
                            id,
                            Map.of("status", "200"),
                            0.1,
                            (double) requests - failed);
                    loop.observe("http_server_requests_seconds", id, Map.of("status", "500"), 0.1, (double) failed);
                }));

        assertThat(loop.changes).isEmpty();
    }

    @Test
    void aGoal_statesItsDirectionOnce_andItsRangeDefaultsToTheEnvelope() {
        String goal = "key: k, envelope: [5, 200], goal: {metric: 'avg(lag, 30s)', below: 9";

        assertThat(read(file(goal + "}")).warnings()).containsExactly(TuningPolicy.NO_DIRECTION);
        assertThat(read(file(goal + ", helps: lower}")).warnings()).isEmpty();
        assertThat(read(file(goal + "}, range: {relief: down}")).lacksDirection())
                .isFalse();
        assertThatThrownBy(() -> read(file(goal + ", helps: lower, gain: -1}"))).hasMessageContaining("contradicts");
    }

    @Test
    void debugLogging_endsAfterItsDuration_evenIfTheErrorsGoOn() {
        Loop loop = new Loop("preset: debug-logging, key: level", "INFO");
        Runnable failing = () -> Loop.IDS.forEach(id -> loop.count("log_lines_total", id, Map.of("level", "ERROR"), 5));
        loop.run(12, failing);
        assertThat(loop.value.text()).isEqualTo("DEBUG");
        loop.run(36, failing);
        assertThat(loop.value.text()).isEqualTo("INFO");
    }

    @Test
    void aConnectionPool_growsUntilQueriesStopWaiting_withinItsTotal() {
        Loop loop = new Loop("preset: connection-pool, envelope: [4, 30], total: 42", "4");
        loop.run(
                90,
                () -> Loop.IDS.forEach(id -> {
                    double busy = Math.min(11, loop.value.number());
                    loop.observe(
                            "hikaricp_connections_acquire_seconds", id, Map.of(), busy < 11 ? 2 : 0.001, busy * 50);
                    loop.observe("hikaricp_connections_usage_seconds", id, Map.of(), 0.2, busy * 50);
                    loop.gauge("hikaricp_connections_active", id, busy);
                }));
        assertThat(loop.value.number()).as("%s", loop.changes).isBetween(11.0, 14.0);
    }

    @ParameterizedTest
    @CsvSource({"web-threads, adapter_tomcat_, requests_total", "executor, adapter_executor_, completed_total"})
    void threads_growUntilAtMostTwoTasksWait(String preset, String prefix, String counter) {
        Loop loop = new Loop("preset: " + preset + ", envelope: [10, 200]", "10");
        loop.run(
                60,
                () -> Loop.IDS.forEach(id -> {
                    double busy = Math.min(35, loop.value.number());
                    loop.gauge(prefix + "active", id, busy);
                    loop.gauge(prefix + "waiting", id, 35 - busy);
                    loop.count(prefix + counter, id, Map.of(), busy * 20);
                }));
        assertThat(loop.value.number()).as("%s", loop.changes).isBetween(33.0, 70.0);
    }

    @Test
    void aCache_growsUntilItReachesItsHitRatio() {
        Loop loop = new Loop("preset: cache-size, envelope: [100, 9000]", "500");
        loop.run(
                180,
                () -> Loop.IDS.forEach(id -> {
                    double size = Math.min(1_000, loop.value.number());
                    loop.gauge("adapter_caffeine_size", id, size);
                    loop.gauge("adapter_caffeine_max", id, loop.value.number());
                    loop.count("adapter_caffeine_hits_total", id, Map.of(), size);
                    loop.count("adapter_caffeine_misses_total", id, Map.of(), 1_000 - size);
                    loop.count("adapter_caffeine_evictions_total", id, Map.of(), 1_000 - size);
                }));
        assertThat(loop.value.number()).as("%s", loop.changes).isBetween(900.0, 1_400.0);
        assertThat(loop.sentences.get(0)).endsWith("the cache has 150 hits and 150 misses per second.");
    }

    /** A policy and three instances in a closed loop. */
    private static final class Loop {
        static final List<String> IDS = List.of("a", "b", "c");

        final List<String> changes = new ArrayList<>();
        final List<String> sentences = new ArrayList<>();
        Setting value;
        private final Setting declared;
        private final SignalStore store = new SignalStore("orders", SignalLimits.DEFAULT);
        private final TuningPolicy policy;
        private long now = Instant.parse("2026-03-28T12:00:00Z").toEpochMilli();
        private Memory memory;

        Loop(String spec, String start) {
            policy = read(file(spec));
            value = Setting.of(start);
            declared = value;
            memory = Memory.start(policy.rhythm().changesPerHour(), now);
            store.want(policy.selectors(), List.of());
        }

        void observe(String metric, String id, Map<String, String> labels, double seconds, double count) {
            offer(new Sample.Distribution(
                    SeriesId.of(metric, id, labels), now, new double[] {seconds}, new double[] {count}, false));
        }

        void count(String metric, String id, Map<String, String> labels, double events) {
            offer(new Sample.Increase(SeriesId.of(metric, id, labels), now, events));
        }

        void gauge(String metric, String id, double level) {
            offer(new Sample.Gauge(SeriesId.of(metric, id), now, level));
        }

        private void offer(Sample sample) {
            List<Selector> wanted = new ArrayList<>(policy.selectors());
            wanted.add(Selector.of("log_lines_total"));
            store.want(wanted, List.of());
            store.offer("orders", sample, now);
        }

        /** Runs so many metric steps, or ticks if those are longer than a minute. */
        void run(int steps, Runnable report) {
            long tick = policy.rhythm().tickMillis();
            Decider decider = policy.decider("r1");
            for (int i = 0; i < steps; i++) {
                report.run();
                now += tick > 60_000 ? tick : Steps.DEFAULT.millis();
                if (now % tick != 0) continue;
                SignalQuery query = new SignalQuery(
                        store, ConnectedInstances.of(IDS), policy.rhythm().quality(), now);
                Decision decision = decider.decide(
                        new Tick(
                                now,
                                tick,
                                Mode.AUTO,
                                value,
                                value,
                                1,
                                PolicyInputs.read(policy, query, Facts.NONE)
                                        .withDeclared(declared)
                                        .signals(),
                                GuardFacts.none(now)),
                        memory);
                memory = decision.after();
                if (!decision.applies()) continue;
                value = decision.guards().to();
                sentences.add(Explanation.sentence(decision));
                changes.add(Instant.ofEpochMilli(now) + " " + value.text());
            }
        }
    }
}
